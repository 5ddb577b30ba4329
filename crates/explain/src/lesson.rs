//! What the page says about a try at a challenge: where waiting leads, and why a goal was missed.

mod outlook;
mod reason;

pub use self::outlook::{TryOutlook, TryOutlookKind, decision_within, look_ahead};
pub use self::reason::{GoalQuestion, Phase, Reason, ReasonSentence, reason};
