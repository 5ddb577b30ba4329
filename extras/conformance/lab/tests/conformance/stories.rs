//! Checks that the lab's stories play on the engine alone, unless they say that they need the lab.

use std::fs;
use std::path::{Path, PathBuf};

use kafka_tools::TOOLS;
use scenario::story::Story;

const CRATE_DIR: &str = env!("CARGO_MANIFEST_DIR");

/// The name and text of each file with this extension in a folder of the repository, or below it.
fn files(folder: &Path, extension: &str) -> Vec<(PathBuf, String)> {
    let paths = fs::read_dir(folder).expect("a folder").map(|entry| entry.expect("a folder can be read").path());
    let found = paths.flat_map(|path| match path.extension() {
        _ if path.is_dir() => files(&path, extension),
        Some(found) if found == extension => vec![(path.clone(), fs::read_to_string(&path).expect("a text"))],
        _ => Vec::new(),
    });
    found.collect()
}

fn needs_the_lab(text: &str) -> bool {
    text.lines().any(|line| line.starts_with("# Needs the lab: "))
}

fn lab_stories() -> Vec<(PathBuf, String)> {
    files(Path::new(CRATE_DIR), "story")
}

#[test]
fn a_story_plays_on_its_own_or_says_why_not() {
    let mut problems = Vec::new();
    for (path, text) in lab_stories() {
        let problem = match Story::parse(&text, TOOLS).map(|story| scenario::runner::run(&story).map(drop)) {
            Err(_) => format!("{:?}", Story::find_errors(&text, TOOLS)),
            Ok(Err(error)) if !needs_the_lab(&text) => error.to_string(),
            Ok(Ok(())) if needs_the_lab(&text) => "it plays, but says that it needs the lab".into(),
            Ok(_) => continue,
        };
        problems.push(format!("{}: {problem}", path.display()));
    }
    assert!(problems.is_empty(), "{}", problems.join("\n"));
}

#[test]
fn no_page_links_to_a_story_that_needs_the_lab() {
    let root = Path::new(CRATE_DIR).join("../../..");
    let pages = ["docs", "extras/site"].map(|folder| files(&root.join(folder), "md")).concat();
    for (story, _) in lab_stories().iter().filter(|(_, text)| needs_the_lab(text)) {
        let link = format!("lab/stories/{}", story.file_name().unwrap_or_default().to_string_lossy());
        let linking = Vec::from_iter(pages.iter().filter(|(_, text)| text.contains(&link)).map(|(page, _)| page));
        assert!(linking.is_empty(), "{linking:?} link to {link}");
    }
}
