//! The macro that turns the table of events into `Change`, `MomentKind` and their methods.
//!
//! The syntax of the table is described in `observe.rs`. The arms that begin with `@` are helpers. `@first` picks an
//! optional clause, or else its default.

/// When an event has a line in a story's output.
#[derive(PartialEq)]
pub(super) enum Trace {
    Always,
    /// Only in a full trace.
    Detail,
}

macro_rules! events {
    (
        with $cluster:ident;
        $(step_moment $step_kind:ident ($step_name:literal, $step_weight:literal $(, $step_cue:ident)*);)*
        ---
        $(
            $(#[$doc:meta])*
            $event:ident { $($(#[$field_doc:meta])* $field:ident: $type:ty),* $(,)? } => {
                $(moment $kind:ident $(($name:literal, $weight:literal $(, $cue:ident)*))? $(in $of:ident)? $(if $guard:expr)?;)*
                trace $level:ident $trace:expr;
                page $page:tt;
                $(rule $rule:expr;)?
                $(where { $($rules:tt)* })?
            }
        )*
    ) => {
        /// One thing that a step changed.
        #[derive(Clone, PartialEq, Eq, Hash, Debug)]
        pub enum Change {
            $($(#[$doc])* $event { $($(#[$field_doc])* $field: $type),* }),*
        }

        #[allow(unused_variables, reason = "every clause has all fields of its event in scope")]
        impl Change {
            /// Its kind of moment and the partition it concerns, if it belongs on the timeline.
            pub fn moment(&self) -> Option<(MomentKind, Option<TopicPartition>)> {
                match self {
                    $(Change::$event { $($field),* } => {
                        $(if events!(@first $($guard,)? true) {
                            return Some((MomentKind::$kind, events!(@first $(Some(*$of),)? None)));
                        })*
                        None
                    })*
                }
            }

            /// Its line in a story's output. An event marked `Detail` has one only if `full` is set.
            pub fn trace(&self, $cluster: &Cluster, full: bool) -> Option<String> {
                match self {
                    $(Change::$event { $($field),* } if full || define::Trace::$level == define::Trace::Always => Some($trace),)*
                    _ => None,
                }
            }

            /// The Kafka rule that explains it; `None` if the page does not show the event.
            pub fn rule(&self, $cluster: &Cluster) -> Option<&'static rules::EventRule> {
                match self {
                    $(Change::$event { $($field),* } => events!(@rule $page $($rule)?)),*
                }
            }

            /// Its kind and fields for its message; `None` for `page custom` and `page none`.
            pub fn fields(&self, $cluster: &Cluster) -> Option<field::Fields> {
                match self {
                    $(Change::$event { $($field),* } => events!(@if_plain $page {
                        field::values($page, &[$(stringify!($field)),*], &[$($field),*], $cluster)
                    })),*
                }
            }

            /// Each kind that `fields` returns, with the names of its fields.
            pub fn field_names() -> impl Iterator<Item = (&'static str, &'static [&'static str])> {
                [$(events!(@if_plain $page {
                    ($page, &[$(stringify!($field)),*] as &[&str])
                })),*].into_iter().flatten()
            }
        }

        events!(@kinds
            $($($($kind $name $weight [$($cue)*])?)*)*
            $($step_kind $step_name $step_weight [$($step_cue)*])*
        );
        rules::event_rules! { $($($($rules)*)?)* }
    };
    (@first $first:expr $(, $default:expr)?) => { $first };
    (@rule none) => { None };
    (@rule $page:tt $rule:expr) => { Some($rule) };
    (@if_plain $kind:literal { $fields:expr }) => { Some($fields) };
    (@if_plain custom $unused:tt) => { None };
    (@if_plain none $unused:tt) => { None };
    (@kinds $($kind:ident $name:literal $weight:literal [$($cue:ident)*])*) => {
        /// What makes a step notable.
        #[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
        pub enum MomentKind { $($kind),* }

        impl MomentKind {
            pub const ALL: &[MomentKind] = &[$(MomentKind::$kind),*];

            pub fn name(self) -> &'static str { match self { $(MomentKind::$kind => $name),* } }

            /// Importance, from 1 to 10.
            pub fn weight(self) -> u8 { match self { $(MomentKind::$kind => $weight),* } }

            pub fn cues(self) -> &'static [Cue] { match self { $(MomentKind::$kind => &[$(Cue::$cue),*]),* } }
        }
    };
}

pub(super) use events;
