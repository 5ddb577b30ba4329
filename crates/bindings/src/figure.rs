//! The exports behind *Share › Figure*.

use explain::figure;
use view::timeline::Place;
use wasm_bindgen::JsValue;
use wasm_bindgen::prelude::wasm_bindgen;

use crate::{Session, to_js, to_u64};

#[wasm_bindgen]
impl Session {
    /// The places between the positions `from` and `end` that deserve a caption in a figure or a strip. `now` is the
    /// position on screen.
    #[wasm_bindgen(js_name = figureMarks, unchecked_return_type = "explain.FigureMark[]")]
    #[must_use]
    pub fn figure_marks(&self, from: f64, now: f64, end: f64) -> JsValue {
        to_js(&figure::marks(&mut self.view.clone(), to_u64(from), to_u64(now), to_u64(end)))
    }

    /// The story of a figure with some of those marks, flattened: position, time, position, time, … `null` if no story
    /// reaches them.
    #[wasm_bindgen(js_name = figureStory, unchecked_return_type = "explain.FigureStory | null")]
    #[must_use]
    pub fn figure_story(&self, marks: &[f64]) -> JsValue {
        let places = marks.as_chunks().0.iter().map(|&[at, time]| Place { position: to_u64(at), time: time as i64 });
        to_js(&figure::story(&mut self.view.clone(), &Vec::from_iter(places)))
    }
}

/// The story line of a caption.
#[wasm_bindgen(js_name = sayLine)]
#[must_use]
pub fn say_line(id: &str, headline: &str, text: &str) -> String {
    figure::say_line(id, headline, text)
}
