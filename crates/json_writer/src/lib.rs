//! Writes plain data as JSON, as `serde_json::to_string` does.
//!
//! Unlike `serde_json`, this writer has no errors and no state besides its text. So a derived `Serialize` compiles to a
//! plain sequence of calls, without a check after each field, which makes the engine smaller and a board quicker.
//! It panics only on a map key that is not a string, and if a `Serialize` implementation reports an error.

use std::fmt::{self, Display};

use serde::ser::{self, Serialize};

pub fn to_string(value: &impl Serialize) -> String {
    let mut writer = Writer(String::new());
    let Ok(()) = value.serialize(&mut writer);
    writer.remove_comma();
    writer.0
}

/// The text so far. Every value is followed by a comma, and the last one is removed when its array or object ends.
struct Writer(String);

impl Writer {
    fn remove_comma(&mut self) {
        if self.0.as_bytes().last() == Some(&b',') {
            self.0.truncate(self.0.len() - 1);
        }
    }

    /// Writes text that needs no escapes.
    fn write(&mut self, text: &str) -> Written {
        // Most writes are punctuation. In WebAssembly, a copy is a call into the browser, however short it is.
        if text.len() <= 2 {
            for character in text.chars() {
                self.0.push(character);
            }
        } else {
            self.0.push_str(text);
        }
        Ok(())
    }

    fn open(&mut self, bracket: &str) -> Result<&mut Self, Never> {
        self.write(bracket).map(|()| self)
    }

    fn close(&mut self, text: &str) -> Written {
        self.remove_comma();
        self.write(text)
    }

    /// Writes the name of a field, which is an identifier and so needs no escapes.
    fn field_name(&mut self, name: &str) -> Written {
        self.write("\"")?;
        self.write(name)?;
        self.write("\":")
    }

    /// Opens the object whose only key is the name of an enum's variant.
    fn open_variant(&mut self, variant: &str) -> Written {
        self.write("{")?;
        ser::SerializeMap::serialize_key(&mut &mut *self, variant)
    }

    fn digits(&mut self, number: u64) {
        if number >= 10 {
            self.digits(number / 10);
        }
        self.0.push(char::from(b'0' + (number % 10) as u8));
    }

    /// Writes the escape of a quote, a backslash or a control character.
    fn escape(&mut self, byte: u8) -> Written {
        match byte {
            b'"' => self.write("\\\""),
            b'\\' => self.write("\\\\"),
            0x08 => self.write("\\b"),
            0x0c => self.write("\\f"),
            b'\n' => self.write("\\n"),
            b'\r' => self.write("\\r"),
            b'\t' => self.write("\\t"),
            _ => self.write(&format!("\\u{:04x}", u64::from(byte))),
        }
    }
}

/// The writer's error type, which has no values.
#[derive(Debug)]
enum Never {}

type Written = Result<(), Never>;

fn unsupported() -> ! {
    panic!("the JSON writer does not support this type")
}

impl Display for Never {
    fn fmt(&self, _: &mut fmt::Formatter<'_>) -> fmt::Result {
        match *self {}
    }
}

impl std::error::Error for Never {}

impl ser::Error for Never {
    fn custom<T: Display>(_: T) -> Self {
        unsupported()
    }
}

impl ser::Serializer for &mut Writer {
    type Ok = ();
    type Error = Never;
    type SerializeSeq = Self;
    type SerializeTuple = Self;
    type SerializeMap = Self;
    type SerializeStruct = Self;
    type SerializeTupleStruct = Self;
    type SerializeTupleVariant = Self;
    type SerializeStructVariant = Self;

    fn serialize_bool(self, value: bool) -> Written {
        self.write(if value { "true," } else { "false," })
    }

    fn serialize_u64(self, value: u64) -> Written {
        self.digits(value);
        self.write(",")
    }

    fn serialize_i64(self, value: i64) -> Written {
        if value < 0 {
            self.write("-")?;
        }
        self.serialize_u64(value.unsigned_abs())
    }

    fn serialize_str(self, text: &str) -> Written {
        self.write("\"")?;
        let mut written = 0;
        for (index, &byte) in text.as_bytes().iter().enumerate() {
            if byte < b' ' || byte == b'"' || byte == b'\\' {
                self.write(&text[written..index])?;
                self.escape(byte)?;
                written = index + 1;
            }
        }
        self.write(if written == 0 { text } else { &text[written..] })?;
        self.write("\",")
    }

    fn serialize_unit(self) -> Written {
        self.write("null,")
    }

    fn serialize_seq(self, _: Option<usize>) -> Result<Self, Never> {
        self.open("[")
    }

    fn serialize_map(self, _: Option<usize>) -> Result<Self, Never> {
        self.open("{")
    }

    fn serialize_u8(self, value: u8) -> Written {
        self.serialize_u64(value.into())
    }

    fn serialize_u16(self, value: u16) -> Written {
        self.serialize_u64(value.into())
    }

    fn serialize_u32(self, value: u32) -> Written {
        self.serialize_u64(value.into())
    }

    fn serialize_i8(self, value: i8) -> Written {
        self.serialize_i64(value.into())
    }

    fn serialize_i16(self, value: i16) -> Written {
        self.serialize_i64(value.into())
    }

    fn serialize_i32(self, value: i32) -> Written {
        self.serialize_i64(value.into())
    }

    fn serialize_char(self, value: char) -> Written {
        self.serialize_str(&value.to_string())
    }

    fn serialize_none(self) -> Written {
        self.serialize_unit()
    }

    fn serialize_some<T: Serialize + ?Sized>(self, value: &T) -> Written {
        value.serialize(self)
    }

    fn serialize_unit_struct(self, _: &str) -> Written {
        self.serialize_unit()
    }

    fn serialize_unit_variant(self, _: &str, _: u32, variant: &str) -> Written {
        self.serialize_str(variant)
    }

    fn serialize_newtype_struct<T: Serialize + ?Sized>(self, _: &str, value: &T) -> Written {
        value.serialize(self)
    }

    fn serialize_tuple(self, _: usize) -> Result<Self, Never> {
        self.open("[")
    }

    fn serialize_struct(self, _: &str, _: usize) -> Result<Self, Never> {
        self.open("{")
    }

    fn serialize_f32(self, value: f32) -> Written {
        if value.is_finite() { self.write(&format!("{value:?},")) } else { self.serialize_unit() }
    }

    #[expect(clippy::float_arithmetic, reason = "the result is checked against the value")]
    fn serialize_f64(self, value: f64) -> Written {
        // Times in milliseconds have at most three decimals, and integers are written several times faster than floats.
        let thousandths = (value * 1000.0 + 0.5) as u32;
        if value > 0.0 && f64::from(thousandths) / 1000.0 == value {
            self.digits((thousandths / 1000).into());
            self.write(".")?;
            let mut rest = thousandths % 1000;
            loop {
                self.digits((rest / 100).into());
                rest = rest % 100 * 10;
                if rest == 0 {
                    return self.write(",");
                }
            }
        }
        if value.is_finite() { self.write(&format!("{value:?},")) } else { self.serialize_unit() }
    }

    fn serialize_bytes(self, bytes: &[u8]) -> Written {
        self.collect_seq(bytes)
    }

    fn serialize_newtype_variant<T: Serialize + ?Sized>(self, _: &str, _: u32, variant: &str, value: &T) -> Written {
        self.open_variant(variant)?;
        value.serialize(&mut *self)?;
        self.close("},")
    }

    fn serialize_tuple_struct(self, _: &str, _: usize) -> Result<Self, Never> {
        self.open("[")
    }

    fn serialize_tuple_variant(self, _: &str, _: u32, variant: &str, _: usize) -> Result<Self, Never> {
        self.open_variant(variant)?;
        self.open("[")
    }

    fn serialize_struct_variant(self, _: &str, _: u32, variant: &str, _: usize) -> Result<Self, Never> {
        self.open_variant(variant)?;
        self.open("{")
    }
}

impl ser::SerializeSeq for &mut Writer {
    type Ok = ();
    type Error = Never;

    fn serialize_element<T: Serialize + ?Sized>(&mut self, value: &T) -> Written {
        value.serialize(&mut **self)
    }

    fn end(self) -> Written {
        self.close("],")
    }
}

impl ser::SerializeTuple for &mut Writer {
    type Ok = ();
    type Error = Never;

    fn serialize_element<T: Serialize + ?Sized>(&mut self, value: &T) -> Written {
        value.serialize(&mut **self)
    }

    fn end(self) -> Written {
        self.close("],")
    }
}

impl ser::SerializeMap for &mut Writer {
    type Ok = ();
    type Error = Never;

    fn serialize_key<T: Serialize + ?Sized>(&mut self, key: &T) -> Written {
        key.serialize(&mut **self)?;
        if !self.0.ends_with("\",") {
            unsupported();
        }
        self.close(":")
    }

    fn serialize_value<T: Serialize + ?Sized>(&mut self, value: &T) -> Written {
        value.serialize(&mut **self)
    }

    fn end(self) -> Written {
        self.close("},")
    }
}

impl ser::SerializeStruct for &mut Writer {
    type Ok = ();
    type Error = Never;

    fn serialize_field<T: Serialize + ?Sized>(&mut self, name: &'static str, value: &T) -> Written {
        self.field_name(name)?;
        value.serialize(&mut **self)
    }

    fn end(self) -> Written {
        self.close("},")
    }
}

impl ser::SerializeTupleStruct for &mut Writer {
    type Ok = ();
    type Error = Never;

    fn serialize_field<T: Serialize + ?Sized>(&mut self, value: &T) -> Written {
        value.serialize(&mut **self)
    }

    fn end(self) -> Written {
        self.close("],")
    }
}

impl ser::SerializeTupleVariant for &mut Writer {
    type Ok = ();
    type Error = Never;

    fn serialize_field<T: Serialize + ?Sized>(&mut self, value: &T) -> Written {
        value.serialize(&mut **self)
    }

    fn end(self) -> Written {
        self.close("]},")
    }
}

impl ser::SerializeStructVariant for &mut Writer {
    type Ok = ();
    type Error = Never;

    fn serialize_field<T: Serialize + ?Sized>(&mut self, name: &'static str, value: &T) -> Written {
        self.field_name(name)?;
        value.serialize(&mut **self)
    }

    fn end(self) -> Written {
        self.close("}},")
    }
}
