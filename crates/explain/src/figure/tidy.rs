//! The short form of a figure from free play: round times, and only the producer that the user has sent with.
//!
//! Each pair of processes has its own latency, so without the other producers everything happens a little earlier or
//! later. The short story is therefore used only if it has the run's captions, logs and tally at every mark.

use scenario::free_play::is_free_play;
use view::record::name::Names;
use view::session::SessionView;

use super::FigureStory;
use super::standing::with_tally;
use super::writer::{Anchor, Style, Writer};
use crate::narration::{Audience, narrate};

/// Free play has one for each value of acks. The first is the default of a `produce` line.
pub const PRODUCERS: [&str; 3] = ["producer", "producer-acks-1", "producer-acks-0"];
/// A longer run is not played twice more for the sake of a few lines.
const MAX_STEPS: u64 = 20_000;

/// The one producer that stays, under the name `producer`. `None` if the figure needs several.
pub struct Producers(Option<&'static str>);

impl Producers {
    fn used_by(anchors: &[Anchor]) -> Producers {
        let lines = anchors.iter().filter_map(|anchor| Some(anchor.act.as_ref()?.0.as_str()));
        let is_used = |name: &&str| {
            lines.clone().any(|line| {
                let is_default = *name == PRODUCERS[0] && line.starts_with("produce ") && !line.contains(" from=");
                is_default || line.split([' ', '=', '>']).any(|word| word == *name)
            })
        };
        let mut used = PRODUCERS.into_iter().filter(is_used);
        Producers(Some(used.next().unwrap_or(PRODUCERS[0])).filter(|_| used.next().is_none()))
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

fn as_one_producer(text: &str) -> String {
    text.replace(PRODUCERS[1], PRODUCERS[0]).replace(PRODUCERS[2], PRODUCERS[0])
}

/// `None` if the run is not free play, or the short story would show something else.
pub fn write(view: &mut SessionView, anchors: &[Anchor]) -> Option<FigureStory> {
    if !is_free_play(view.session()) || anchors.last()?.position > MAX_STEPS {
        return None;
    }
    let writer = Writer::new(view.session(), Style::Tidy(Producers::used_by(anchors))).write(anchors)?;
    let (story, Writer { mut lines, set_up_lines, captions, .. }) = (writer.story(), writer);
    // The same lines as a run of free play, whose acts are narrated in the same way.
    lines.retain(|line| line != "begin" && !line.starts_with("focus "));
    lines.insert(set_up_lines, "begin\nsay free-play Start".into());
    let mut short = SessionView::open(&lines.join("\n")).ok()?;
    let marks = anchors.iter().filter(|anchor| anchor.act.is_none());
    let mut pairs = marks.zip(captions).map(|(anchor, (_, position))| (anchor.position, position));
    pairs
        .all(|(in_run, in_story)| {
            with_tally(view, in_run) == with_tally(&mut short, in_story) && shown(view) == shown(&mut short)
        })
        .then_some(story)
}

/// The caption and the records of every log at the view's position, as a text to compare.
fn shown(view: &mut SessionView) -> String {
    let caption = narrate(view, Audience::CommandLine).map(|it| [it.headline, it.text].concat());
    let mut text = as_one_producer(&view::json::to_string(&caption));
    let history = view.session().history();
    let (cluster, names) = (&history.world().cluster, Names::new(history));
    for (_, log) in cluster.partitions().into_iter().flat_map(|partition| cluster.logs(partition)) {
        for batch in log.batches() {
            for (_, record) in batch.kept_records() {
                text += &format!(" {}@{}", names.of_record(record).unwrap_or_default(), batch.leader_epoch.0);
            }
        }
    }
    text
}
