//! The phrase that names a bottleneck, which the inspector, the answers to "Why?" and the narration share.

use view::board::{Bottleneck, BottleneckKind};

use crate::{Message, amount};

/// "the disk of broker 4 (10 MB/s)".
pub fn phrase(Bottleneck { broker, kind, limit }: Bottleneck) -> Message {
    let kind = match kind {
        BottleneckKind::LeaderThrottle => "leader-throttle",
        BottleneckKind::FollowerThrottle => "follower-throttle",
        BottleneckKind::NetworkIn => "network-in",
        BottleneckKind::NetworkOut => "network-out",
        BottleneckKind::Disk => "disk",
    };
    message!("bottleneck", broker, kind, limit = amount::rate(limit))
}
