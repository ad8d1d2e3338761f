/*
 * Up to 2025, MIT's tester can't stop a server. It cuts the server off and calls `Kill`, and the goroutines run on in
 * the tester's process. Here the machine crashes as usual, and its program then runs on alone, outside the run's time.
 */
import type { NodeId } from '@lockstep/api';
import type { ScriptWorld } from '@lockstep/test-harness/suite';
import { withOverriddenMembers, withStack, type GoRun } from './judging.ts';
import { INPUT } from './protocol.ts';
import type { GoServer } from './server.ts';
import { DEADLOCK_MS } from './watchdog.ts';
import { broken } from './words.ts';

/** By then, a goroutine that was waiting for an election timeout has woken up. */
const QUIET_MS = 1000;
/** A loop may finish its round after `Kill`, but no round takes this long. */
const GRACE_MS = 3000;
/** MIT's tests of `rsm` wait this long for their calls of `Submit`. */
const SUBMIT_MS = 11_000;
/** Timers fire together, so that code that polls costs little. But a loop that counts ticks must get to its RPCs. */
const STEP_MS = { usual: 100, forSilence: 10 };
/** Each sleep lasts at least a step. Long steps would make a `Kill` that waits for many short sleeps look blocked. */
const STEP_IN_KILL_MS = 1;
/** The ids of `GoServer.invoke` begin at 1. */
const KILL_ID = 0;

/** When a test calls `Kill`, and what it demands. */
export interface KillOptions {
  /** The default is true. This is a function, because we know the year only once a machine has booted. */
  readonly isCourseTest?: () => boolean;
  /** The test fails at MIT if a killed server gets through to the others; see `Year.reconnectsKilled`. */
  readonly needsSilence?: boolean | undefined;
}

/** Runs a script, and calls `Kill` on each server that it crashes, and on all others at its end. */
export async function withKill<Driver>(
  world: ScriptWorld<Driver>,
  run: GoRun,
  script: (world: ScriptWorld<Driver>) => Promise<void>,
  { isCourseTest = () => true, needsSilence = false }: KillOptions = {},
): Promise<void> {
  const stillSending = new Map<NodeId, string>();
  const killable = (node: NodeId): GoServer | undefined =>
    run.year.hasKill && isCourseTest() && world.driver(node) ? run.servers.get(node) : undefined;
  await script(
    withOverriddenMembers(world, {
      crash(node) {
        const server = killable(node);
        world.crash(node);
        // Shrinking may leave a crash out.
        if (world.isUp(node)) return;
        const method = kill(world, run, node, server, needsSilence && run.year.reconnectsKilled);
        if (method !== undefined) stillSending.set(node, method);
      },
      restart(restarted) {
        stillSending.delete(restarted);
        for (const [node, method] of stillSending)
          world.fail(broken('shutdown/sends', { node, method, seconds: GRACE_MS / 1000 }));
        world.restart(restarted);
      },
    }),
  );
  for (const node of world.nodes) kill(world, run, node, killable(node), false);
}

/** Fails if the program panics, or if `Kill` blocks. With `awaitsSilence`, returns the RPC that it keeps sending. */
function kill(
  world: ScriptWorld,
  run: GoRun,
  node: NodeId,
  server: GoServer | undefined,
  awaitsSilence: boolean,
): string | undefined {
  if (server?.hasBooted !== true) return undefined;
  const calls = [...server.openCalls];
  // No other call from a test into a server can block.
  const submits = new Set(server.invoked);
  const seen = { hasReturned: false, method: '', sentMs: 0 };
  const stepMs = awaitsSilence || submits.size > 0 ? STEP_MS.forSilence : STEP_MS.usual;
  /** The time since `Kill` was called, and then since it returned. The tester does nothing else in between. */
  let ms = 0;
  const step = server.detach((output) => {
    if (output.kind === 'return' && output.id === KILL_ID) {
      seen.hasReturned = true;
      ms = seen.sentMs = 0;
    }
    if (output.kind === 'return') submits.delete(output.id);
    if (output.kind !== 'call') return;
    calls.push(output.id);
    if (awaitsSilence) Object.assign(seen, { method: output.method, sentMs: ms });
  });
  if (step === undefined) return undefined;
  let crash = step(0, [INPUT.kill(KILL_ID, !run.year.hasRaftApi)]);
  while (crash === undefined && (!seen.hasReturned || submits.size > 0 || ms < seen.sentMs + QUIET_MS)) {
    if (seen.hasReturned && seen.sentMs > GRACE_MS) return seen.method;
    if (seen.hasReturned && submits.size > 0 && ms >= SUBMIT_MS) {
      const values = { node, calls: submits.size, seconds: SUBMIT_MS / 1000 };
      world.fail(withStack(broken('shutdown/Submit', values, { kind: 'budget' }), server.blocked()));
    }
    if (ms >= DEADLOCK_MS) {
      const violation = broken('no deadlock/Kill', { node, seconds: ms / 1000 }, { kind: 'liveness' });
      world.fail(withStack(violation, server.blocked()));
    }
    // Later calls stay open unless `Kill` waits for them. So a loop that only retries a lost call falls silent.
    const lost = ms === 0 || !seen.hasReturned || submits.size > 0 ? calls.splice(0) : [];
    const nextMs = seen.hasReturned ? stepMs : STEP_IN_KILL_MS;
    ms += nextMs;
    crash = step(nextMs, lost.map(INPUT.noReply));
  }
  if (crash === undefined) return undefined;
  const [error, frames, exhausted] = crash;
  // MIT sets no limit on what a killed server wastes.
  if (seen.hasReturned && exhausted !== undefined) return undefined;
  return world.fail(withStack(broken('no crash/Kill', { node, error }, { kind: 'crash' }), frames));
}
