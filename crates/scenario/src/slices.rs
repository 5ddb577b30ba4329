//! Long computations that their caller runs a slice at a time, so that the page can draw in between.
//!
//! Such a computation is an `async fn`, only because the compiler then writes its state machine. It waits for nothing,
//! and there is no runtime: each call of `Sliced::advance` runs it up to its next `end_slice`.

use std::fmt;
use std::future::poll_fn;
use std::pin::{Pin, pin};
use std::task::{Context, Poll, Waker};

pub enum Sliced<T> {
    Running(Pin<Box<dyn Future<Output = T>>>),
    Done(T),
}

impl<T> Sliced<T> {
    pub fn new(computation: impl Future<Output = T> + 'static) -> Self {
        Sliced::Running(Box::pin(computation))
    }

    /// Runs one more slice, unless the result is known.
    pub fn advance(&mut self) -> Poll<&T> {
        if let Sliced::Running(computation) = self
            && let Poll::Ready(result) = computation.as_mut().poll(&mut Context::from_waker(Waker::noop()))
        {
            *self = Sliced::Done(result);
        }
        if let Sliced::Done(result) = self { Poll::Ready(result) } else { Poll::Pending }
    }
}

impl<T> fmt::Debug for Sliced<T> {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.write_str("Sliced")
    }
}

pub async fn end_slice() {
    let mut has_ended = false;
    poll_fn(|_| if std::mem::replace(&mut has_ended, true) { Poll::Ready(()) } else { Poll::Pending }).await;
}

/// Runs slices until one gives the result.
pub fn until_ready<T>(mut run_slice: impl FnMut() -> Poll<T>) -> T {
    loop {
        if let Poll::Ready(result) = run_slice() {
            return result;
        }
    }
}

/// Runs a whole computation at once.
pub fn complete<T>(computation: impl Future<Output = T>) -> T {
    let mut computation = pin!(computation);
    until_ready(|| computation.as_mut().poll(&mut Context::from_waker(Waker::noop())))
}
