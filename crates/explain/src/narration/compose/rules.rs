//! Applies tables of rules to the facts of a caption. The modules that find facts don't weigh them against each other.
//! A rule sees each fact's role, claim and flags, the other facts, and the brief.

use super::Brief;
use crate::narration::fact::{Fact, Role};

/// `when` is true of a fact, the rule `does` that to it.
pub struct Rule {
    pub when: fn(&Fact, &Context<'_>) -> bool,
    pub does: Action,
}

pub enum Action {
    Remove,
    Become(Role),
    Change(fn(&mut Fact, &Context<'_>)),
}

/// Everything but the fact that a rule is looking at.
pub struct Context<'a> {
    pub earlier: &'a [Fact],
    pub later: &'a [Fact],
    pub brief: &'a Brief<'a>,
}

impl Context<'_> {
    /// The other facts, including those that are left unsaid.
    pub fn all(&self) -> impl Iterator<Item = &Fact> {
        self.earlier.iter().chain(self.later)
    }

    /// The other facts that may be said.
    pub fn others(&self) -> impl Iterator<Item = &Fact> {
        self.all().filter(|fact| fact.role != Role::Unsaid)
    }

    pub fn has(&self, is_wanted: impl Fn(&Fact) -> bool) -> bool {
        self.others().any(is_wanted)
    }

    pub fn outcome(&self) -> Option<&Fact> {
        self.others().find(|fact| fact.role == Role::Outcome)
    }

    pub fn has_harm(&self) -> bool {
        self.has(|fact| fact.role == Role::Harm)
    }
}

/// Each rule goes through all facts in order, and sees what has become of the earlier ones.
pub fn apply(rules: &[Rule], facts: &mut Vec<Fact>, brief: &Brief<'_>) {
    for rule in rules {
        let mut index = 0;
        while index < facts.len() {
            let (earlier, [fact, later @ ..]) = facts.split_at_mut(index) else { break };
            let context = Context { earlier, later, brief };
            if (rule.when)(fact, &context) {
                match rule.does {
                    Action::Become(role) => fact.role = role,
                    Action::Change(change) => change(fact, &context),
                    Action::Remove => {
                        facts.remove(index);
                        continue;
                    }
                }
            }
            index += 1;
        }
    }
}
