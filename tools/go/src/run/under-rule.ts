/*
 * If only safety counts, a script may stall for two reasons: the code is slow under faults that
 * MIT never asked it to handle, or the work isn't done. To tell which, we end the faults and try the basics.
 */
import { labrpc, promptDisk } from '@lockstep/test-harness/faults';
import { ViolationError, type ScriptWorld, type Test, type Violation } from '@lockstep/test-harness/suite';
import type { Capability, Rules } from '../rules.ts';
import {
  advise,
  pendingGetStateOn,
  NOT_IMPLEMENTED,
  withOverriddenMembers,
  recordRemarks,
} from './judging.ts';
import { withStack, type GoRun } from './judging.ts';
import { withKill, type KillOptions } from './kill.ts';
import { broken, say } from './words.ts';

/** What a lab adds to {@link withFailureRule}. */
export interface RuleContext<Driver> extends Pick<KillOptions, 'needsSilence'> {
  readonly rules: Rules;
  readonly current: () => GoRun;
  /** Runs the test's script in this world. */
  play(world: ScriptWorld<Driver>, plan: unknown): Promise<void>;
  /** Fails unless the solution has this ability on a reliable network. */
  checkBasics(world: ScriptWorld<Driver>, needs: Capability): Promise<void>;
  /** The time limit if the test counts, and if the year has one. The default is the lab's own. */
  readonly limitMs?: number | undefined;
}

/** Go solutions poll, and MIT sets no limit on that. These limits only stop a runaway. */
export const BUDGET = { events: 5_000_000, messages: 1_000_000, bytes: 2_000_000_000 };
/** If only safety counts, the script ends when a run gets this far, long before it reaches {@link BUDGET}. */
const RUNAWAY = { events: 500_000, bytes: 500_000_000, messagesPerLook: 2000 };
const POLL_MS = 100;
const DEFAULT_LIMIT_MS = 120_000;
const BASICS_LIMIT_MS = 600_000;

/** Applies a test's rule to the failures of its script. */
export function withFailureRule<Driver, Script extends { readonly world: ScriptWorld<Driver> }>(
  test: Test<Script>,
  context: RuleContext<Driver>,
): Test<Script> {
  const limitMs = test.timeLimitMs ?? DEFAULT_LIMIT_MS;
  async function examine(world: ScriptWorld<Driver>, plan: unknown, run: GoRun): Promise<void> {
    run.isLenient = () => context.rules(test.id, run.year).use === 'safety';
    const limit = (): number =>
      (run.isLenient?.() !== true && run.year.hasTimeLimit ? context.limitMs : undefined) ?? limitMs;
    let hasStalled = false;
    try {
      await stoppable(world, (own) =>
        Promise.race([context.play(withAdvice(own, run), plan), supervise(own, run, limit)]),
      );
    } catch (error) {
      if (!run.isLenient()) throw error;
      advise(world, error);
      hasStalled = true;
    }
    recordRemarks(world, run);
    const rule = context.rules(test.id, run.year);
    if (rule.use === 'skipped') return;
    if (!hasStalled && (rule.needs !== 'snapshot' || run.hasCompacted)) return;
    world.note(say('basics', {}));
    await endFaults(world, run, rule.needs);
    delete run.isLenient;
    await context.checkBasics(world, rule.needs);
  }
  return {
    ...test,
    budget: { ...test.budget, ...BUDGET },
    timeLimitMs: limitMs + BASICS_LIMIT_MS,
    run({ world }, plan) {
      const run = context.current();
      const isCourseTest = (): boolean => context.rules(test.id, run.year).use === 'counts';
      const options = { isCourseTest, needsSilence: context.needsSilence };
      return withKill(world, run, (own) => examine(own, plan, run), options).catch((error: unknown) => {
        throw withDiagnosis(error, world, run);
      });
    },
  };
}

/** Runs a script until it ends or one of its tasks fails. After that, its other tasks never wake up again. */
async function stoppable<Driver>(
  world: ScriptWorld<Driver>,
  script: (world: ScriptWorld<Driver>) => Promise<void>,
): Promise<void> {
  let isStopped = false;
  const gated = <T>(wait: Promise<T>): Promise<T> =>
    // `finally` waits for the promise, which stops the script.
    wait.finally(() => (isStopped ? new Promise(() => undefined) : undefined));
  await new Promise<void>((resolve, reject) => {
    const fail = (error: unknown): void => {
      isStopped = true;
      world.watch(undefined);
      reject(error as Error);
    };
    const own = withOverriddenMembers(world, {
      sleep: (ms) => gated(world.sleep(ms)),
      until: (condition, options) => gated(world.until(condition, options)),
      invoke: (node, name, body) => gated(world.invoke(node, name, body)),
      overlap: (nodes, options) => gated(world.overlap(nodes, options)),
      event: (nodes, awaited) => gated(world.event(nodes, awaited)),
      spawn: (body) => gated(body().catch(fail)),
    });
    script(own).then(resolve, fail);
  });
  isStopped = true;
}

/** A cost that is only advice doesn't end the script, which may still find a safety violation. */
function withAdvice<Driver>(world: ScriptWorld<Driver>, run: GoRun): ScriptWorld<Driver> {
  return withOverriddenMembers(world, {
    bound(name, value, bound) {
      try {
        world.bound(name, value, bound);
      } catch (error) {
        if (run.isLenient?.() !== true) throw error;
        advise(world, error);
      }
    },
  });
}

/** Fails once the run takes too long. If only safety counts, it also fails once the run uses far too much. */
async function supervise(world: ScriptWorld, run: GoRun, limitMs: () => number): Promise<never> {
  let before = 0;
  const excess = (): Violation | undefined => {
    if (world.now >= limitMs())
      return broken('progress/time limit', { seconds: limitMs() / 1000 }, { kind: 'liveness' });
    if (run.isLenient?.() !== true) return undefined;
    const { events, bytes, messages } = world.counters();
    const isStorm = messages - before > RUNAWAY.messagesPerLook;
    before = messages;
    const isOver = isStorm || events > RUNAWAY.events || bytes > RUNAWAY.bytes;
    return isOver ? broken('bounded work/runaway', {}, { kind: 'budget' }) : run.failure;
  };
  return world.fail(await eventually(world, excess, POLL_MS));
}

/** Waits without a deadline. Something else must end the run if the condition never holds. */
export function eventually<T>(
  world: ScriptWorld,
  condition: () => T | undefined | false,
  everyMs: number,
): Promise<T> {
  const violation = (): never => {
    throw new Error('a wait without a limit has ended');
  };
  return world.until(condition, { withinMs: Infinity, everyMs, violation });
}

/** See `Year.losesMoreMessages`. We know the year only once a machine has booted. */
export async function loseMessagesAsInYear(
  world: ScriptWorld,
  run: GoRun,
  longDelays: boolean,
): Promise<void> {
  await eventually(world, () => run.servers.size > 0, 1);
  if (!run.year.losesMoreMessages) world.network.use(labrpc({ longDelays }));
}

async function endFaults(world: ScriptWorld, run: GoRun, needs: Capability): Promise<void> {
  world.network.heal();
  for (const node of world.nodes) {
    world.resume(node);
    world.slow(node, 1);
    world.bendClock(node, { rate: 1 });
    world.useDisk(node, promptDisk());
  }
  if (needs === 'elect' || needs === 'commit') return;
  // A restart would hide a deadlock, so the watchdog gets its time first.
  for (const node of world.servers) {
    const poll = pendingGetStateOn(run, node);
    await eventually(world, () => poll.hasReturned() || !world.isUp(node) || run.failure, POLL_MS);
  }
  // A restart ends any backlog of calls that the faults have caused. Code that saves nothing isn't ready for one.
  const hasSaved = run.servers.values().some(({ saved }) => saved.state !== '');
  for (const node of world.nodes) if (hasSaved && world.isUp(node)) world.crash(node);
  for (const node of world.nodes) world.restart(node);
}

/** Recognizes the skeleton in a timeout, or adds the goroutines that are blocked. */
export function withDiagnosis(error: unknown, world: ScriptWorld, run: GoRun): unknown {
  const violation = ViolationError.violationOf(error);
  if (violation?.kind !== 'liveness' || violation.phrase?.id === 'go/no deadlock/Kill') return error;
  const servers = world.nodes.flatMap((node) => (world.isUp(node) ? (run.servers.get(node) ?? []) : []));
  const stack = servers.flatMap((server) => server.blocked());
  const isSilent = world.servers.every((node) => world.driver(node) && world.counters(node).calls === 0);
  if (isSilent && run.blocked.size === 0 && stack.length === 0)
    return new ViolationError(broken('not implemented/silent', {}, NOT_IMPLEMENTED));
  return stack.length === 0 ? error : new ViolationError(withStack(violation, stack));
}
