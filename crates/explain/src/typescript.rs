//! The TypeScript names of the types that `tests/all/typescript.rs` declares by hand.

use ts_rs::{Config, TS};

macro_rules! declared_by_hand {
    ($type:ty, $name:literal) => {
        impl TS for $type {
            type WithoutGenerics = Self;
            type OptionInnerType = Self;

            fn name(_: &Config) -> String {
                $name.to_string()
            }

            fn inline(config: &Config) -> String {
                Self::name(config)
            }
        }
    };
}
declared_by_hand!(crate::Message, "Sentence");
declared_by_hand!(crate::Arg, "Arg");
