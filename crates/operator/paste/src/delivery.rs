//! The settings that decide how long a producer keeps trying to deliver a record.

pub const RETRIES: &str = "retries";
pub const DELIVERY_TIMEOUT: &str = "delivery.timeout.ms";
pub const REQUEST_TIMEOUT: &str = "request.timeout.ms";

/// Each is `None` if the text leaves it at its default. Of several values, the lowest counts.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Delivery {
    pub retries: Option<Limit>,
    /// In milliseconds. librdkafka also calls it `message.timeout.ms`.
    pub timeout: Option<Limit>,
    pub request_timeout: Option<Limit>,
    /// It only decides whether the producer starts with these timeouts.
    pub(crate) linger: Option<i32>,
}

#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Limit {
    pub value: i32,
    pub line: usize,
    /// The name under which a properties file has it, or else the name that the client has for it.
    pub name: String,
    /// How the text writes it, up to its value.
    pub key: String,
}

impl Delivery {
    /// The line that switches the retries off.
    pub fn without_retries(&self) -> Option<usize> {
        self.retries.as_ref().filter(|retries| retries.value == 0).map(|retries| retries.line)
    }

    pub fn limits(&self) -> impl Iterator<Item = (&'static str, &Limit)> {
        let all =
            [(RETRIES, &self.retries), (DELIVERY_TIMEOUT, &self.timeout), (REQUEST_TIMEOUT, &self.request_timeout)];
        all.into_iter().filter_map(|(setting, limit)| Some((setting, limit.as_ref()?)))
    }
}
