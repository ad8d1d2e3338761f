import type { NodeId } from '@lockstep/api';
import type { Sentence } from '@lockstep/sentences';
import type { Scenario } from '../cluster/scenario.ts';
import type { ScriptWorld } from '../suite/types.ts';
import { Interrupted } from '../suite/verdict.ts';
import { broken, say, textOf } from '../suite/words.ts';
import type { ClientMachine, Task } from './client-machine.ts';

/** A task that was started on a client machine. */
export interface Begun<Machine> {
  readonly client: NodeId;
  readonly driver: Machine;
  readonly number: number;
}

/** Lets a script start tasks on client machines and wait for them. */
export class ClientTasks<Driver, Machine extends ClientMachine & Driver> {
  readonly #world: ScriptWorld<Driver>;
  readonly #isClient: (driver: Driver) => driver is Machine;
  /** How often {@link ended} checks the tasks. Each check is an event, so slow worlds should check less often. */
  pollMs = 2;
  /** The time limit of {@link ended} starts only when this scenario has ended its faults. */
  scenario: Scenario | undefined;

  constructor(world: ScriptWorld<Driver>, isClient: (driver: Driver) => driver is Machine) {
    this.#world = world;
    this.#isClient = isClient;
  }

  /** Starts a task on a client machine. */
  async begin(client: NodeId, what: string, task: Task<Machine>): Promise<Begun<Machine>> {
    const number = await this.#world.invoke(client, what, (driver) =>
      this.#machine(driver, client).begin(task),
    );
    const driver = this.#world.driver(client);
    if (driver === undefined) throw new Interrupted(`${client} is down`);
    return { client, driver: this.#machine(driver, client), number };
  }

  /** True if a task has finished or its machine has crashed. */
  isOver({ client, driver, number }: Begun<Machine>): boolean {
    return driver.hasEnded(number) || this.#world.driver(client) !== driver;
  }

  /**
   * Waits until each task has finished or its machine has crashed.
   *
   * @param why the reason why the tasks should have finished. A function can add details about the waiting machines.
   */
  async ended(
    tasks: readonly Begun<Machine>[],
    withinMs: number,
    why: string | Sentence | ((waiting: readonly Machine[]) => string | Sentence) = say('awaited tasks', {}),
  ): Promise<void> {
    const areOver = (): boolean => tasks.every((task) => this.isOver(task));
    if (this.scenario !== undefined) await this.scenario.until(areOver, Infinity);
    const from = this.#world.now;
    await this.#world.until(areOver, {
      withinMs,
      everyMs: this.pollMs,
      violation: () => {
        const waiting = tasks.filter((task) => !this.isOver(task));
        const clients = [...new Set(waiting.map(({ client }) => client))];
        const waited = Math.round(this.#world.now - from);
        const machines = [...new Set(waiting.map(({ driver }) => driver))];
        const sentence = textOf(typeof why === 'function' ? why(machines) : why);
        const lead = { kind: 'stall', sinceMs: from, waiting: clients } as const;
        return broken('progress/no answer', { waited, clients, why: sentence }, { kind: 'liveness', lead });
      },
    });
  }

  /** Asks the looping tasks of these clients to stop. */
  async stop(clients: readonly NodeId[]): Promise<void> {
    for (const client of clients) {
      if (this.#world.driver(client) === undefined) continue;
      await this.#world.invoke(client, 'stop', (driver) => {
        this.#machine(driver, client).isStopping = true;
      });
    }
  }

  #machine(driver: Driver, client: NodeId): Machine {
    if (this.#isClient(driver)) return driver;
    throw new TypeError(`${client} is no client`);
  }
}
