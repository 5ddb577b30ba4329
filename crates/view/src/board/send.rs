//! What the timeline can say of a send: the name of its record, and whether that is lost.

use serde::Serialize;

use super::{ProducerView, RecordMark};

/// What a send led to, as far as the board's position. Only recent sends and those with a loss are known.
#[derive(Serialize, Clone, PartialEq, Eq, Debug)]
#[serde(rename_all = "camelCase")]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct NamedSend {
    /// That of its act on the timeline.
    pub position: u64,
    /// The name of its only record, or of the first that is lost.
    pub name: String,
    pub is_lost: bool,
}

/// The sends since `begin` that have a single record or a lost one, among those that the producers still list.
pub(crate) fn named_sends(producers: &[ProducerView]) -> Vec<NamedSend> {
    let mut all = Vec::new();
    for sends in producers.iter().flat_map(|producer| &producer.sends) {
        let records = Vec::from_iter(sends.iter().filter(|record| record.sent_at >= 0));
        for (index, first) in records.iter().enumerate() {
            if records[..index].iter().any(|earlier| earlier.act == first.act) {
                continue;
            }
            let mut own = records[index..].iter().filter(|record| record.act == first.act);
            let lost = own.clone().find(|record| record.mark == Some(RecordMark::Lost));
            let named = lost.or(own.nth(1).is_none().then_some(first));
            // A record names the position before its act's step, and the timeline the one after it.
            all.extend(named.map(|it| NamedSend {
                position: it.act + 1,
                name: it.name.clone(),
                is_lost: lost.is_some(),
            }));
        }
    }
    all
}
