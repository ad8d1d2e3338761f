/* Plays one round: a tiny job, its faults, and a quiet period. */
import { MAX_TASK_FAILURES, type NodeId } from '@lockstep/api';
import { cut } from '@lockstep/test-harness/services';
import { COORDINATOR } from '../../src/boot.ts';
import type { Cluster } from '../../src/cluster.ts';
import { checkFailure } from '../shared/checks.ts';
import { AVOIDED_MS, EXIT_MS, PER_FAILURE_MS, SLACK_MS, STUCK_ALONE_MS } from '../shared/limits.ts';
import { openCallsOf } from '../shared/open-calls.ts';
import type { Fault, Round } from './plan.ts';

/** The situations that a run should reach. */
export const STAYED_DOWN = 'a job ended while a crashed worker stayed down';
export const FAILED_WHILE_STUCK = 'a job failed while a worker was stuck';

/** The default partition gives each of three reduce tasks one of these keys. */
const KEYS = ['a', 'e', 'g'];
/** The slowdown of a stuck call. */
const STUCK = 10_000;
/** How often the script looks for the moment of a fault. */
const POLL_MS = 40;
/** An outage that reaches the end of the job lasts this much longer, so that the first `exit` is lost. */
const LINGER_MS = 600;
/** Enough for the messages and writes of one job to end before the next. */
const DRAIN_MS = 100;

/** A round in progress. */
export class RoundPlayer {
  readonly #cluster: Cluster;
  readonly #round: Round;
  readonly #workers: readonly NodeId[];
  readonly #mayLoseOutput: boolean;
  /** The time of all calls of the application. */
  #workMs = 0;
  /** How many machines the faults have hit. */
  #failures = 0;
  #hasHitSource = false;
  #hasMissedEnd = false;
  #straggler: NodeId | undefined;
  /** The worker that the script has singled out last. */
  #chosen: NodeId | undefined;

  /** @param mayLoseOutput if false, a worker with map output never dies, as part A promises. */
  constructor(cluster: Cluster, round: Round, mayLoseOutput: boolean) {
    this.#cluster = cluster;
    this.#round = round;
    this.#workers = cluster.workers.slice(0, round.workers);
    this.#mayLoseOutput = mayLoseOutput;
  }

  async play(): Promise<void> {
    const cluster = this.#cluster;
    const { fails, stuck, faults } = this.#round;
    await this.#launch();
    const isStaged = stuck === undefined || (await this.#stick(cluster.worker(0), stuck));
    for (const fault of isStaged ? faults : []) {
      // If the moment never comes, the job may have stalled. Another fault could get it going again.
      if (!(await this.#reach(fault))) break;
      await this.#inflict(fault);
    }
    await this.#settle();
    if (this.#live.length < this.#workers.length) cluster.reached(STAYED_DOWN);
    if (fails === undefined) return;
    await checkFailure(cluster, 0, fails === 'no input' ? '' : 'bad');
    if (this.#straggler !== undefined) cluster.reached(FAILED_WHILE_STUCK);
  }

  get #live(): NodeId[] {
    return this.#workers.filter((node) => this.#cluster.world.isUp(node));
  }

  /** Returns the handout's time limit for this job, with its faults so far. */
  get #withinMs(): number {
    const attempts = this.#round.fails === undefined ? 1 : MAX_TASK_FAILURES;
    const stuckMs = this.#straggler === undefined ? 0 : STUCK_ALONE_MS;
    // After a failed fetch, the coordinator may be avoiding the only workers that a later fault has spared.
    const mayAvoidAll = this.#hasHitSource && this.#failures > 1 && this.#live.length < this.#workers.length;
    const jobMs = attempts * (this.#workMs + stuckMs) + SLACK_MS + this.#failures * PER_FAILURE_MS;
    return jobMs + (mayAvoidAll ? AVOIDED_MS : 0);
  }

  #settle(): Promise<void> {
    return this.#cluster.settle(this.#withinMs, {
      workers: this.#workers,
      // A worker that was away may have to wait for a failed call, or finish an obsolete task.
      exitMs: EXIT_MS + (this.#hasMissedEnd ? PER_FAILURE_MS : 0),
      mayFail: this.#round.fails !== undefined,
    });
  }

  async #launch(): Promise<void> {
    const cluster = this.#cluster;
    const { mapTasks, callMs, fails, stuck, slowdown = STUCK, usesDefaults = false } = this.#round;
    cluster.stop();
    await cluster.sleep(DRAIN_MS);
    const badWord = { map: ' poison', reduce: ' venom', 'no input': '' }[fails ?? 'no input'];
    const inputs = Array.from({ length: mapTasks }, (_, file) => ({
      path: `in/${file}`,
      text: `${file} ${KEYS.join(' ')}${file === mapTasks - 1 ? badWord : ''}\n`,
    }));
    const { mapMs, reduceMs } = cluster.post({
      app: 'poisoned',
      inputs,
      isBad: (record) => record.includes('poison') || record === 'venom',
      recordMs: callMs,
      keyMs: callMs,
      usesDefaults,
      pace: stuck === 'map' ? { [cluster.worker(0)]: slowdown } : {},
      job: {
        reduceTasks: KEYS.length,
        // A backup would also finish the task of a dead worker that the coordinator has forgotten.
        backupTasks: stuck !== undefined,
        ...(fails === 'no input' ? { inputs: ['in/0', 'in/missing'] } : {}),
      },
    });
    this.#workMs = mapMs + reduceMs;
    for (const node of [COORDINATOR, ...this.#workers]) cluster.restart(node);
  }

  /** Lets a worker's first call in a phase hang. Its later calls take the usual time. Returns whether it hangs. */
  async #stick(node: NodeId, phase: 'map' | 'reduce'): Promise<boolean> {
    const cluster = this.#cluster;
    const { watch } = cluster;
    if (phase === 'reduce') {
      await cluster.poll(() => watch.mapped.size === this.#round.mapTasks, this.#withinMs, POLL_MS);
      await cluster.setPace(node, this.#round.slowdown ?? STUCK);
    }
    const callers = phase === 'map' ? watch.mapping : watch.reducing;
    // Another worker may have taken all tasks, and begun the next phase.
    const isTooLate = (): boolean => phase === 'map' && watch.reduced.size > 0;
    await cluster.poll(() => callers.has(node) || isTooLate(), this.#withinMs, POLL_MS);
    await cluster.setPace(node, 1);
    if (openCallsOf(watch, node).length > 0) this.#straggler = this.#chosen = node;
    return callers.has(node);
  }

  /** Waits for the moment of a fault, and returns whether it came. */
  async #reach({ when, who, what, afterMs }: Fault): Promise<boolean> {
    const cluster = this.#cluster;
    if (when === 'over') {
      await this.#settle();
      return true;
    }
    if (when !== 'now') {
      const sinceMs = cluster.world.now;
      const { sources, lastCalls } = cluster.watch;
      const isFit = (node: NodeId): boolean =>
        node !== this.#straggler && (who !== 'busy' || what !== 'dies' || this.#mayDie(node));
      const caller = (): NodeId | undefined =>
        [...cluster.watch[when]].findLast(
          (node) => isFit(node) && (lastCalls.get(node)?.atMs ?? 0) >= sinceMs,
        );
      const isThere = (): boolean =>
        caller() !== undefined && (who !== 'source' || this.#live.some((node) => sources.has(node)));
      await cluster.poll(isThere, this.#withinMs, POLL_MS);
      if (!isThere()) return false;
      this.#chosen = who === 'others' ? (this.#straggler ?? caller()) : caller();
    }
    await cluster.sleep(afterMs);
    return !cluster.isOver;
  }

  #mayDie(node: NodeId): boolean {
    return this.#mayLoseOutput || !this.#cluster.watch.sources.has(node);
  }

  #victims({ who, what }: Fault): NodeId[] {
    if (who === 'coordinator') return [COORDINATOR];
    const { watch, draw, isOver } = this.#cluster;
    const live = this.#live;
    const sources = live.filter((node) => watch.sources.has(node));
    const chosen =
      who === 'source' ? draw.pick(sources) : (live.find((node) => node === this.#chosen) ?? draw.pick(live));
    this.#chosen = chosen;
    const victims = {
      busy: [chosen],
      source: [chosen],
      others: live.filter((node) => node !== chosen),
      workers: live,
    }[who];
    if (what !== 'dies' || isOver) return victims;
    const mortal = victims.filter((node) => this.#mayDie(node));
    return mortal.length < live.length ? mortal : [];
  }

  async #inflict(fault: Fault): Promise<void> {
    const cluster = this.#cluster;
    const { world, network } = cluster;
    const { what, outageMs } = fault;
    const victims = this.#victims(fault);
    this.#failures += victims.length;
    this.#hasHitSource ||=
      what === 'is cut off from the workers' || victims.some((node) => cluster.watch.sources.has(node));
    for (const node of victims) this.#harm(node, what);
    if (what === 'dies') return;
    if (what !== 'restarts' && what !== 'loses its disk') {
      await cluster.poll(() => false, outageMs);
      this.#hasMissedEnd = cluster.isOver;
      if (cluster.isOver) await cluster.sleep(LINGER_MS);
    }
    network.heal();
    for (const node of victims) {
      world.resume(node);
      cluster.restart(node);
    }
  }

  #harm(node: NodeId, what: Fault['what']): void {
    const cluster = this.#cluster;
    const others = this.#workers.filter((other) => other !== node);
    switch (what) {
      case 'is paused':
        return cluster.world.pause(node);
      case 'is cut off':
        return cluster.network.disconnect(node);
      case 'is cut off from the workers':
        return cut(cluster.network, [node], others);
      case 'gets no messages':
        return cluster.network.block(COORDINATOR, node);
      default:
        return cluster.crash(node, what === 'loses its disk' ? 'lost' : 'kept');
    }
  }
}
