//! ApiVersions: a client's first request on a new connection. The response makes the connection ready.
//!
//! Until then nothing else is sent over it, so records for a broker that cannot be reached stay with the producer.
//! Simplified: there is one version of everything, so the response lists no APIs. TCP's own round trip is not counted.

#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct ApiVersionsRequest {}

#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct ApiVersionsResponse {
    /// The finalized level of `transaction.version`.
    pub transaction_version: i16,
}
