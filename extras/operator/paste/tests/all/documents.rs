//! Configuration files in YAML and JSON: what is read from each kind, and which are rejected.

use paste::basis::Fact::{Copies, MinIsr, OffsetsCopies, Storage};

use crate::{basis, layout, notes, prefixed};

const STRIMZI: &str = "\
apiVersion: kafka.strimzi.io/v1
kind: KafkaNodePool
metadata: {name: brokers}
spec:
  replicas: 4
  roles: [broker]
  storage:
    type: jbod
    volumes:
      - id: 0
        type: persistent-claim
---
kind: KafkaNodePool
spec: {replicas: 3, roles: [controller]}
---
kind: Kafka
spec:
  kafka:
    config:
      default.replication.factor: 3
      min.insync.replicas: 2
";
const COMPOSE: &str = "\
x-common: &common
  KAFKA_DEFAULT_REPLICATION_FACTOR: 1
  KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR: 2
services:
  one:
    environment:
      <<: *common
      KAFKA_NODE_ID: 1
      KAFKA_DEFAULT_REPLICATION_FACTOR: 2
    volumes: ['one:/var/lib/kafka/data']
  two:
    image: apache/kafka:4.1.0
    environment:
      - KAFKA_NODE_ID=2
      - KAFKA_DEFAULT_REPLICATION_FACTOR=2
      - KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR=2
    volumes:
      - two:/tmp
  setup:
    image: apache/kafka:4.1.0
    command: |
      printf ready\\n && sleep 1
";
const HELM: &str = "\
controller:
  replicaCount: 3
  persistence:
    enabled: false
extraConfig: |
  default.replication.factor=3
";
const STATEFUL_SET: &str = "\
kind: StatefulSet
spec:
  replicas: 3
  {{- if .Values.template }}
  template:
    spec:
      containers:
        - image: registry/cp-kafka:8.0.0
          env:
            - name: KAFKA_MIN_INSYNC_REPLICAS
              value: '2'
          volumeMounts: [{name: data, mountPath: /var/lib/kafka/data}]
      volumes:
        - name: data
          emptyDir: {}
";
const JSON: &str = r#"{"kind": "Kafka",
 "spec": {"kafka": {"replicas": 2, "storage": {"type": "ephemeral"},
  "config": {"default.replication.factor": 2}}}}
"#;

#[test]
fn a_file_describes_its_cluster_and_what_it_leaves_out_is_assumed() {
    for (text, brokers, expected) in [
        (STRIMZI, 4, "3 (20), 2 (21), 3 (Assumed), persistent (11)"),
        (COMPOSE, 2, "2 (15), 1 (Assumed), 2 (Assumed), persistent (Assumed)"),
        (HELM, 3, "3 (Assumed), 1 (Assumed), 3 (Assumed), ephemeral (Assumed)"),
        // Its directive may load a replication factor, so a safe one stands in.
        (STATEFUL_SET, 3, "3 (Assumed), 2 (10), 3 (Assumed), ephemeral (14)"),
        (JSON, 2, "2 (3), 1 (Assumed), 3 (Assumed), ephemeral (2)"),
    ] {
        let saved = [
            text.into(),
            format!("\u{feff}{}", text.replace('\n', "  \r\n")),
            prefixed("> ", text),
            text.replace(' ', "\u{a0}"),
        ];
        for text in saved {
            let read = layout(&text);
            assert_eq!(basis(&read, &[Copies, MinIsr, OffsetsCopies, Storage]), expected, "{text}");
            // A template's directive is reported.
            let warnings = usize::from(text.contains("{{-"));
            assert_eq!((read.brokers.len(), read.warnings().count()), (brokers, warnings), "{text}\n{}", notes(&read));
        }
    }
}

#[test]
fn a_template_in_place_of_a_value_is_not_taken_for_kafkas_default() {
    let read = layout(&STRIMZI.replace("factor: 3", "factor: {{ .Values.copies }}"));
    assert_eq!((basis(&read, &[Copies]).as_str(), read.topics[0].partitions[0].replicas.len()), ("3 (Unknown)", 3));
}

#[test]
fn deep_nesting_and_expanding_aliases_are_rejected() {
    let indented = String::from_iter((0..300).map(|depth| format!("{}a:\n", " ".repeat(depth))));
    let chained = String::from_iter((1..100).map(|n| format!("a{n}: &a{n} [*a{}]\n", n - 1)));
    let nested = [
        format!("a: {}", "[".repeat(100_000)),
        format!("{}1{}", r#"{"a":"#.repeat(100_000), "}".repeat(100_000)),
        format!("a:\n{}b", "- ".repeat(100_000)),
        format!("a0: &a0 x\n{chained}"),
        indented,
    ];
    for text in nested {
        assert!(paste::read(&text).unwrap_err().contains("nested too deeply"), "{text:.80}");
    }
    for shape in ["[*P, *P, *P, *P, *P, *P, *P, *P, *P]", "{<<: [*P, *P, *P, *P, *P, *P, *P, *P, *P]}"] {
        let levels =
            String::from_iter((1..6).map(|n| format!("a{n}: &a{n} {}\n", shape.replace('P', &format!("a{}", n - 1)))));
        assert!(paste::read(&format!("a0: &a0 {{x: y}}\n{levels}")).unwrap_err().contains("too large"), "{shape}");
    }
    assert!(paste::read(&format!("[{}0]", "0,".repeat(1_000_000))).unwrap_err().contains("too large"));
}
