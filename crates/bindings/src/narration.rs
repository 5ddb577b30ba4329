//! Narration and suggestions at a position.

use explain::narration::{self, Audience};
use wasm_bindgen::JsValue;
use wasm_bindgen::prelude::wasm_bindgen;

use crate::{Session, to_js, to_u64};

#[wasm_bindgen]
impl Session {
    /// The generated caption for a position; `null` where a caption written in the story applies instead.
    #[wasm_bindgen(unchecked_return_type = "explain.Narration | null")]
    pub fn narration(&mut self, position: f64) -> JsValue {
        to_js(&narration::narrate(self.at(position), Audience::Page))
    }

    /// Whether the generated caption at `later` takes the place of the one that began at `earlier`, so that playback
    /// need not wait for that to be read.
    #[wasm_bindgen(js_name = captionsMerge)]
    pub fn captions_merge(&mut self, earlier: f64, later: f64) -> bool {
        narration::captions_merge(&mut self.view, to_u64(earlier), to_u64(later))
    }

    /// For each caption of the story, the first position at which it is no longer known to be true. `shown` has the
    /// positions of the figure's frames.
    #[wasm_bindgen(js_name = captionEnds, unchecked_return_type = "number[]")]
    #[must_use]
    pub fn caption_ends(&self, shown: &[f64]) -> JsValue {
        to_js(&self.view.session().caption_ends(&Vec::from_iter(shown.iter().copied().map(to_u64))))
    }

    /// What the user could try next at a position.
    #[wasm_bindgen(unchecked_return_type = "explain.Suggestion | null")]
    pub fn suggestion(&mut self, position: f64) -> JsValue {
        to_js(&narration::suggest(self.at(position)))
    }

    /// The numbers of the tour's lessons that the user's own acts have shown up to a position.
    #[wasm_bindgen(js_name = shownLessons, unchecked_return_type = "number[]")]
    pub fn shown_lessons(&mut self, position: f64) -> JsValue {
        to_js(&narration::shown_lessons(self.at(position)))
    }

    /// Extends the run a little past a position, and stops early where the tour first offers its next step.
    #[wasm_bindgen(js_name = playTowardsStep, unchecked_return_type = "explain.TourProgress")]
    pub fn play_towards_step(&mut self, position: f64, lesson: u32) -> JsValue {
        to_js(&narration::play_towards_step(self.at(position), lesson))
    }
}
