import type { NetworkModel } from '@lockstep/test-harness/faults';
import type { Cluster } from '../../../src/cluster.ts';
import type { Attempt } from '../plan.ts';

/** The script notices within this many ms that a trap has sprung. */
const POLL_MS = 5;

/**
 * Injects one fault at the nth message or device call after a trigger. Counting needs no knowledge of the protocol,
 * and hits a message that random losses would rarely pick.
 */
export class Trap {
  /** Add this to the network's model. It keeps count, but its decisions still depend only on the run. */
  readonly model: NetworkModel;
  readonly #cluster: Cluster;
  readonly #attempt: Attempt;
  readonly #trigger: (bytes: number) => boolean;
  /** The directions in which all messages are lost from now on, such as `n1 n2`. */
  readonly #cut = new Set<string>();
  #isArmed = false;
  #counted = 0;

  constructor(cluster: Cluster, attempt: Attempt, trigger: (bytes: number) => boolean) {
    this.#cluster = cluster;
    this.#attempt = attempt;
    this.#trigger = trigger;
    const decide: NetworkModel['request'] = (fate, draw) => this.#decide(fate, draw);
    this.model = { name: 'one aimed fault', request: decide, reply: decide, unreachable: () => undefined };
    if (attempt.fault === 'switch') cluster.network.rejectsCall = () => this.#springs();
    if (attempt.fault === 'storage')
      cluster.storage.losesCall = () => (this.#springs() ? attempt.lost : undefined);
  }

  /** True once the trigger has occurred. */
  get isArmed(): boolean {
    return this.#arm(0);
  }

  /** Waits for the trigger for at most `withinMs`, and then briefly for the fault. Some designs send fewer messages. */
  async wait(withinMs: number): Promise<void> {
    const { world } = this.#cluster;
    const began = world.now;
    while (!this.isArmed && world.now < began + withinMs) await world.sleep(POLL_MS);
    const latest = world.now + Math.min(withinMs, 100 * POLL_MS);
    while (this.#counted < this.#attempt.nth && world.now < latest) await world.sleep(POLL_MS / 5);
  }

  /** Lets all device calls through again. */
  remove(): void {
    this.#cluster.network.rejectsCall = undefined;
    this.#cluster.storage.losesCall = undefined;
  }

  #arm(bytes: number): boolean {
    this.#isArmed ||= this.#trigger(bytes);
    return this.#isArmed;
  }

  #springs(): boolean {
    return this.isArmed && ++this.#counted === this.#attempt.nth;
  }

  #decide(...[fate, { from, to, bytes }]: Parameters<NetworkModel['request']>): void {
    const { fault, lateMs } = this.#attempt;
    if (!this.#arm(bytes) || fault === 'switch' || fault === 'storage') return;
    if (this.#springs()) {
      if (fault === 'lost') fate.lost = true;
      if (fault === 'late') fate.delayUs += 1_000 * lateMs;
      if (fault === 'again') fate.copies.push(fate.delayUs + 1_000 * lateMs);
      if (fault === 'one way' || fault === 'both ways') this.#cut.add(`${from} ${to}`);
      if (fault === 'both ways') this.#cut.add(`${to} ${from}`);
    }
    fate.lost ||= this.#cut.has(`${from} ${to}`);
  }
}
