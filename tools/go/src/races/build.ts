/*
 * Go's race detector doesn't exist for WebAssembly, but its runtime has all the calls that the detector needs. So this
 * build turns them on, and passes them to the host. The program is separate from the one that earns points.
 */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { runPass } from '../build/instrument.ts';
import { overlaid, type Patch } from '../build/overlay.ts';
import type { Toolchain } from '../build/toolchain.ts';
import { glue } from '../source/workspace.ts';

type Workspace = ReadonlyMap<string, string>;

/** The hooks are generic functions. Up to this version, the rest of the language means the same. */
const LEAST_LANGUAGE = 21;

/** The rest of the runtime would expect the address space of Go's own detector. */
const ENABLE: Patch = [/^[^]*\braceenabled\b/, (text = '') => text.replace(/\braceenabled\b/g, 'true')];

/** Returns a workspace whose program reports its accesses and its synchronization. */
export async function withRaceHooks(workspace: Workspace, go: Toolchain): Promise<Workspace> {
  const known = [...workspace].filter(([path]) => /^(?:solution|raftapi|kvsrv1)\/.*\.go$/.test(path));
  const manifest = (workspace.get('solution/go.mod') ?? '').replace(
    /(?<=^go 1\.)\d+/m,
    (minor) => `${Math.max(Number(minor), LEAST_LANGUAGE)}`,
  );
  const hooked = new Map([
    ...workspace,
    ...(await runPass('race/pass', new Map(known), workspace, go)),
    ['solution/go.mod', manifest],
  ]);
  return overlaid(hooked, go, patchesFor(go), 'check for data races');
}

function patchesFor(go: Toolchain): Record<string, readonly Patch[]> {
  const own = glue('race-runtime.go');
  const stubs = readFileSync(join(go.root, 'src/runtime/race0.go'), 'utf8')
    .split('\n')
    .filter((line) => line.startsWith('func ') && !own.includes(line.slice(0, line.indexOf('(') + 1)))
    .map((line) => line.replace(/throw\("race"\);?/, ''));
  const first =
    (statement: string) =>
    (start = '') =>
      `${start} ${statement};`;
  return {
    'runtime/race0.go': [[/^[^]*$/, () => [own, 'const raceenabled = false', ...stubs].join('\n')]],
    'runtime/chan.go': [ENABLE],
    'runtime/select.go': [ENABLE],
    'runtime/time.go': [ENABLE],
    'runtime/proc.go': [
      ENABLE,
      [/^func execute\(gp \*g.*\{$/m, first('lockstepHostEvent(lockstepRuns, gp.racectx, 0)')],
    ],
    'context/context.go': [
      [/^package context$/m, first('; import "runtime"')],
      [/^func \(c \*cancelCtx\) cancel\(.*\{$/m, first('runtime.LockstepRelease(c)')],
      [/^func \(c \*cancelCtx\) Done\(.*\{$/m, first('defer runtime.LockstepAcquire(c)')],
      [/^func \(c \*cancelCtx\) Err\(.*\{$/m, first('defer runtime.LockstepAcquire(c)')],
    ],
  };
}
