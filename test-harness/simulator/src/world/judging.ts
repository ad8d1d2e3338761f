/*
 * A lab reports what its nodes do as *observations*, such as "n2 applied entry 7". Each *judge* sees all of them, and
 * checks one property. The first violation ends the run.
 *
 * An *advisory* judge can't fail a run. It notices a likely cause, such as a vote for an outdated log. If the run fails
 * later, the report starts from that cause.
 */
import { withPhrase } from '@lockstep/sentences';
import { propertyOf } from '../suite/properties.ts';
import type { Judge, Moment, Observation, ScriptWorld } from '../suite/types.ts';
import { cut, cutPhrase } from '../trace/bounded.ts';
import { boundedViolation, type Explanation, type Verdict, type Violation } from '../suite/verdict.ts';
import { textOf } from '../suite/words.ts';
import { say } from '../trace/words.ts';
import { copyValue } from './copy.ts';
import type { Incarnation } from './incarnation.ts';
import { toVerdict } from './outcome.ts';
import { reworded, rewordedViolation } from './reworded.ts';
import type { Setup } from './setup.ts';
import { watchUnstartedWork, type UnstartedWorkWatch } from './unstarted-work.ts';
import { CODE, type World } from './world.ts';

/** Passes a run's observations to the lab's judges, and reaches the verdict. */
export class JudgePanel {
  /** The observations so far, if the test's own checks may read them. */
  readonly observed: Observation[] | undefined;
  /** The first violation that an advisory judge found. */
  explanation: Explanation | undefined;
  readonly #setup: Setup;
  #judges: readonly Judge[] = [];
  /** An advisory judge that notices work which the student hasn't begun. */
  #unbegun: UnstartedWorkWatch | undefined;
  #isFinished = false;

  constructor(setup: Setup) {
    this.#setup = setup;
    this.observed = 'hasChecks' in setup.test ? [] : undefined;
  }

  start(world: World, scriptWorld: ScriptWorld): void {
    const { options, test } = this.#setup;
    const judges = options.lab.judges(scriptWorld);
    this.#unbegun = watchUnstartedWork(options.lab, test.id, world, scriptWorld);
    this.#judges = [...judges, this.#unbegun];
  }

  /** Returns the verdict of a run that has ended. The judges see nothing after this. */
  finish(world: World, isScriptDone: boolean): Verdict {
    const lastViolation = isScriptDone ? this.#lastViolation(world) : undefined;
    if (lastViolation !== undefined) world.judge(lastViolation);
    this.#isFinished = true;
    const verdict = toVerdict(world, this.#unbegun?.explain() ?? this.explanation);
    if (verdict.status === 'pass' || verdict.notImplemented === true) return verdict;
    const [doubt] = this.#judges.flatMap((judge) => judge.doubt?.(verdict) ?? []);
    if (doubt === undefined) return verdict;
    return { ...verdict, doubt: { message: cut(String(doubt)), phrase: cutPhrase(doubt) } };
  }

  /**
   * Runs the judges' final checks after the script has finished. The watchdog is off, so a slow judge doesn't count
   * as a hang in the code under test.
   */
  #lastViolation(world: World): Violation | undefined {
    if (world.ending?.violation !== undefined) return undefined;
    const moment = momentAt(world, undefined);
    for (const judge of this.#judges) {
      const violation = judge.finish?.(moment);
      if (violation === undefined) continue;
      if (judge.advisory !== true) return violation;
      this.explanation ??= { ...boundedViolation(violation), atMs: moment.atMs };
    }
    return this.#setup.options.plantedViolation;
  }

  /**
   * Shows an observation to all judges.
   *
   * @param incarnation the boot that made the observation, or `undefined` for a device.
   */
  observe(world: World, incarnation: Incarnation | undefined, seen: Observation): void {
    // A node's code may run on to the end of the event in which it crashed. Nobody could have seen that.
    if (incarnation?.alive === false) return;
    // The judges keep what they see, and the node's code could change the original later.
    const copied = copyValue(seen, 'the observation');
    const copy = copied.value as Observation;
    world.hash.add(incarnation?.node.index ?? -1, CODE.observe, copied.hash);
    world.actionLog?.add('output', incarnation?.node.index ?? -1, copied.hash);
    if (this.#isFinished) return;
    this.observed?.push(copy);
    if (incarnation !== undefined) world.novelty?.observed(incarnation.node.id, copy);
    if (copy.text !== undefined && world.recorder !== undefined) {
      const text = reworded(copy.text, world.vocabulary);
      world.trace('observe', incarnation?.node.id, text);
    }
    world.facts?.add(incarnation?.node.id ?? '', { kind: 'seen', seen: copy });
    const moment = momentAt(world, incarnation);
    for (const judge of this.#judges) {
      // Only the first violation counts. One event can apply thousands of wrong entries, and wording each is slow.
      if (world.ending?.violation === undefined || judge.advisory === true)
        this.#applyJudgment(world, judge, judge.observe(copy, moment));
    }
  }

  /** Passes an observation to the advisory judges only. It must not affect the verdict or the trace hash. */
  peek(world: World, incarnation: Incarnation, seen: Observation): void {
    if (this.#isFinished) return;
    const copy = copyValue(seen, 'the inspection').value as Observation;
    world.facts?.add(incarnation.node.id, { kind: 'seen', seen: copy });
    const moment = momentAt(world, incarnation);
    for (const judge of this.#judges) {
      if (judge.advisory === true) this.#applyJudgment(world, judge, judge.observe(copy, moment));
    }
  }

  #applyJudgment(world: World, judge: Judge, broken: Violation | undefined): void {
    if (broken === undefined) return;
    if (judge.advisory !== true) return world.fail(broken);
    if (this.explanation !== undefined) return;
    const violation = boundedViolation(rewordedViolation(broken, world.vocabulary));
    this.explanation = { ...violation, atMs: world.nowUs / 1000 };
    const what = withPhrase(violation.message, violation.phrase);
    const text = say('broken', { property: textOf(propertyOf(violation).headline), what });
    world.trace('note', violation.node, text);
  }
}

function momentAt(world: World, incarnation: Incarnation | undefined): Moment {
  return {
    node: incarnation?.node.id,
    boot: incarnation?.boot ?? 0,
    atMs: world.nowUs / 1000,
    sequence: world.sequence,
  };
}
