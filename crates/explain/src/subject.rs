//! The things that a sentence can be about, so that the page need not guess them from its words.

use serde::Serialize;

/// Names are those of the board: `orders-0` for a partition, `c1` for a controller.
#[derive(Serialize, Clone, PartialEq, Eq, Debug)]
#[serde(tag = "kind", rename_all = "kebab-case")]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub enum Subject {
    Broker {
        id: i32,
    },
    Controller {
        node: String,
    },
    Partition {
        name: String,
    },
    /// A producer, a consumer or an admin client.
    Client {
        node: String,
    },
    Group {
        name: String,
    },
}

impl Subject {
    /// The process with this name: `b1` is a broker, `c1` a controller, and anything else a client.
    pub fn process(node: &str) -> Subject {
        let digits_after =
            |prefix| node.strip_prefix(prefix).filter(|digits| digits.bytes().all(|byte| byte.is_ascii_digit()));
        match (digits_after('b').and_then(|digits| digits.parse().ok()), digits_after('c')) {
            (Some(id), _) => Subject::Broker { id },
            (_, Some(digits)) if !digits.is_empty() => Subject::Controller { node: node.to_string() },
            _ => Subject::Client { node: node.to_string() },
        }
    }
}
