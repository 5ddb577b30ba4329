//! The options of wasm-bindgen's command line that our build and wasm-pack use.
//!
//! The published command line comes with the test runner and its HTTP stack, which take most of the time to compile.

use anyhow::{Context, Result, bail};
use wasm_bindgen_cli_support::Bindgen;

fn main() -> Result<()> {
    let mut bindgen = Bindgen::new();
    bindgen.typescript(true).omit_default_module_path(false);
    let mut out_dir = None;
    let mut args = std::env::args().skip(1);
    while let Some(arg) = args.next() {
        let mut value = || args.next().with_context(|| format!("{arg} needs a value"));
        match arg.as_str() {
            "--version" => {
                println!("wasm-bindgen {}", env!("CARGO_PKG_VERSION"));
                return Ok(());
            }
            "--target" => match value()?.as_str() {
                "web" => _ = bindgen.web(true)?,
                "bundler" => _ = bindgen.bundler(true)?,
                "nodejs" => _ = bindgen.nodejs(true)?,
                "no-modules" => _ = bindgen.no_modules(true)?,
                "deno" => _ = bindgen.deno(true)?,
                other => bail!("--target {other} is not supported"),
            },
            "--typescript" => _ = bindgen.typescript(true),
            "--no-typescript" => _ = bindgen.typescript(false),
            "--debug" => _ = bindgen.debug(true),
            "--out-dir" => out_dir = Some(value()?),
            "--out-name" => _ = bindgen.out_name(&value()?),
            "--experimental-reset-state-function" => _ = bindgen.reset_state_function(true),
            _ if arg.starts_with('-') => bail!("{arg} is not supported; see tools/wasm/src/bin/wasm-bindgen.rs"),
            _ => _ = bindgen.input_path(&arg),
        }
    }
    bindgen.generate(out_dir.context("--out-dir is missing")?)
}
