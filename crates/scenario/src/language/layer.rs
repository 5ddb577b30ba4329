//! The layers of the stage, which a story's `draw` line chooses from.

/// The words of a `draw` line. The leaders' logs are always drawn, so `log` adds nothing. `all` stands for every layer
/// up to `controller`; `epochs` and `disks` otherwise appear only while a caption is about them.
pub const LAYERS: &[&str] = &[
    "log",
    "offsets",
    "roles",
    "followers",
    "fetches",
    "high-watermark",
    "isr",
    "producer",
    "consumer",
    "controller",
    "epochs",
    "disks",
    "all",
];
