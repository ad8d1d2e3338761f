import type { Clock } from '@lockstep/api';

/** A task that uses a service from a client machine. */
export type Task<Machine> = (machine: Machine) => Promise<void>;

/** One boot of one client machine. Its tasks run there, on its own clock. */
export abstract class ClientMachine {
  readonly role = 'client';
  readonly #clock: Clock;
  readonly #ended = new Set<number>();
  #tasks = 0;
  /** Asks tasks that loop forever to stop. */
  isStopping = false;

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  /** Starts a task and returns its number. If the task throws, the machine crashes. */
  begin(task: Task<this>): number {
    const number = ++this.#tasks;
    this.isStopping = false;
    void task(this).then(() => this.#ended.add(number));
    return number;
  }

  hasEnded(task: number): boolean {
    return this.#ended.has(task);
  }

  /** The time on this machine's clock, in ms. */
  get now(): number {
    return this.#clock.now();
  }

  sleep(ms: number): Promise<void> {
    return this.#clock.sleep(ms);
  }
}
