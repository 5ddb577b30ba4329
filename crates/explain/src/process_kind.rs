//! Tells the kind of a process from its name on the board.

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum ProcessKind {
    Broker,
    Controller,
    /// A producer, a consumer or an admin client.
    Client,
}

impl ProcessKind {
    /// `b1` is a broker, `c1` a controller, and anything else a client.
    pub(crate) fn of(node: &str) -> ProcessKind {
        let is_number = |digits: &str| !digits.is_empty() && digits.bytes().all(|byte| byte.is_ascii_digit());
        match node.split_at_checked(1) {
            Some(("b", digits)) if is_number(digits) => ProcessKind::Broker,
            Some(("c", digits)) if is_number(digits) => ProcessKind::Controller,
            _ => ProcessKind::Client,
        }
    }
}
