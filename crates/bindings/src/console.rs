//! Exports the shell of the page's console, in which the user types Kafka's commands. A shell outlives runs, so each
//! call is given the session (the current run) and the position on screen (a number of steps).

use view::session::console::{self, Cursor};
use wasm_bindgen::JsValue;
use wasm_bindgen::prelude::wasm_bindgen;

use crate::{Session, strings_to_js, to_js, to_u64};

#[wasm_bindgen]
#[derive(Debug, Default)]
pub struct Shell(console::Shell);

#[wasm_bindgen(js_name = startShell)]
#[must_use]
pub fn start_shell() -> Shell {
    Shell::default()
}

fn cursor(position: f64, wait_until: Option<f64>) -> Cursor {
    Cursor { position: to_u64(position), wait_until: wait_until.map(to_u64) }
}

#[wasm_bindgen]
impl Shell {
    /// Runs what the user typed. `wait_until`, here and below, is the time on screen, if the first action has to wait
    /// for it. `playing` is false while playback is paused.
    #[wasm_bindgen(unchecked_return_type = "view.ConsoleReply")]
    pub fn enter(
        &mut self,
        session: &mut Session,
        position: f64,
        wait_until: Option<f64>,
        text: &str,
        playing: bool,
    ) -> JsValue {
        to_js(&session.view.console(cursor(position, wait_until), &mut |host| self.0.enter(host, text, playing)))
    }

    /// Continues with the input that an earlier reply returned as its `rest`.
    #[wasm_bindgen(unchecked_return_type = "view.ConsoleReply")]
    pub fn resume(&mut self, session: &mut Session, position: f64, wait_until: Option<f64>, rest: &str) -> JsValue {
        to_js(&session.view.console(cursor(position, wait_until), &mut |host| self.0.resume(host, rest)))
    }

    /// Stops the command with the id `job`. Without an id it acts as Ctrl+C.
    #[wasm_bindgen(unchecked_return_type = "view.ConsoleReply")]
    pub fn stop(&mut self, session: &mut Session, position: f64, wait_until: Option<f64>, job: Option<u32>) -> JsValue {
        to_js(&session.view.console(cursor(position, wait_until), &mut |host| self.0.stop(host, job)))
    }

    #[wasm_bindgen(unchecked_return_type = "view.ConsoleJob[]")]
    pub fn jobs(&self, session: &mut Session, position: f64) -> JsValue {
        to_js(&session.view.console_jobs(&self.0, to_u64(position)))
    }

    /// Completions for the text before the caret.
    #[wasm_bindgen(unchecked_return_type = "view.Completion")]
    pub fn complete(&self, session: &mut Session, position: f64, before_caret: Option<String>) -> JsValue {
        to_js(&session.view.complete(&self.0, to_u64(position), before_caret.as_deref()))
    }

    /// Whether the input is unfinished and continues on another line.
    #[wasm_bindgen(js_name = isIncomplete)]
    #[must_use]
    pub fn is_incomplete(&self, text: &str) -> bool {
        console::needs_more(text)
    }

    /// Splits a tool's output into pieces, each with its meaning if it has one.
    #[wasm_bindgen(unchecked_return_type = "explain.OutputSpan[]")]
    #[must_use]
    pub fn annotate(&self, output: &str) -> JsValue {
        to_js(&explain::console::spans(output))
    }

    /// The shell's files, as pairs of name and content.
    #[wasm_bindgen(unchecked_return_type = "[name: string, text: string][]")]
    #[must_use]
    pub fn files(&self) -> JsValue {
        strings_to_js(&Vec::from_iter(self.0.files()))
    }

    #[wasm_bindgen(js_name = writeFile)]
    pub fn write_file(&mut self, name: &str, text: &str) {
        self.0.write_file(name, text);
    }
}
