import type { Sentence } from '@lockstep/sentences';
import { CheckLog } from '../suite/check-log.ts';
import type { DeclaredTest } from '../suite/declared.ts';
import type { TestOutput } from '../suite/run.ts';
import { ViolationError } from '../suite/verdict.ts';
import { broken } from '../suite/words.ts';
import { say } from '../trace/words.ts';
import type { FatalRejection } from './rejections.ts';
import type { ScriptScheduler } from './script.ts';
import { atTestLine } from './test-errors.ts';
import type { World } from './world.ts';

/** How far we follow the work that a script has left behind. */
const AFTERMATH = { us: 10_000_000, events: 100_000 };

/** Adds a test's printed lines to the trace. They belong to no node, and have the same limit as a node's. */
export function outputOfTest(world: World): TestOutput {
  let lines = 0;
  const write = (line: string | Sentence): void => {
    const { logLines } = world.limits;
    if (world.ending !== undefined || ++lines > logLines) return;
    world.trace('log', undefined, lines === logLines ? say('further lines', { line }) : line);
  };
  return {
    log: {
      debug: (line) => write(`debug: ${line}`),
      info: (line) => write(line),
      warn: (line) => write(say('warning', { line })),
    },
    clock: { now: () => world.nowUs / 1000 },
  };
}

/** Keeps a student's own test from passing without having looked. */
export class OwnTest {
  readonly checks = new CheckLog();
  #end:
    | { scheduler: ScriptScheduler; atUs: number; events: number; sequence: number; calls: number }
    | undefined;

  /** Called when the script returns. Throws if a pass would mean nothing. */
  finish(world: World, scheduler: ScriptScheduler, { hasChecks = false }: DeclaredTest): void {
    const { calls, unmatched, failure } = this.checks;
    const [bare] = unmatched;
    if (failure !== undefined) throw failure;
    if (bare !== undefined) return scheduler.failed(new ViolationError(broken('check/no matcher', {})), bare);
    const { begunIn } = scheduler;
    if (begunIn === world.sequence) throw new ViolationError(broken('check/not awaited', {}));
    if (calls.length === 0 && hasChecks) throw new ViolationError(broken('not reached/no check', {}));
    if (calls.length === 0 && begunIn === undefined && world.messageWaits === undefined)
      throw new ViolationError(broken('not reached/nothing', {}));
    const sequence = world.recorder?.sequence ?? 0;
    this.#end = { scheduler, atUs: world.nowUs, events: world.sequence, sequence, calls: calls.length };
  }

  /** True while work that the script didn't await may still come to a check. */
  isBusy({ nowUs, sequence }: World): boolean {
    if (this.#end === undefined) return false;
    const { scheduler, atUs, events } = this.#end;
    const untilUs = Math.min(scheduler.busyUntilUs, atUs + AFTERMATH.us);
    const isPending = untilUs > nowUs || (untilUs === nowUs && sequence > events);
    return isPending && sequence < events + AFTERMATH.events;
  }

  /** Reports a check that ran only after the test had ended. A loop that checks in the background is fine. */
  lateCheck(world: World): FatalRejection | undefined {
    const { calls } = this.checks;
    if (this.#end === undefined || calls.length === this.#end.calls) return undefined;
    const { atUs, sequence, calls: inTime } = this.#end;
    const lines = calls.map((call) => world.testFrames?.(call).stack.split('\n')[0]);
    const seen = new Set(lines.slice(0, inTime));
    const late = calls.find((_, i) => !seen.has(lines[i]));
    return late && { failure: atTestLine(world, broken('check/late', {}), late), atUs, sequence, cause: 0 };
  }
}
