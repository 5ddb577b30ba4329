//! Decides which messages the proxy forwards, from the holds and cuts set on links. It does no I/O.
//! A held link makes its messages wait; a cut link closes its connections.

use std::collections::BTreeMap;

use lab::act::{Link, Purpose};

/// A message's sender, receiver and purpose.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub struct Route {
    pub from: i32,
    pub to: i32,
    pub purpose: Purpose,
    pub is_request: bool,
}

impl Route {
    /// The opposite route: that of a request's response, or of a response's request.
    pub fn back(self) -> Route {
        Route { from: self.to, to: self.from, is_request: !self.is_request, ..self }
    }

    fn is_on(self, link: &Link) -> bool {
        link.covers(self.from, self.to, self.purpose)
    }
}

/// What the proxy does with a message.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Verdict {
    Pass,
    Wait,
    /// The message is dropped and its connection closed.
    Break,
}

#[derive(Debug, Default)]
pub struct LinkRules {
    held: Vec<Link>,
    cut: Vec<Link>,
    /// The links whose next message is dropped.
    lose: Vec<Link>,
    /// Each reset link, with the number of connections opened before the reset. Only those are closed.
    resets: Vec<(Link, u64)>,
    /// How many held messages may pass on each route. A story's `step` grants one.
    permits: BTreeMap<Route, u32>,
    /// How many messages are being held.
    waiting: BTreeMap<Route, u32>,
}

impl LinkRules {
    pub fn hold(&mut self, links: &[Link]) {
        self.held.extend(links);
    }

    /// Releases links. One direction of a two-way hold can be released alone, but not one purpose of a hold on all
    /// purposes.
    pub fn release(&mut self, links: &[Link]) {
        let released = links.to_vec();
        self.held = subtract(&self.held, &released);
        self.permits.clear();
    }

    pub fn cut(&mut self, links: &[Link]) {
        self.cut.extend(links);
    }

    pub fn heal(&mut self, links: &[Link]) {
        self.cut = subtract(&self.cut, links);
    }

    pub fn lose(&mut self, link: Link) {
        self.lose.push(link);
    }

    pub fn reset(&mut self, links: &[Link], connections: u64) {
        self.resets.extend(links.iter().map(|link| (*link, connections)));
    }

    /// Decides on a message. This uses up a step permit or a pending `lose`.
    pub fn decide(&mut self, route: Route) -> Verdict {
        if self.is_cut(route) {
            return Verdict::Break;
        }
        if self.is_held(route) {
            match self.permits.get_mut(&route) {
                Some(permits) if *permits > 0 => *permits -= 1,
                _ => return Verdict::Wait,
            }
        }
        if let Some(place) = self.lose.iter().position(|link| route.is_on(link)) {
            self.lose.remove(place);
            return Verdict::Break;
        }
        Verdict::Pass
    }

    /// Whether the connection with this number, which carries `route`, must be closed because of a cut or a reset.
    pub fn is_broken(&self, route: Route, connection: u64) -> bool {
        let covers = |link: &Link| route.is_on(link) || route.back().is_on(link);
        self.cut.iter().any(covers) || self.resets.iter().any(|(link, before)| connection <= *before && covers(link))
    }

    pub fn is_cut(&self, route: Route) -> bool {
        self.cut.iter().any(|link| route.is_on(link))
    }

    pub fn is_held(&self, route: Route) -> bool {
        self.held.iter().any(|link| route.is_on(link))
    }

    pub fn permit(&mut self, route: Route) {
        *self.permits.entry(route).or_default() += 1;
    }

    pub fn is_permitted(&self, route: Route) -> bool {
        self.permits.get(&route).is_some_and(|permits| *permits > 0)
    }

    pub fn begin_waiting(&mut self, route: Route) {
        *self.waiting.entry(route).or_default() += 1;
    }

    pub fn end_waiting(&mut self, route: Route) {
        if let Some(count) = self.waiting.get_mut(&route) {
            *count = count.saturating_sub(1);
        }
    }

    /// A route on this link that has a held message, preferring a request's.
    pub fn waiting_on(&self, link: Link) -> Option<Route> {
        let mut routes = self.waiting.iter().filter(|(route, count)| **count > 0 && route.is_on(&link));
        let first = routes.clone().find(|(route, _)| route.is_request);
        first.or_else(|| routes.next()).map(|(route, _)| *route)
    }
}

/// Removes the given links from the rules. A two-way rule splits into its directions.
fn subtract(rules: &[Link], removed: &[Link]) -> Vec<Link> {
    let one_way = |link: &Link| {
        let forth = Link { both_ways: false, ..*link };
        let back = Link { from: link.to, to: link.from, ..forth };
        if link.both_ways { vec![forth, back] } else { vec![forth] }
    };
    let removed: Vec<Link> = removed.iter().flat_map(one_way).collect();
    let is_removed = |rule: &Link| {
        removed.iter().any(|link| {
            let same_way = (link.from, link.to) == (rule.from, rule.to);
            same_way && (link.purpose.is_none() || link.purpose == rule.purpose)
        })
    };
    rules.iter().flat_map(one_way).filter(|rule| !is_removed(rule)).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    const REQUEST: Route = Route { from: 2, to: 1, purpose: Purpose::Fetch, is_request: true };

    #[test]
    fn a_held_request_waits_and_passes_with_a_permit_once() {
        let mut rules = LinkRules::default();
        assert_eq!(rules.decide(REQUEST), Verdict::Pass);
        rules.hold(&[Link { from: 2, to: 1, purpose: Some(Purpose::Fetch), both_ways: false }]);
        assert_eq!(rules.decide(REQUEST), Verdict::Wait);
        // The answer goes the other way.
        assert_eq!(rules.decide(REQUEST.back()), Verdict::Pass);
        rules.permit(REQUEST);
        assert_eq!(rules.decide(REQUEST), Verdict::Pass);
        assert_eq!(rules.decide(REQUEST), Verdict::Wait);
        rules.release(&[Link { from: 1, to: 2, purpose: None, both_ways: true }]);
        assert_eq!(rules.decide(REQUEST), Verdict::Pass);
    }

    #[test]
    fn one_message_is_lost_and_the_next_arrives() {
        let mut rules = LinkRules::default();
        rules.lose(Link { from: 1, to: 2, purpose: Some(Purpose::Fetch), both_ways: false });
        assert_eq!(rules.decide(REQUEST), Verdict::Pass);
        assert_eq!(rules.decide(REQUEST.back()), Verdict::Break);
        assert_eq!(rules.decide(REQUEST.back()), Verdict::Pass);
    }

    #[test]
    fn a_cut_link_breaks_connections_until_it_is_healed() {
        let mut rules = LinkRules::default();
        rules.cut(&[
            Link { from: 1, to: 2, purpose: None, both_ways: true },
            Link { from: 1, to: 3, purpose: None, both_ways: true },
        ]);
        assert_eq!(rules.decide(REQUEST), Verdict::Break);
        assert!(rules.is_broken(REQUEST, 9));
        rules.heal(&[Link { from: 2, to: 1, purpose: None, both_ways: true }]);
        assert_eq!(rules.decide(REQUEST), Verdict::Pass);
        assert!(rules.is_broken(Route { from: 3, ..REQUEST }, 9));
    }

    #[test]
    fn a_reset_closes_existing_connections_but_not_later_ones() {
        let mut rules = LinkRules::default();
        rules.reset(&[Link { from: 2, to: 1, purpose: None, both_ways: false }], 4);
        assert!(rules.is_broken(REQUEST, 4));
        assert!(!rules.is_broken(REQUEST, 5));
    }
}
