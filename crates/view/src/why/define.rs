//! The macro that turns a table of facts into an enum and its wording.
//!
//! An entry gives a fact's fields, and then these clauses, which have the fields in scope:
//!
//! - `say "id" if condition, "other-id";` adds a sentence: the first of these messages whose condition holds, if any.
//!   Each field is a variable of the message.
//! - `match field { pattern => "id", … }` adds the sentence for a cause. The compiler checks that every cause has one,
//!   so no cause gets the sentence of another.
//! - `with name = value, …;` adds variables, or replaces fields of the same name.
//!
//! A table may begin with `[include Variant(Table), …]`, which makes the facts of other tables part of it.

macro_rules! facts {
    (
        $(#[$table_doc:meta])*
        pub enum $table:ident {
            $([include $($part:ident($part_table:ty)),+])?
            $(
                $(#[$doc:meta])*
                $fact:ident $({ $($(#[$field_doc:meta])* $field:ident: $type:ty),* $(,)? })? => {
                    $(say $($id:literal $(if $condition:expr)?),+;)*
                    $(match $cause:ident { $($pattern:pat => $choice:literal,)+ })?
                    $(with $($variable:ident = $value:expr),+;)?
                }
            )*
        }
    ) => {
        $(#[$table_doc])*
        #[derive(Clone, PartialEq, Debug)]
        pub enum $table {
            $($($part { fact: $part_table },)+)?
            $($(#[$doc])* $fact $({ $($(#[$field_doc])* $field: $type),* })?,)*
        }

        impl $table {
            /// The messages that state this fact, and their variables.
            pub fn wording(&self) -> $crate::why::wording::Wording {
                match self {
                    $($($table::$part { fact } => fact.wording(),)+)?
                    $($table::$fact $({ $($field),* })? => $crate::why::wording::Wording::new(
                        &[
                            $(&[$(($id, facts!(@first $($condition,)? true))),+],)*
                            $(&[(match $cause { $($pattern => $choice,)+ }, true)],)?
                        ],
                        &[$($((stringify!($field), $field),)*)? $($((stringify!($variable), &$value),)+)?],
                    ),)*
                }
            }

            /// For each kind of fact, the ids of all its messages and the names of its variables.
            pub fn declarations() -> Vec<(&'static [&'static str], &'static [&'static str])> {
                let own: Vec<(&[&str], &[&str])> = vec![$((
                    &[$($($id,)+)* $($($choice,)+)?],
                    &[$($(stringify!($field),)*)? $($(stringify!($variable),)+)?],
                )),*];
                [own, $($(<$part_table>::declarations()),+)?].concat()
            }
        }
    };
    (@first $first:expr $(, $default:expr)?) => { $first };
}

pub(super) use facts;
