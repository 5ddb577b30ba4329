//! Installs the allocator of the engine's WebAssembly module. On other targets this crate is empty.
//!
//! The allocator is generic, so it is compiled with the settings of the crate that installs it. In a crate of its own it
//! can be optimised for speed while `bindings` is optimised for size; see the profile `wasm` in `Cargo.toml`.

#[cfg(target_arch = "wasm32")]
#[global_allocator]
static ALLOCATOR: talc::wasm::WasmDynamicTalc = talc::wasm::new_wasm_dynamic_allocator();
