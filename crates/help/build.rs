//! Compiles the English help in `messages/en` to a table that is sorted by id, so that the engine needs no Fluent parser.

use std::collections::BTreeMap;
use std::path::{Path, PathBuf};
use std::{env, fs};

use fluent_syntax::ast::{Entry, Expression, InlineExpression, Message, PatternElement};
use fluent_syntax::parser::parse;

const FOLDERS: [&str; 2] = ["../../messages/en/help", "../../messages/en/manual"];

fn main() {
    let mut texts = BTreeMap::new();
    for folder in FOLDERS {
        println!("cargo:rerun-if-changed={folder}");
        for entry in fs::read_dir(folder).expect("the folder exists") {
            let path = entry.expect("a folder can be listed").path();
            if path.extension().is_some_and(|extension| extension == "ftl") {
                read(&path, &mut texts);
            }
        }
    }
    let rows = String::from_iter(texts.iter().map(|(id, text)| format!("Help {{ id: {id:?}, english: {text:?} }},\n")));
    let out = PathBuf::from(env::var_os("OUT_DIR").expect("cargo sets it"));
    fs::write(out.join("table.rs"), format!("&[\n{rows}]")).expect("the build folder can be written");
}

fn read(path: &Path, texts: &mut BTreeMap<String, String>) {
    let source = fs::read_to_string(path).expect("a Fluent file is text").replace('\r', "");
    let resource = parse(source.as_str())
        .unwrap_or_else(|(_, errors)| panic!("{}: Fluent cannot parse it: {errors:?}", path.display()));
    for entry in resource.body {
        let Entry::Message(message) = entry else { continue };
        let id = message.id.name;
        let text = plain_text(&message).unwrap_or_else(|| panic!("{}: {id} must be plain text", path.display()));
        assert!(texts.insert(id.to_string(), text).is_none(), "{}: {id} is defined twice", path.display());
    }
}

/// The message on one line. Its only placeables may be literals, such as `{"{"}`.
fn plain_text(message: &Message<&str>) -> Option<String> {
    let pieces = message.value.as_ref()?.elements.iter().map(|element| match element {
        PatternElement::TextElement { value }
        | PatternElement::Placeable { expression: Expression::Inline(InlineExpression::StringLiteral { value }) } => {
            Some(value.replace('\n', " "))
        }
        PatternElement::Placeable { .. } => None,
    });
    pieces.collect()
}
