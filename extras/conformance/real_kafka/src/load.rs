//! Keeps every core busy, to show that the recorded result of a story on a real Kafka does not depend on the speed of
//! the machine.

use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};

/// One spinning thread per core. Dropping it stops them.
#[derive(Debug)]
pub struct Load {
    running: Arc<AtomicBool>,
}

impl Load {
    pub fn on_every_core() -> Load {
        let running = Arc::new(AtomicBool::new(true));
        for _ in 0..std::thread::available_parallelism().map_or(1, usize::from) {
            let running = running.clone();
            std::thread::spawn(move || {
                while running.load(Ordering::Relaxed) {
                    std::hint::spin_loop();
                }
            });
        }
        Load { running }
    }
}

impl Drop for Load {
    fn drop(&mut self) {
        self.running.store(false, Ordering::Relaxed);
    }
}
