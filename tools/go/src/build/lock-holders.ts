/* Go doesn't record who holds a lock. Edits of package sync see every use, also through an interface or a `Cond`. */
import { glue } from '../source/workspace.ts';
import { first, type Patch } from './overlay.ts';

const report = (event: string, lock: string): string =>
  `hooks.LockstepLock(hooks.Lockstep${event}, pointers.Pointer(${lock}))`;

const IMPORT: Patch = [/^package sync$/m, first('; import (hooks "runtime"; pointers "unsafe")')];

/** Reports one event before a statement, and another after it. */
const between =
  (begins: string, ends: string, lock: string): Patch[1] =>
  (statement) =>
    `${report(begins, lock)}; ${statement}; ${report(ends, lock)}`;

/** The edits that report to src/run/locks.ts. The writers of an `RWMutex` take the `Mutex` in its field `w`. */
export const LOCK_HOLDERS: Readonly<Record<string, readonly Patch[]>> = {
  'runtime/lockstep_locks.go': [[/^$/, () => glue('locks-runtime.go')]],
  'runtime/runtime2.go': [[/^type g struct \{$[^]*?(?=^\})/m, first('lockstepHolder lockstepHolder')]],
  'sync/mutex.go': [
    IMPORT,
    [/(?<=^\t)m\.mu\.Lock\(\)$/m, between('AwaitsWriter', 'Locked', 'm')],
    [
      /return (m\.mu\.TryLock\(\))$/m,
      (_, call) => `if !${call} { return false }; ${report('Locked', 'm')}; return true`,
    ],
    [/^func \(m \*Mutex\) Unlock\(\) \{$/m, first(report('Unlocks', 'm'))],
  ],
  'sync/rwmutex.go': [
    IMPORT,
    [/runtime_SemacquireRWMutex\(.*\)$/m, between('AwaitsReaders', 'Proceeds', '&rw.w')],
    [
      /(runtime_SemacquireRWMutexR\(.*\))(\n\t\})/,
      (_, wait, end) => `${report('AwaitsWriter', '&rw.w')}; ${wait}${end}; ${report('RLocked', '&rw.w')}`,
    ],
    [/if rw\.readerCount\.CompareAndSwap\(c, c\+1\) \{$/m, first(report('RLocked', '&rw.w'))],
    [/^func \(rw \*RWMutex\) RUnlock\(\) \{$/m, first(report('RUnlocks', '&rw.w'))],
  ],
};
