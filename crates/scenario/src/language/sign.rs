//! What a story's `focus` line can highlight for a caption: *entities* (processes, topics, partitions, groups and
//! records) and *signs* (the other parts of the picture).

/// An element of the stage, such as the ISR or the fetch arrows. Those up to `Consumer` are always drawn, and a caption
/// can highlight them. The others are drawn only when a caption names them.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Sign {
    Fetches,
    HighWatermark,
    Isr,
    Followers,
    Producer,
    Consumer,
    Controller,
    Epochs,
    Racks,
    Disks,
    Preferred,
    SavedOffsets,
    Quorum,
    Generation,
    Keys,
    Sequences,
}

impl Sign {
    /// Each sign with its name, in the order of the enum.
    pub const ALL: [(Sign, &str); 16] = [
        (Sign::Fetches, "fetches"),
        (Sign::HighWatermark, "high-watermark"),
        (Sign::Isr, "isr"),
        (Sign::Followers, "followers"),
        (Sign::Producer, "producer"),
        (Sign::Consumer, "consumer"),
        (Sign::Controller, "controller"),
        (Sign::Epochs, "epochs"),
        (Sign::Racks, "racks"),
        (Sign::Disks, "disks"),
        (Sign::Preferred, "preferred"),
        (Sign::SavedOffsets, "saved-offsets"),
        (Sign::Quorum, "quorum"),
        (Sign::Generation, "generation"),
        (Sign::Keys, "keys"),
        (Sign::Sequences, "sequences"),
    ];

    pub fn names() -> Vec<String> {
        Sign::ALL.iter().map(|(_, name)| name.to_string()).collect()
    }

    pub fn named(name: &str) -> Option<Sign> {
        Sign::ALL.iter().find(|(_, known)| *known == name).map(|(sign, _)| *sign)
    }

    pub fn name(self) -> &'static str {
        Sign::ALL[self as usize].1
    }
}

/// What a `focus` line names.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Focus {
    /// Processes, topics, partitions, groups, and records as `orders-0@42`.
    pub entities: Vec<String>,
    pub signs: Vec<Sign>,
}

impl Focus {
    /// Adds an entity, unless it is there already. A record such as `orders-0@42` brings its partition with it.
    pub fn add(&mut self, entity: String) {
        if let Some((partition, _)) = entity.split_once('@') {
            self.add(partition.into());
        }
        if !self.entities.contains(&entity) {
            self.entities.push(entity);
        }
    }
}
