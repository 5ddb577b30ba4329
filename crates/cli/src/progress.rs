//! Progress bars on standard error. They are drawn only on a terminal, and removed when they are dropped.

use std::sync::LazyLock;
use std::time::Duration;

use indicatif::{MultiProgress, ProgressBar, ProgressFinish, ProgressStyle};

static BARS: LazyLock<MultiProgress> = LazyLock::new(MultiProgress::new);

/// A bar that counts up to `total` of `unit`, such as "seeds".
pub fn bar(total: u64, unit: &str) -> ProgressBar {
    show(ProgressBar::new(total), &format!("[{{bar:24}}] {{pos}}/{{len}} {unit}, {{elapsed}} {{wide_msg}}"))
}

/// A spinner, for work whose length is not known. Only `highwater lab`, which runs a real Kafka cluster, has such work,
/// and that command is compiled only with the Cargo feature `lab`.
#[cfg(feature = "lab")]
pub fn spinner(message: &str) -> ProgressBar {
    show(ProgressBar::no_length(), &format!("{{spinner}} {message}, {{elapsed}}"))
}

/// Takes the bars off the screen while `print` writes.
pub fn suspend<T>(print: impl FnOnce() -> T) -> T {
    BARS.suspend(print)
}

fn show(bar: ProgressBar, template: &str) -> ProgressBar {
    let style = ProgressStyle::with_template(template).expect("the template is valid");
    let style = style.progress_chars("=> ").tick_chars("-\\|/ ");
    let bar = BARS.add(bar.with_style(style).with_finish(ProgressFinish::AndClear));
    if !bar.is_hidden() {
        // The steady tick draws on a thread of its own, which may not have run before short work is over.
        bar.tick();
        bar.enable_steady_tick(Duration::from_millis(200));
    }
    bar
}
