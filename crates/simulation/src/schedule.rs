//! The event queue, ordered by time and then by insertion.
//!
//! Most events are due soon, so the list is sorted with the next one last: inserting and removing move few entries.

use replication::base::time::SimTime;

use crate::event::Event;

/// The time of an event, and a sequence number that orders events of the same microsecond.
pub type Due = (SimTime, u64);

#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Schedule {
    /// Latest first. The keys are unique.
    entries: Vec<(Due, Event)>,
}

impl Schedule {
    pub fn len(&self) -> usize {
        self.entries.len()
    }

    pub fn is_empty(&self) -> bool {
        self.entries.is_empty()
    }

    /// When the next entry is due.
    pub fn next_at(&self) -> Option<SimTime> {
        self.entries.last().map(|((at, _), _)| *at)
    }

    /// Schedules an event.
    pub(crate) fn insert(&mut self, due: Due, event: Event) {
        let index = self.index_of(due);
        self.entries.insert(index, (due, event));
    }

    pub(crate) fn remove(&mut self, due: Due) {
        let index = self.index_of(due);
        if self.entries.get(index).is_some_and(|(other, _)| *other == due) {
            self.entries.remove(index);
        }
    }

    /// The index at which `due` is or belongs: the number of entries that are due later. Most events are due soon, so
    /// the last four entries are tried before a binary search.
    #[inline]
    fn index_of(&self, due: Due) -> usize {
        let is_later = |(other, _): &(Due, Event)| *other > due;
        let mut unsearched = self.entries.as_slice();
        for _ in 0..4 {
            match unsearched {
                [rest @ .., last] if !is_later(last) => unsearched = rest,
                _ => return unsearched.len(),
            }
        }
        unsearched.partition_point(is_later)
    }

    pub(crate) fn take_next(&mut self) -> Option<(SimTime, Event)> {
        self.entries.pop().map(|((at, _), event)| (at, event))
    }

    /// All events, earliest first.
    pub fn iter(&self) -> impl Iterator<Item = (SimTime, &Event)> {
        self.entries.iter().rev().map(|((at, _), event)| (*at, event))
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::act::Direction;
    use crate::network::LinkId;

    #[test]
    fn entries_come_by_time_and_then_by_order_of_insertion() {
        let event = |n| Event::Arrival(LinkId(n), Direction::Request);
        let mut schedule = Schedule::default();
        for (at, seq) in [(5, 1), (3, 2), (5, 3), (4, 4), (3, 5)] {
            schedule.insert((SimTime(at), seq), event(seq as u32));
        }
        schedule.remove((SimTime(4), 4));
        schedule.remove((SimTime(4), 9));
        assert_eq!(schedule.next_at(), Some(SimTime(3)));
        let order: Vec<Event> = std::iter::from_fn(|| schedule.take_next()).map(|(_, event)| event).collect();
        assert_eq!(order, [2, 5, 1, 3].map(event));
    }
}
