/*
 * Go's race detector doesn't exist for WebAssembly, but its runtime has all the calls that the detector needs. So this
 * build turns them on, and passes them to the host. The program is separate from the one that earns points.
 */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { runPass } from '../build/instrument.ts';
import { before, first, overlaid, type Patch } from '../build/overlay.ts';
import type { Toolchain } from '../build/toolchain.ts';
import { glue, MIN_LANGUAGE_VERSION } from '../source/workspace.ts';

type Workspace = ReadonlyMap<string, string>;

/** The rest of the runtime would expect the address space of Go's own detector. */
const ENABLE: Patch = [/^[^]*\braceenabled\b/, (text = '') => text.replace(/\braceenabled\b/g, 'true')];

const IMPORT: Patch = [/^package \w+$/m, first('; import hooks "runtime"')];
const guards = (lock: string): string => `hooks.LockstepEnter(${lock}); defer hooks.LockstepLeave()`;

/**
 * The places where the standard library orders a solution's code by other means than channels, `go` and timers: it
 * calls that code under a lock, or hands a value from one goroutine to another.
 */
const LIBRARY: Readonly<Record<string, readonly Patch[]>> = {
  'context/context.go': [
    IMPORT,
    [/^func \(c \*cancelCtx\) cancel\(.*\{$/m, first('hooks.LockstepRelease(c)')],
    [/^func \(c \*cancelCtx\) (?:Done|Err)\(.*\{$/gm, first('defer hooks.LockstepAcquire(c)')],
    [/\bcc\.mu\.Lock\(\)/, before('hooks.LockstepAcquire(cc)')],
    [/\ba\.cancelCtx\.propagateCancel\(/, before('hooks.LockstepRelease(a)')],
    [/\bgo a\.f\(\)/, before('hooks.LockstepAcquire(a)')],
  ],
  'log/log.go': [
    IMPORT,
    [/defer l\.outMu\.Unlock\(\)/g, first(`; ${guards('l')}`)],
    [/^func \(l \*Logger\) SetOutput\(.*\{$/m, first('hooks.LockstepRelease(l)')],
    [/^func \(l \*Logger\) Writer\(.*\{$/m, first('defer hooks.LockstepAcquire(l)')],
  ],
  'log/slog/handler.go': [IMPORT, [/defer h\.mu\.Unlock\(\)/, first(`; ${guards('h.mu')}`)]],
  'log/slog/logger.go': [
    IMPORT,
    [/^func SetDefault\(.*\{/m, first('hooks.LockstepRelease(&defaultLogger)')],
    [/^func Default\(.*?\{/m, first('defer hooks.LockstepAcquire(&defaultLogger)')],
  ],
  'expvar/expvar.go': [
    IMPORT,
    [/^func (?:Publish|\(v \*Map\) Set)\(.*\{$/gm, first('hooks.LockstepRelease(&vars)')],
    [/^func \(v \*Map\) (?:Get|Do)\(.*\{$/gm, first('hooks.LockstepAcquire(&vars)')],
  ],
};

/** Go's encoders and decoders have a lock. Ours need none, and so only this build pays for it. */
const GOB: readonly Patch[] = [
  IMPORT,
  [/^func \(encoder \*Encoder\) Encode\(.*\{$/m, first(guards('encoder'))],
  [/^func DecodeWith\(decoder .*\{$/m, first(guards('decoder'))],
];

/** Returns a workspace whose program reports its accesses and its synchronization. */
export async function withRaceHooks(workspace: Workspace, go: Toolchain): Promise<Workspace> {
  const known = [...workspace].filter(([path]) => /^(?:solution|raftapi|kvsrv1)\/.*\.go$/.test(path));
  const manifest = (workspace.get('solution/go.mod') ?? '').replace(
    /(?<=^go 1\.)\d+/m,
    (minor) => `${Math.max(Number(minor), MIN_LANGUAGE_VERSION)}`,
  );
  const gob = GOB.reduce((text, patch) => text.replace(...patch), workspace.get('gob/gob.go') ?? '');
  const hooked = new Map([
    ...workspace,
    ...(await runPass('race/pass', new Map(known), workspace, go)),
    ['solution/go.mod', manifest],
    ['gob/gob.go', gob],
  ]);
  return overlaid(hooked, go, patchesFor(go), 'check for data races');
}

function patchesFor(go: Toolchain): Record<string, readonly Patch[]> {
  const own = glue('race-runtime.go');
  const stubs = readFileSync(join(go.root, 'src/runtime/race0.go'), 'utf8')
    .split('\n')
    .filter((line) => line.startsWith('func ') && !own.includes(line.slice(0, line.indexOf('(') + 1)))
    .map((line) => line.replace(/throw\("race"\);?/, ''));
  return {
    'runtime/race0.go': [[/^[^]*$/, () => [own, 'const raceenabled = false', ...stubs].join('\n')]],
    'runtime/chan.go': [ENABLE],
    'runtime/select.go': [ENABLE],
    'runtime/time.go': [ENABLE],
    'runtime/proc.go': [
      ENABLE,
      [/^func execute\(gp \*g.*\{$/m, first('lockstepHostEvent(lockstepRuns, gp.racectx, 0)')],
    ],
    // iter.Pull switches goroutines without the scheduler.
    'runtime/coro.go': [
      [/^func coroswitch_m\(gp \*g\) \{$/m, first('racereleaseg(gp, unsafe.Pointer(gp.coroarg))')],
      [/gogo\(&gnext\.sched\)/, before('lockstepSwitch(gnext, unsafe.Pointer(c))')],
    ],
    ...LIBRARY,
  };
}
