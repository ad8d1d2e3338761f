/* The simulator's side of a quiet period; see suite/quiet.ts. */
import type { NodeId } from '@lockstep/api';
import { promptDisk } from '../faults/disk.ts';
import { rejectInOwnTest } from '../suite/check-log.ts';
import { noteHeadroom } from '../suite/headroom.ts';
import type { QuietPeriod, QuietStall, PendingWork } from '../suite/quiet.ts';
import type { ScriptWorld } from '../suite/types.ts';
import type { Violation } from '../suite/verdict.ts';
import { broken, say, textOf } from '../suite/words.ts';
import type { Cuts } from './cuts.ts';
import type { ScriptScheduler } from './script.ts';
import type { World } from './world.ts';

/** Each poll is an event. Most systems need only a few, and a failing one shouldn't get thousands. */
const POLL_MS = { first: 5, last: 100 };

/** Ends whatever a script has done to a machine, apart from a crash. */
export function repairMachine(
  world: World,
  script: ScriptWorld,
  scheduler: ScriptScheduler,
  id: NodeId,
  disk = promptDisk(),
): void {
  // A quiet period starts here, and sleeps only some microtasks later. By then, a test without `await` has ended.
  scheduler.begin(world.nowUs);
  const node = world.node(id);
  if (node.isPaused) script.resume(id);
  if (node.slowness !== 1) script.slow(id, 1);
  if (node.clock.rate !== 1) script.bendClock(id, { rate: 1 });
  if (node.incarnation?.willCrash === true) script.crashAfterEffects(id, Infinity);
  if (String(node.disk.model.name) !== String(disk.name)) script.useDisk(id, disk);
}

/** See `ScriptWorld.expectQuiet`. */
export function expectQuiet(script: ScriptWorld, cuts: Cuts): () => void {
  const { actions } = cuts;
  const reject = async (): Promise<void> =>
    rejectInOwnTest('the test caused a fault or sent a request during quiet(). Is an `await` missing?');
  // If the script doesn't await the period, a thrown error would be lost. An error in a new thread ends the run.
  return () => {
    if (cuts.actions > actions) void script.spawn(reject);
  };
}

/** Waits until nothing is undone, or else fails the run. */
export async function keepQuiet(
  world: World,
  script: ScriptWorld,
  cuts: Cuts,
  period: QuietPeriod,
): Promise<void> {
  const { without, withinMs, undone } = period;
  const [sinceMs, actions] = [script.now, cuts.actions];
  const checkQuiet = expectQuiet(script, cuts);
  script.note(without.length === 0 ? say('quiet', {}) : say('quiet/without', { without }));
  for (let pollMs = POLL_MS.first; ; pollMs = Math.min(2 * pollMs, POLL_MS.last)) {
    await script.sleep(pollMs);
    if (cuts.actions > actions && period.isInterruptible === true) return;
    checkQuiet();
    const left = undone();
    if (left === undefined) break;
    if (script.now - sinceMs >= withinMs) script.fail(leftUndone(left, period, sinceMs));
  }
  noteHeadroom('ms of a quiet period', script.now - sinceMs, withinMs);
  // Another thread of the script may have done the work. That is the suite's fault, so it must not cost a student.
  if (cuts.actions === actions) world.quietPeriods++;
}

function leftUndone(
  { what, actors, lead }: PendingWork,
  { without, withinMs }: QuietPeriod,
  sinceMs: number,
): Violation {
  const stall: QuietStall = { waiting: actors, ...lead, kind: 'stall', sinceMs, actors, without };
  const values = {
    what: textOf(what),
    seconds: withinMs / 1000,
    duty: actors.length === 0 ? '' : say(actors.length === 1 ? 'duty/one' : 'duty/some', { actors }),
    absent: without.length === 0 ? '' : say('still away', { without }),
  };
  return broken('recovery/undone', values, { kind: 'liveness', lead: stall });
}
