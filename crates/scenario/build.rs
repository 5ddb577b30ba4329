//! Makes the list in `catalog` from `stories.json`. The stories are embedded without their recorded output.

use std::path::PathBuf;
use std::{env, fs};

use serde_json::Value;

fn main() {
    println!("cargo:rerun-if-changed=stories.json");
    println!("cargo:rerun-if-changed=stories");
    let index = fs::read_to_string("stories.json").expect("there is a list of stories");
    let groups: Vec<Value> = serde_json::from_str(&index).unwrap_or_else(|error| panic!("stories.json: {error}"));
    let mut rows = String::new();
    for group in &groups {
        let lacks_rule = group["lacksRule"] == true;
        for story in group["stories"].as_array().expect("a group has a list of stories") {
            let name = story["name"].as_str().expect("a story has a name");
            let text = script(name);
            rows += &format!("ShippedStory {{ name: {name:?}, text: {text:?}, lacks_rule: {lacks_rule} }},\n");
        }
    }
    let out = PathBuf::from(env::var_os("OUT_DIR").expect("cargo sets it"));
    fs::write(out.join("catalog.rs"), format!("&[\n{rows}]")).expect("the build folder can be written");
}

fn script(name: &str) -> String {
    let path = format!("stories/{name}.story");
    let text = fs::read_to_string(&path).unwrap_or_else(|error| panic!("stories.json lists {path}: {error}"));
    Vec::from_iter(text.lines().take_while(|line| *line != "---")).join("\n")
}
