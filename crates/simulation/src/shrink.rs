//! Frees the spare capacity of values that are kept for the rest of a run.

use std::sync::Arc;

/// Replaces a value by its clone, whose collections have no spare capacity, and returns it. A value with another owner
/// is left alone, and gives `None`.
pub(crate) fn shrink_unshared<T: Clone>(value: &mut Arc<T>) -> Option<&mut T> {
    let value = Arc::get_mut(value)?;
    *value = value.clone();
    Some(value)
}
