import type { Driver } from '@lockstep/lab-kv/boot';
import { Cluster, type StartedTask } from '@lockstep/lab-kv/cluster';
import type { Sentence } from '@lockstep/sentences';
import type { NetworkModel } from '@lockstep/test-harness/faults';
import type { ScriptWorld } from '@lockstep/test-harness/suite';
import { advise, withOverriddenMembers } from '../../run/judging.ts';
import { timeLeft } from '../../run/time-limit.ts';
import { broken } from '../../run/words.ts';
import type { StoreRun } from './run.ts';

/** The lab's deadline for an operation. */
export const SLOW_MS = 5000;
/** How long our own tests wait for any answer. A counterpart of MIT's waits at least as long. */
const STALL_MS = 35_000;
/** How long MIT waits for a clerk of the minority once the partition has healed. */
const HEALED_MS = 4000;

/** Runs the lab's scripts by MIT's rules: without the lab's deadlines and cost limits, and without duplicates. */
export class CourseCluster extends Cluster {
  readonly #advise: (error: unknown) => void;
  protected readonly state: StoreRun;

  /** @param isGeneral true if the test may block a call for seconds, so that even a good clerk is slow. */
  constructor(world: ScriptWorld<Driver>, run: StoreRun, isGeneral: boolean) {
    super(likeTheCourse(world));
    this.#advise = (error) => void (isGeneral || advise(world, error));
    this.state = run;
  }

  /** Waits for as long as operations keep returning. */
  override async ended(
    tasks: readonly StartedTask[],
    _withinMs: number,
    why: string | Sentence,
  ): Promise<void> {
    const stallMs = (): number =>
      this.state.isLenient?.() === false ? timeLeft(this.world, STALL_MS) : STALL_MS;
    for (let limitMs = SLOW_MS; ;) {
      const before = this.state.answers;
      try {
        return await super.ended(tasks, limitMs, why);
      } catch (error) {
        const isStalled = this.state.answers === before;
        if (isStalled && limitMs > SLOW_MS) throw error;
        if (isStalled) this.#advise(error);
        limitMs = isStalled ? stallMs() : SLOW_MS;
      }
    }
  }

  /** MIT lets a clerk wait for a leader that is cut off, so no server stays away. */
  override async recover(tasks: readonly StartedTask[]): Promise<void> {
    await this.quiet();
    await this.ended(tasks, SLOW_MS, 'all faults had been healed');
  }

  /** {@link ended} and `checkSizes` demand the same work, with MIT's limits. */
  protected override undone(): undefined {
    return undefined;
  }
}

/** Adds MIT's deadline to the test of a minority, whose script waits for the first client only after the partition. */
export class MinorityCluster extends CourseCluster {
  override async ended(
    tasks: readonly StartedTask[],
    withinMs: number,
    why: string | Sentence,
  ): Promise<void> {
    const { answers } = this.state;
    const lead = { kind: 'stall', sinceMs: this.world.now, waiting: [this.client(0)] };
    if (tasks[0]?.client === this.client(0))
      await this.world.until(() => this.state.answers > answers, {
        withinMs: HEALED_MS,
        violation: () => broken('progress/healed', { seconds: HEALED_MS / 1000 }, { kind: 'liveness', lead }),
      });
    return super.ended(tasks, withinMs, why);
  }
}

function likeTheCourse(world: ScriptWorld<Driver>): ScriptWorld<Driver> {
  const network = withOverriddenMembers(world.network, {
    use: (model) => world.network.use(withoutCopies(model)),
  });
  return withOverriddenMembers(world, {
    network,
    bound: () => undefined,
    event: (nodes, { keeps, ...awaited }) =>
      world.event(nodes, keeps === undefined ? awaited : { ...awaited, keeps: 'it' }),
  });
}

/** labrpc never delivers a request twice, and solutions may rely on that. In 2025 they have to. */
export function withoutCopies(model: NetworkModel): NetworkModel {
  const once =
    (decide: 'request' | 'reply'): NetworkModel['request'] =>
    (fate, draw) => {
      model[decide](fate, draw);
      fate.copies.length = 0;
    };
  const effects = (model.effects ?? [model.name]).filter(
    (effect) => model.copyEffects?.includes(effect) !== true,
  );
  return { ...model, effects, request: once('request'), reply: once('reply') };
}
