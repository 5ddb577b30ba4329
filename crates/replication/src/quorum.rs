//! The cluster metadata log: the quorum that agrees on it, and the image that its readers build.

pub mod directories;
pub mod image;
pub mod raft;
