/* Native Go runs the newest ready goroutine next. In WebAssembly, it runs the oldest, which hides bugs. */
import { glue } from '../source/workspace.ts';
import type { Patch } from './overlay.ts';

/** The edits of Go's runtime that restore the native order. */
export const GOROUTINE_ORDER: Readonly<Record<string, readonly Patch[]>> = {
  'runtime/lockstep_order.go': [[/^$/, () => glue('order-runtime.go')]],
  'runtime/proc.go': [[/if !haveSysmon && next \{/, () => 'if next && !lockstepRunsNext(pp) {']],
};

/** The warning for a program without these edits. */
export const OTHER_ORDER =
  'Lockstep can\'t adapt the scheduler of this version of Go. Goroutines run in another order than in "go test", ' +
  'so the tests may miss a bug.';

/** True if a module was built with these edits. It has the names of its functions, for stack traces. */
export function hasNativeOrder(wasm: Buffer): boolean {
  return wasm.includes('runtime.lockstepRunsNext');
}
