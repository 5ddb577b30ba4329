//! `highwater import` and `highwater plan`.

use planner::Planner;

use crate::input::read_text;

/// Several files are read as one paste. No file means standard input.
fn pasted(files: &[&str]) -> Result<String, String> {
    let files = if files.is_empty() { &["-"] } else { files };
    let texts: Result<Vec<_>, _> = files.iter().map(|file| read_text(file)).collect();
    Ok(texts?.join("\n"))
}

pub fn import(files: &[&str]) -> Result<(), String> {
    out!("{}", planner::import(&pasted(files)?)?);
    Ok(())
}

pub fn plan(files: &[&str]) -> Result<(), String> {
    let planner = Planner::new(&pasted(files)?, &Default::default())?;
    outln!("Your cluster: {}.", planner.layout().summary());
    planner.layout().notes.iter().for_each(|note| outln!("  {note}"));
    for question in planner.questions() {
        out!("\n{}", planner.answer(&question)?);
    }
    Ok(())
}
