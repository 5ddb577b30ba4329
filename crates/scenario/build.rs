//! Copies the shipped stories to `OUT_DIR`, where `catalog` embeds them, and leaves out two parts that the engine does
//! not need: the recorded output after `---`, and the questions (`ask`, `answer`, `reveal`), which only the course
//! uses.

use std::path::PathBuf;
use std::{env, fs};

fn main() {
    let from = PathBuf::from(env::var_os("CARGO_MANIFEST_DIR").expect("cargo sets it")).join("stories");
    let to = PathBuf::from(env::var_os("OUT_DIR").expect("cargo sets it"));
    println!("cargo:rerun-if-changed={}", from.display());
    for entry in fs::read_dir(&from).expect("there are stories") {
        let path = entry.expect("a folder can be listed").path();
        let text = fs::read_to_string(&path).expect("a story is text");
        let script = text.split_once("\n---\n").map_or(text.as_str(), |(script, _)| script);
        let is_question = |line: &str| matches!(line.split_whitespace().next(), Some("ask" | "answer" | "reveal"));
        let script = Vec::from_iter(script.lines().filter(|line| !is_question(line))).join("\n");
        let name = path.file_name().expect("it has a name");
        fs::write(to.join(name), script).expect("the build folder can be written");
    }
}
