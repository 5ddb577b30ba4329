//! Rewrites the lines of free play for a figure that needs only one of its three producers.

use scenario::free_play::PRODUCERS;

/// The one producer that stays, under the name `producer`. `None` if the figure needs several.
pub struct Producers(Option<&'static str>);

impl Producers {
    pub fn used_by<'a>(lines: impl Iterator<Item = &'a str> + Clone) -> Producers {
        let is_used = |name: &&str| {
            lines.clone().any(|line| {
                let is_default = *name == PRODUCERS[0] && line.starts_with("produce ") && !line.contains(" from=");
                is_default || line.split([' ', '=', '>']).any(|word| word == *name)
            })
        };
        let mut used = PRODUCERS.into_iter().filter(is_used);
        let first = used.next().unwrap_or(PRODUCERS[0]);
        Producers(used.next().is_none().then_some(first))
    }

    /// Drops the lines that start and slow down the other producers. Their first records are sent by the one that stays.
    pub fn rewrite_set_up(&self, lines: Vec<String>) -> Vec<String> {
        let Some(kept) = self.0 else { return lines };
        let is_of_another = |line: &String| {
            let name = line.split(' ').nth(1).unwrap_or_default();
            !line.starts_with("produce ") && name != kept && PRODUCERS.contains(&name)
        };
        let lines = lines.iter().filter(|line| !is_of_another(line));
        let lines = Vec::from_iter(lines.map(|line| self.rewrite(line.trim_end_matches(" count=1"))));
        let joined = lines.chunk_by(|one, next| one == next && one.starts_with("produce ")).map(|same| match same {
            [line] => line.clone(),
            _ => format!("{} count={}", same[0], same.len()),
        });
        joined.collect()
    }

    pub fn rewrite(&self, line: &str) -> String {
        if self.0.is_none() {
            return line.into();
        }
        // Each of the other producers has sent one record in the set-up.
        let with_theirs = |word: &str| match word.strip_prefix("acknowledged=").map(str::parse::<usize>) {
            Some(Ok(count)) => format!("acknowledged={}", count + PRODUCERS.len() - 1),
            _ => word.into(),
        };
        Vec::from_iter(as_one_producer(line).trim_end_matches(" from=producer").split(' ').map(with_theirs)).join(" ")
    }
}

pub fn as_one_producer(text: &str) -> String {
    text.replace(PRODUCERS[1], PRODUCERS[0]).replace(PRODUCERS[2], PRODUCERS[0])
}
