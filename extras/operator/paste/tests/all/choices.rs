//! Clusters that are built from the user's choices rather than from a pasted text, and the size limits. A partition is
//! written `name leader replicas isr elr`.

use paste::choices::{Choices, NewTopic};
use paste::{read, resolve};

use crate::partitions;

#[test]
fn a_cluster_built_by_hand_spreads_copies_over_racks() {
    let mut choices = Choices {
        added_brokers: vec![1, 2, 3, 4],
        racks: [(1, "a"), (2, "a"), (3, "b"), (4, "b")].map(|(id, rack)| (id, rack.into())).into(),
        added_topics: vec![NewTopic { name: "t".into(), partitions: 3, copies: 2 }],
        ..Choices::default()
    };
    let built = resolve(&read("").unwrap(), &choices).unwrap();
    assert_eq!(partitions(&built), ["t-0 1 1,3 1,3 -", "t-1 2 2,3 2,3 -", "t-2 3 3,1 1,3 -"]);
    choices.added_topics[0].copies = 5;
    assert!(resolve(&read("").unwrap(), &choices).unwrap_err().contains("5 replicas, but the cluster has 4"));
}

#[test]
fn a_cluster_at_each_limit_is_accepted_and_a_larger_one_is_rejected() {
    // `name` is the length to which the topics' names are padded.
    struct Size {
        partitions: usize,
        topics: usize,
        brokers: usize,
        name: usize,
    }
    let resolve_paste_of_size = |Size { partitions, topics, brokers, name }| {
        let row = |n| format!("Topic: {:x>name$} Partition: {} Replicas: {}\n", n % topics, n / topics, n % brokers);
        resolve(&read(&String::from_iter((0..partitions).map(row))).unwrap(), &Choices::default())
    };
    assert_eq!(
        resolve_paste_of_size(Size { partitions: 20_000, topics: 20_000, brokers: 256, name: 5 }).unwrap().summary(),
        "256 brokers, 20000 topics, 20000 partitions"
    );
    assert!(resolve_paste_of_size(Size { partitions: 1, topics: 1, brokers: 1, name: 249 }).is_ok());
    assert!(
        resolve_paste_of_size(Size { partitions: 20_001, topics: 20_001, brokers: 1, name: 1 })
            .unwrap_err()
            .contains("at most 20000")
    );
    assert!(
        resolve_paste_of_size(Size { partitions: 257, topics: 1, brokers: 257, name: 1 })
            .unwrap_err()
            .contains("at most 256")
    );
    let built = |partitions| {
        let added_topics = vec![NewTopic { name: "t".into(), partitions, copies: 1 }];
        resolve(&read("").unwrap(), &Choices { added_brokers: vec![1], added_topics, ..Choices::default() })
    };
    assert_eq!(built(200_000).unwrap().partition_count(), 200_000);
    assert!(built(200_001).unwrap_err().contains("at most 200000"));
    assert!(read(&" ".repeat((64 << 20) + 1)).unwrap_err().contains("64 MiB"));
    assert!(
        resolve_paste_of_size(Size { partitions: 1, topics: 1, brokers: 1, name: 250 })
            .unwrap_err()
            .contains("1 to 249")
    );
}
