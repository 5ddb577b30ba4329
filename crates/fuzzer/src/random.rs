//! Random numbers that depend only on the seed and on the number of earlier draws.

use simulation::chooser::draw;

#[derive(Clone, Debug)]
pub struct Random {
    seed: u64,
    draws: u64,
}

impl Random {
    pub fn new(seed: u64) -> Self {
        Random { seed, draws: 0 }
    }

    pub fn seed(&self) -> u64 {
        self.seed
    }

    /// A number in `min..=max`.
    pub fn between(&mut self, min: u64, max: u64) -> u64 {
        self.draws += 1;
        // `draw` hashes the seed and a key, so each new count of draws gives a new number.
        draw(self.seed, &("fuzz", self.draws), min, max)
    }

    /// True with a probability of `percent` per cent.
    pub fn chance(&mut self, percent: u64) -> bool {
        self.between(0, 99) < percent
    }

    /// A random element of a non-empty list.
    pub fn pick<T: Copy>(&mut self, from: &[T]) -> T {
        from[self.between(0, from.len() as u64 - 1) as usize]
    }

    pub fn pick_if_any<T: Copy>(&mut self, from: &[T]) -> Option<T> {
        if from.is_empty() { None } else { Some(self.pick(from)) }
    }

    /// A random index, in proportion to its weight. At least one weight must be positive.
    pub fn weighted_index(&mut self, weights: &[u64]) -> usize {
        let mut rest = self.between(1, weights.iter().sum());
        for (index, weight) in weights.iter().enumerate() {
            if rest <= *weight {
                return index;
            }
            rest -= weight;
        }
        unreachable!("the draw is at most the sum")
    }
}
