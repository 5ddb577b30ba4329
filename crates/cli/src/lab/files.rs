//! Where the lab finds stories and recordings. Paths are relative to the root of the repository.

use std::fs;
use std::path::{Path, PathBuf};

use lab::recording::Recording;
use real_kafka::error::{LabError, LabResult};

use crate::input::read_story;

/// The folder of recordings: what a real Kafka did in each story.
pub const RECORDINGS: &str = "extras/conformance/lab/recordings";
/// Stories with a fault under steady traffic, and their recordings.
pub const STEADY_RUNS: &str = "extras/conformance/lab/steady";
/// Stories written only for the comparison with Kafka.
const LAB_STORIES: &str = "extras/conformance/lab/stories";
/// Stories that the tests run on the engine.
const CASES: &str = "crates/scenario/cases";

/// A story's name, given its name or its path.
pub fn name_of(story: &str) -> String {
    let path = PathBuf::from(story);
    path.file_stem().map_or(story.to_string(), |stem| stem.to_string_lossy().into_owned())
}

/// The text of a story. Looks among the lab's stories, then the test cases, then files and shipped stories.
pub fn story_text(story: &str) -> LabResult<String> {
    let folders = [LAB_STORIES, STEADY_RUNS, CASES];
    let paths = folders.map(|folder| PathBuf::from(folder).join(format!("{story}.story")));
    match paths.iter().find_map(|path| fs::read_to_string(path).ok()) {
        Some(text) => Ok(text),
        None => {
            let names_to_suggest = folders.map(|folder| names_in(folder, "story").unwrap_or_default()).concat();
            read_story(story, &names_to_suggest).map_err(LabError)
        }
    }
}

/// The file of a recording: the one given, or else the one of that name, such as `clean_stop.1` for a steady run.
pub fn find_recording(file: &str) -> LabResult<PathBuf> {
    let by_name = [RECORDINGS, STEADY_RUNS].map(|folder| Path::new(folder).join(format!("{file}.jsonl")));
    if let Some(path) = [PathBuf::from(file)].into_iter().chain(by_name).find(|path| path.is_file()) {
        return Ok(path);
    }
    let mut names = recorded_names().map_err(|error| {
        LabError(format!("there is no file {file}, and recordings are found by name only in a checkout: {error}"))
    })?;
    names.extend(names_in(STEADY_RUNS, "jsonl").unwrap_or_default());
    Err(LabError(crate::suggestions::unknown_name_error("recording", file, &names)))
}

pub fn read_recording(path: &Path) -> LabResult<Recording> {
    let text = fs::read_to_string(path).map_err(|error| LabError(format!("{}: {error}", path.display())))?;
    Recording::parse(&text).map_err(|error| LabError(format!("{}: {error}", path.display())))
}

pub fn save(path: &Path, recording: &Recording) -> LabResult<()> {
    fs::write(path, recording.print()).map_err(|error| LabError(format!("{}: {error}", path.display())))
}

/// The names of the stories that have a recording.
pub fn recorded_names() -> LabResult<Vec<String>> {
    names_in(RECORDINGS, "jsonl").map_err(|error| LabError(format!("{RECORDINGS}: {error}")))
}

/// The sorted names of a folder's files with this extension.
pub fn names_in(folder: &str, extension: &str) -> std::io::Result<Vec<String>> {
    let paths = fs::read_dir(folder)?.filter_map(|entry| Some(entry.ok()?.path()));
    let wanted = paths.filter(|path| path.extension().is_some_and(|found| found == extension));
    let mut names: Vec<String> = wanted.filter_map(|path| Some(path.file_stem()?.to_str()?.to_string())).collect();
    names.sort();
    Ok(names)
}
