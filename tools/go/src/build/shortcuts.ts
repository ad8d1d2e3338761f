/* Edits of Go's runtime that only save time. A program works without any of them. */
import { MissingCompiler } from '@lockstep/test-harness/runner';
import { glue } from '../source/workspace.ts';
import { GOROUTINE_ORDER } from './goroutine-order.ts';
import { AS_ON_LINUX } from './linux.ts';
import { LOCK_HOLDERS } from './lock-holders.ts';
import { MAP_READS } from './map-reads.ts';
import { before, first, overlaid, type Patch } from './overlay.ts';
import type { Toolchain } from './toolchain.ts';

const wakeIf = (condition: string): string =>
  `if ${condition} { return lockstepWake(pollUntil), false, false }`;

/** From 16 MiB on, a memory has only what it needs, because machine.ts and crash.ts draw conclusions from its size. */
const GROW = `if half := currentMemory() / 2; bl+n > blocMax && blocMax < 16<<20 && growMemory(half) >= 0 {
  blocMax += uintptr(half) * physPageSize
}`;

/** Each shortcut needs all of its edits, and no other shortcut. */
const SHORTCUTS: readonly Readonly<Record<string, readonly Patch[]>>[] = [
  // A step ends without the network poller, and the scheduler rarely asks the host for the time.
  {
    'runtime/lockstep.go': [[/^$/, () => glue('step-runtime.go')]],
    'runtime/os_wasip1.go': [[/return int64\(time\)$/m, before('lockstepNow = int64(time)')]],
    'runtime/proc.go': [
      [/(?<=now, pollUntil, _ := pp\.timers\.check\()0/, () => 'lockstepTime()'],
      // During a collection, the scheduler first offers the idle time to the collector.
      [/\/\/ Poll network\.$/m, before(wakeIf('lockstepWaiter != 0 && gcBlackenEnabled == 0'))],
      [/gp, otherReady := beforeIdle\(/, before(wakeIf('lockstepWaiter != 0'))],
    ],
  },
  // There is no second thread to wake.
  { 'runtime/proc.go': [[/^func wakep\(\) \{$/m, first('if true { return }')]] },
  // Whenever a memory grows, V8 counts all of it as new, and soon starts a full collection. So it grows in few steps.
  { 'runtime/mem_wasm.go': [[/if bl\+n > blocMax \{/, before(GROW)]] },
];

/** Adds the shortcuts and our other optional edits of Go's library, as far as this Go has their text. */
export function withShortcuts(
  workspace: ReadonlyMap<string, string>,
  go: Toolchain,
): ReadonlyMap<string, string> {
  return [...SHORTCUTS, GOROUTINE_ORDER, LOCK_HOLDERS, ...MAP_READS, ...AS_ON_LINUX].reduce(
    (edited, shortcut) => {
      try {
        return overlaid(edited, go, shortcut, 'take a shortcut');
      } catch (error) {
        if (error instanceof MissingCompiler) return edited;
        throw error;
      }
    },
    workspace,
  );
}
