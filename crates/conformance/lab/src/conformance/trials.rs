//! What recordings cannot tell once the engine has been corrected: how it fared at the first try, and where it is known
//! to differ. `trials.json` keeps that. Whoever runs a trial edits the file; a repeat never counts as a first try.

use std::collections::BTreeMap;
use std::fmt::Write;

use serde::Deserialize;

use super::escaped;

#[derive(Deserialize, Clone, Debug)]
#[serde(deny_unknown_fields)]
pub struct Trials {
    /// The newest round of stories that the engine had not seen.
    pub new_stories: Trial,
    /// Recorded stories on another version of Kafka.
    pub replays: Trial,
    pub known_differences: Vec<KnownDifference>,
}

#[derive(Deserialize, Clone, Debug)]
#[serde(deny_unknown_fields)]
pub struct Trial {
    pub title: String,
    /// Who wrote the stories, and how they were chosen.
    pub chosen: String,
    /// The stories that matched at the first try.
    pub matched: Vec<String>,
    /// The others, each with what differed and what has become of that.
    pub differed: BTreeMap<String, String>,
}

#[derive(Deserialize, Clone, Debug)]
#[serde(deny_unknown_fields)]
pub struct KnownDifference {
    pub what: String,
    pub details: String,
}

impl Trial {
    pub fn tried(&self) -> usize {
        self.matched.len() + self.differed.len()
    }

    fn html(&self) -> String {
        let name = |story: &str| format!("<code>{}</code>", escaped(story).replace('_', "_<wbr>"));
        let (title, count, tried) = (escaped(&self.title), self.matched.len(), self.tried());
        let mut html =
            format!("<h3>{title}: {count} of {tried} matched</h3>\n<p>{}</p>\n<dl>\n", escaped(&self.chosen));
        for (story, what) in &self.differed {
            let _ = writeln!(html, "<dt>{}</dt><dd>{}</dd>", name(story), escaped(what));
        }
        let matched = String::from_iter(self.matched.iter().map(|story| format!("<li>{}</li>", name(story))));
        html + &format!("</dl>\n<details><summary>The {count} that matched</summary><ul>{matched}</ul></details>\n")
    }
}

impl Trials {
    pub(super) fn headline(&self) -> String {
        let new = &self.new_stories;
        format!(
            "Of {} new stories, {} matched on the first try, before any fixes. {}",
            new.tried(),
            new.matched.len(),
            new.chosen
        )
    }

    pub(super) fn sections(&self) -> String {
        let mut html = format!("<h2>First tries</h2>\n{}{}", self.new_stories.html(), self.replays.html());
        html.push_str("<h2 id=\"known-differences\">Known differences</h2>\n<dl>\n");
        for KnownDifference { what, details } in &self.known_differences {
            let _ = writeln!(html, "<dt>{}</dt><dd>{}</dd>", escaped(what), escaped(details));
        }
        html + "</dl>\n"
    }
}
