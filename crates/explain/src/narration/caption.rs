//! A proposed caption, and how important it is.

use scenario::language::sign::Sign;
use view::subjects::Subjects;

use crate::{Arg, Message};

/// The least important first.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub enum Rank {
    /// What was done. It is shown until something follows from it.
    Act,
    /// Anything about a partition of an internal topic, short of having no leader.
    Internal,
    JoinedIsr,
    ControllerActive,
    /// The request of the act has had its effect.
    Done,
    LeftIsr,
    UnderMinIsr,
    Unnoticed,
    InternalLeaderless,
    Refused,
    BackInSync,
    Back,
    BackWithTail,
    Elected,
    LeaderDown,
    Leaderless,
    NoController,
    /// The act is about this client or its record.
    Client,
    Lost,
}

#[derive(Debug)]
pub struct Caption {
    pub rank: Rank,
    /// Never empty.
    pub headline: Vec<Message>,
    pub text: Vec<Message>,
    pub subjects: Subjects,
    pub partition: Option<String>,
    /// It tells of a long wait, which the page shortens.
    pub waits: bool,
}

impl Caption {
    /// The processes that the headline has as its arguments `broker`, `brokers` or `node` are highlighted.
    #[inline(never)]
    pub fn new(rank: Rank, headline: Message, text: Message, signs: &[Sign]) -> Caption {
        let mut subjects = Subjects::default();
        for (name, value) in &headline.args {
            let values = if let Arg::List(all) = value { &all[..] } else { std::slice::from_ref(value) };
            subjects.processes.extend(values.iter().filter_map(|value| match (*name, value) {
                ("broker" | "brokers", Arg::Number(id)) => Some(format!("b{id}")),
                ("node", Arg::Text(node)) => Some(node.clone()),
                _ => None,
            }));
        }
        Caption { rank, headline: vec![headline], text: vec![text], subjects, partition: None, waits: false }
            .showing(signs)
    }

    pub fn showing(mut self, signs: &[Sign]) -> Caption {
        self.subjects.signs.extend(signs.iter().map(|sign| sign.name()));
        self
    }

    /// Puts a sentence before the text.
    pub fn after(mut self, sentence: Option<Message>) -> Caption {
        if let Some(sentence) = sentence {
            self.text.insert(0, sentence);
        }
        self
    }

    pub fn waiting(self) -> Caption {
        Caption { waits: true, ..self }
    }
}
