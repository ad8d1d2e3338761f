import { ConfigurationSource } from '../controller/source.ts';
import { TransactionRecovery } from '../transactions/recovery.ts';
import { Movers } from './mover.ts';
import type { Replica } from './replica.ts';

/** How often a leader polls for the next configuration. */
const POLL_MS = 80;

/** How often a leader checks for work when no state change wakes it up. */
const LOOK_MS = 100;

/**
 * A group's background tasks, which run on its current leader. The pending work is derived entirely from the state
 * machine, so a new leader picks up whatever its predecessor left unfinished.
 */
export class LeaderTasks {
  readonly #replica: Replica;
  readonly #source: ConfigurationSource;
  readonly #movers: Movers;
  readonly #transactions: TransactionRecovery;
  readonly #running = new Set<string>();

  constructor(replica: Replica) {
    this.#replica = replica;
    this.#source = new ConfigurationSource(replica.host, replica.place.controllers);
    this.#movers = new Movers(replica);
    this.#transactions = new TransactionRecovery(replica);
  }

  /** Called when this server becomes the leader. */
  begin(): void {
    void this.#whileLeading('configurations', () => this.#followConfigurations());
    void this.#whileLeading('work', () => this.#startPendingWork());
  }

  /** Runs `round` repeatedly until this server is no longer the leader. */
  async #whileLeading(name: string, round: () => Promise<void>): Promise<void> {
    if (this.#running.has(name)) return;
    this.#running.add(name);
    while (this.#replica.isLeader) await round();
    this.#running.delete(name);
  }

  /** Fetches the configurations that follow the group's current one. None of them may be skipped. */
  async #followConfigurations(): Promise<void> {
    const { host, machine } = this.#replica;
    const { number } = machine.ownership.configuration;
    const configurations = await this.#source.following(number);
    if (configurations.length === 0) await host.clock.sleep(POLL_MS);
    else await this.#replica.submit<'configure'>({ kind: 'configure', configurations });
  }

  async #startPendingWork(): Promise<void> {
    this.#movers.startPending();
    this.#transactions.startPending();
    await this.#replica.changes.next(LOOK_MS);
  }
}
