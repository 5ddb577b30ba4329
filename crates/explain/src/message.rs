//! `Message`: a sentence as a Fluent id with arguments, not yet formatted in any language.

use std::borrow::Cow;
use std::fmt;
use std::ops::{Deref, DerefMut};

use replication::base::config::Acks;
use serde::ser::SerializeStruct;
use serde::{Serialize, Serializer};

/// Builds a `Message`: `message!("event-copied", broker, last = end - 1)`. A bare name passes the variable of that name.
///
/// The id must be a literal, because `tests/all/catalog.rs` reads these calls and compares them with the Fluent files.
macro_rules! message {
    ($id:literal $(,)?) => { $crate::Message::from_id($id) };
    ($id:literal, $($args:tt)+) => { message!(@with $id, $($args)+) };
    (@with $id:expr $(,)?) => { $crate::Message::from_id($id) };
    (@with $id:expr $(, $name:ident $(= $value:expr)?)+ $(,)?) => {{
        use $crate::ToArg as _;
        let message = $crate::Message::from_id($id);
        $(let message = message!(@value $name $($value)?).add_to(message, stringify!($name));)+
        message
    }};
    (@value $name:ident) => { $name };
    (@value $name:ident $value:expr) => { $value };
}

/// The fields are boxed because a single pointer takes much less WebAssembly to build and pass on, and `message!` has a
/// thousand uses.
#[derive(Clone, PartialEq, Eq)]
pub struct Message(Box<MessageFields>);

#[derive(Clone, Eq, Debug)]
pub struct MessageFields {
    /// The id of a message in `messages/`.
    pub id: Cow<'static, str>,
    pub args: Vec<(&'static str, Arg)>,
}

/// Arguments have names, so their order makes no difference.
impl PartialEq for MessageFields {
    fn eq(&self, other: &MessageFields) -> bool {
        self.id == other.id
            && self.args.len() == other.args.len()
            && self.args.iter().all(|arg| other.args.contains(arg))
    }
}

/// The value of a Fluent variable.
#[derive(Serialize, Clone, PartialEq, Eq, Debug)]
#[serde(untagged)]
pub enum Arg {
    /// Selects the variant `[none]`.
    None,
    /// Selects `[true]` or `[false]`.
    Bool(bool),
    /// Printed without digit grouping. Times and durations are in µs.
    Number(i64),
    Text(String),
    /// Printed with commas, unless `AND` or `JOIN` is applied.
    List(Vec<Arg>),
    /// Formatted first, and then passed as text.
    Message(Message),
}

impl Message {
    pub fn new(id: Cow<'static, str>, args: Vec<(&'static str, Arg)>) -> Message {
        Message(Box::new(MessageFields { id, args }))
    }

    pub(crate) fn from_id(id: &'static str) -> Message {
        Message::new(id.into(), Vec::new())
    }

    /// Adds an argument.
    #[must_use]
    pub(crate) fn with(mut self, name: &'static str, value: Arg) -> Message {
        self.args.push((name, value));
        self
    }

    pub fn arg(&self, name: &str) -> Option<&Arg> {
        self.args.iter().find(|(known, _)| *known == name).map(|(_, value)| value)
    }

    /// The argument with this name, if it is text.
    pub fn text_arg(&self, name: &str) -> Option<&str> {
        if let Arg::Text(text) = self.arg(name)? { Some(text) } else { None }
    }
}

impl Deref for Message {
    type Target = MessageFields;

    fn deref(&self) -> &MessageFields {
        &self.0
    }
}

impl DerefMut for Message {
    fn deref_mut(&mut self) -> &mut MessageFields {
        &mut self.0
    }
}

impl fmt::Debug for Message {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        let MessageFields { id, args } = &*self.0;
        formatter.debug_struct("Message").field("id", id).field("args", args).finish()
    }
}

/// In JSON, `args` becomes an object. It is left out if it is empty.
impl Serialize for Message {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        struct Args<'a>(&'a [(&'static str, Arg)]);
        impl Serialize for Args<'_> {
            fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
                serializer.collect_map(self.0.iter().map(|(name, value)| (name, value)))
            }
        }
        let mut object = serializer.serialize_struct("Message", 2)?;
        object.serialize_field("id", &self.id)?;
        if !self.args.is_empty() {
            object.serialize_field("args", &Args(&self.args))?;
        }
        object.end()
    }
}

/// A value that `message!` accepts.
pub trait ToArg {
    fn to_arg(&self) -> Arg;

    /// Adds this value to a message as the argument `name`.
    fn add_to(&self, message: Message, name: &'static str) -> Message {
        message.with(name, self.to_arg())
    }
}

macro_rules! numbers_to_arg {
    ($($type:ty),*) => {$(
        impl ToArg for $type {
            fn to_arg(&self) -> Arg {
                Arg::Number(*self as i64)
            }
        }
    )*};
}
numbers_to_arg!(i16, i32, u32, u64, usize);

impl ToArg for i64 {
    fn to_arg(&self) -> Arg {
        Arg::Number(*self)
    }
}

impl ToArg for bool {
    fn to_arg(&self) -> Arg {
        Arg::Bool(*self)
    }
}

impl ToArg for str {
    fn to_arg(&self) -> Arg {
        Arg::Text(self.to_string())
    }
}

impl ToArg for String {
    fn to_arg(&self) -> Arg {
        Arg::Text(self.clone())
    }
}

impl ToArg for Message {
    fn to_arg(&self) -> Arg {
        Arg::Message(self.clone())
    }
}

impl ToArg for Arg {
    fn to_arg(&self) -> Arg {
        self.clone()
    }
}

impl<T: ToArg> ToArg for Option<T> {
    fn to_arg(&self) -> Arg {
        self.as_ref().map_or(Arg::None, T::to_arg)
    }
}

impl<T: ToArg> ToArg for [T] {
    fn to_arg(&self) -> Arg {
        Arg::List(self.iter().map(T::to_arg).collect())
    }
}

impl<T: ToArg> ToArg for Vec<T> {
    fn to_arg(&self) -> Arg {
        self.as_slice().to_arg()
    }
}

impl<T: ToArg + ?Sized> ToArg for &T {
    fn to_arg(&self) -> Arg {
        T::to_arg(self)
    }
}

/// An `acks` setting as an argument that selects `[0]`, `[1]` or `[all]`. Fluent matches a numeric key only with a number.
pub(crate) fn acks_arg(acks: &str) -> Arg {
    match acks {
        "0" => Arg::Number(0),
        "1" => Arg::Number(1),
        "" => Arg::None,
        other => other.to_arg(),
    }
}

/// `acks_arg` for a producer's setting.
pub(crate) fn acks_of(acks: Acks) -> Arg {
    acks_arg(&view::name::acks(acks))
}

/// Several whole sentences as one message.
pub(crate) fn sentences(all: &[Message]) -> Message {
    message!("sentences", all)
}
