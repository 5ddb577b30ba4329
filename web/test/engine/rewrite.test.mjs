// @ts-check
// The rewrites that make the WebAssembly modules smaller (tools/rewrite) do not change what a module does.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import binaryen from 'binaryen';
import { fixFramePointers } from '../../../tools/rewrite/frame_pointer.mjs';
import { orderBySimilarity } from '../../../tools/rewrite/function_order.mjs';
import { rewritten } from '../../../tools/rewrite/module.mjs';
import { shareSmallCopies } from '../../../tools/rewrite/small_copies.mjs';

/** @import { Module } from '../../../tools/rewrite/module.mjs' */

/** The exports of a module in the text format, after a rewrite that has to change it. @param {string} text @param {(module: Module) => void} rewrite */
function exportsAfter(text, rewrite) {
  const parsed = binaryen.parseText(text);
  parsed.setFeatures(binaryen.Features.BulkMemory | binaryen.Features.BulkMemoryOpt);
  const original = Buffer.from(parsed.emitBinary());
  const changed = rewritten(original, [rewrite]);
  assert.ok(rewritten(original, []).equals(original), 'without a rewrite the bytes stay');
  assert.ok(!changed.equals(original), 'the rewrite has something to change');
  return new WebAssembly.Instance(new WebAssembly.Module(changed), { host: { hundred: () => 100 } }).exports;
}

/** @param {WebAssembly.Exports} exports @param {string} name @param {number[]} args */
const call = (exports, name, ...args) => /** @type {(...args: number[]) => number} */ (exports[name])(...args);

test('a copy of any length moves the same bytes as memory.copy, also where the two ranges overlap', () => {
  const lengths = Array.from({ length: 140 }, (_, length) => length);
  const copy = (/** @type {number} */ length) =>
    `(func (export "copy${length}") (param i32 i32) (memory.copy (local.get 0) (local.get 1) (i32.const ${length})))`;
  const text = `(module (memory (export "memory") 1) ${[...lengths, -4].map(copy).join(' ')})`;
  const exports = exportsAfter(text, shareSmallCopies);
  const memory = new Uint8Array(/** @type {WebAssembly.Memory} */ (exports.memory).buffer, 0, 500);
  const start = memory.map((_, address) => address % 251);
  const source = 150;
  for (const length of lengths) {
    for (const destination of [0, source - 3, source + 3, 300]) {
      memory.set(start);
      call(exports, `copy${length}`, destination, source);
      const expected = start.slice().copyWithin(destination, source, source + length);
      assert.deepEqual(memory, expected, `${length} bytes to ${destination}`);
    }
  }
  // The bytes of -4 are those of 124 without a sign.
  assert.throws(() => call(exports, 'copy-4', 0, source), WebAssembly.RuntimeError);
});

test('calls, exports, the table and the start function reach the same functions in their new order', () => {
  const sum = '(i32.add (i32.add (call $hundred) (global.get $base)) (local.get 0))';
  const text = `(module
    (import "host" "hundred" (func $hundred (result i32)))
    (type $unary (func (param i32) (result i32)))
    (global $base (mut i32) (i32.const 0))
    (table 3 funcref)
    (elem (i32.const 1) $negate $double)
    (start $start)
    (func $add (export "add") (type $unary) ${sum})
    (func $start (global.set $base (i32.const 20)))
    (func $negate (type $unary) (i32.sub (i32.const 0) (call $add (local.get 0))))
    (func (export "indirect") (type $unary) (call_indirect (type $unary) (i32.const 3) (local.get 0)))
    (func $double (type $unary) (i32.mul ${sum} (i32.const 2))))`;
  const exports = exportsAfter(text, orderBySimilarity);
  assert.deepEqual(
    [call(exports, 'add', 3), call(exports, 'indirect', 1), call(exports, 'indirect', 2)],
    [123, -123, 246],
  );
});

test('parameters and locals keep their values when the frame pointer gets another index', () => {
  const text = `(module
    (global $stack (mut i32) (i32.const 1000))
    (func (export "run") (param $given i32) (result i32) (local $frame i32) (local $small i32) (local $large i64)
      (drop (local.tee $frame (i32.sub (global.get $stack) (i32.const 16))))
      (local.set $small (i32.const 20000))
      (local.set $large (i64.const 300000))
      (i32.add (i32.add (local.get $frame) (local.get $given)) (i32.add (local.get $small) (i32.wrap_i64 (local.get $large))))))`;
  assert.equal(call(exportsAfter(text, fixFramePointers), 'run', 5), 320_989);
});
