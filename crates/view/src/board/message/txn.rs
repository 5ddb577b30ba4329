//! Lists the fields of the messages to and from a transaction coordinator, under Kafka's names.
//! Each method appends fields to the list that the page shows for one message. As in the protocol, -1 means none.

use replication::base::id::ProducerIdAndEpoch;
use replication::log::record_batch::TransactionResult;
use replication::message::producer_id::InitProducerIdRequest;
use replication::message::{Request, Response};

use super::Fields;

impl Fields<'_> {
    pub(super) fn producer_and_epoch(&mut self, producer: Option<ProducerIdAndEpoch>) {
        self.add("producerId", producer.map_or(-1, |producer| producer.id));
        self.add("producerEpoch", producer.map_or(-1, |producer| producer.epoch));
    }

    pub(super) fn of_txn_request(&mut self, request: &Request) {
        let mut add_identity = |transactional_id: &str, producer| {
            self.add("transactionalId", transactional_id);
            self.producer_and_epoch(producer);
        };
        match request {
            Request::InitProducerId(InitProducerIdRequest { transaction: Some(init) }) => {
                add_identity(&init.transactional_id, init.current);
                self.add("transactionTimeoutMs", init.timeout.0);
            }
            Request::AddPartitionsToTxn(add) => {
                add_identity(&add.transactional_id, Some(add.producer));
                self.add("verifyOnly", add.verify_only);
                add.partitions.iter().for_each(|partition| self.partition(*partition));
            }
            Request::AddOffsetsToTxn(add) => {
                add_identity(&add.transactional_id, Some(add.producer));
                self.add("groupId", &add.group);
            }
            Request::EndTxn(end) => {
                add_identity(&end.transactional_id, Some(end.producer));
                self.add("committed", end.result == TransactionResult::Commit);
            }
            _ => {}
        }
    }

    pub(super) fn of_txn_response(&mut self, response: &Response) {
        self.error(response.first_error());
        if let Response::EndTxn(ended) = response {
            self.producer_and_epoch(ended.producer);
        }
    }
}
