//! Runs the feeds, which are applications that send records at a rate.
//!
//! Each record is a schedule entry that schedules the next. A feed without a rate is paused.

use std::sync::Arc;

use replication::base::id::{ClientId, NodeId, RecordId};
use replication::base::time::Micros;
use replication::input::Input;
use replication::message::application::Command;

use crate::cluster::{Cluster, Observer, StepContext};
use crate::event::{Event, Rejected, StepKind};
use crate::feed::Feed;
use crate::schedule::Due;

/// A feed that still has records to send.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct ActiveFeed {
    pub client: ClientId,
    pub feed: Arc<Feed>,
    /// Its entry on the schedule.
    due: Option<Due>,
}

impl Cluster {
    /// How many records the client's application has passed to `send()`.
    pub fn sent_by(&self, client: ClientId) -> u32 {
        self.sent.get(&client).copied().unwrap_or(0)
    }

    /// Starts a feed and sends its first record at once.
    pub(crate) fn begin_feed<W: Observer>(
        &mut self,
        client: ClientId,
        feed: &Feed,
        context: &mut StepContext<'_, '_, W>,
    ) -> Result<(), Rejected> {
        self.running_slot(NodeId::Client(client))?;
        let feed_id = self.take_seq();
        let active = ActiveFeed { client, feed: Arc::new(feed.clone()), due: None };
        self.feeds.insert(feed_id, active);
        self.feed(feed_id, context);
        Ok(())
    }

    /// Sends the next record of a feed, and schedules the one after it. A feed that has sent its last record is
    /// removed.
    pub(crate) fn feed<W: Observer>(&mut self, feed_id: u64, context: &mut StepContext<'_, '_, W>) -> StepKind {
        let Some(mut active) = self.feeds.remove(&feed_id) else {
            return StepKind::Rejected(Rejected::NothingDue);
        };
        let client = active.client;
        if self.slot(NodeId::Client(client)).is_some_and(|slot| slot.paused) {
            // The application is paused with its client, so it tries again one interval later.
            self.feeds.insert(feed_id, active);
            self.schedule_feed(feed_id);
            return StepKind::Waited;
        }
        let feed = Arc::make_mut(&mut active.feed);
        let records = vec![feed.next_record(RecordId { producer: client, n: self.sent_by(client) })];
        let topic = feed.topic.clone();
        active.due = None;
        if feed.left > 0 {
            self.feeds.insert(feed_id, active);
            self.schedule_feed(feed_id);
        }
        self.call_client(client, &Command::Send { topic, records }, context);
        StepKind::FeedRecord { client }
    }

    /// Passes an application's call to its client.
    pub(crate) fn call_client<W: Observer>(
        &mut self,
        client: ClientId,
        command: &Command,
        context: &mut StepContext<'_, '_, W>,
    ) {
        if let Command::Send { records, .. } = command {
            *self.sent.entry(client).or_default() += records.len() as u32;
        }
        self.run(NodeId::Client(client), Input::Command(command), context);
    }

    /// Changes the interval of all feeds of a client.
    pub(crate) fn change_rate(&mut self, client: ClientId, every: Option<Micros>) -> Result<(), Rejected> {
        let own_feeds = self.feeds.iter().filter(|(_, active)| active.client == client);
        let feed_ids: Vec<u64> = own_feeds.map(|(feed_id, _)| *feed_id).collect();
        if feed_ids.is_empty() {
            return Err(Rejected::NothingDue);
        }
        for feed_id in feed_ids {
            let active = self.feeds.get_mut(&feed_id).expect("it was just listed");
            Arc::make_mut(&mut active.feed).every = every;
            if let Some(due) = active.due.take() {
                self.queue.remove(due);
            }
            self.schedule_feed(feed_id);
        }
        Ok(())
    }

    /// Removes the feeds of a client that has gone down.
    pub(crate) fn end_feeds(&mut self, client: ClientId) {
        // Pausing the feeds takes them off the schedule. It fails only if the client has none.
        if self.change_rate(client, None).is_ok() {
            self.feeds.retain(|_, active| active.client != client);
        }
    }

    /// Schedules the feed's next record one interval from now, unless the feed is paused.
    fn schedule_feed(&mut self, feed_id: u64) {
        let seq = self.take_seq();
        let Some(active) = self.feeds.get_mut(&feed_id) else {
            return;
        };
        let Some(every) = active.feed.every else { return };
        let due = (self.now + every, seq);
        active.due = Some(due);
        self.queue.insert(due, Event::Feed(feed_id));
    }
}
