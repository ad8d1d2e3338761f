import { startChild } from './parent.ts';
import type { ProcessExit, RunningChild } from './parent.ts';

/** The program that a {@link Supervisor} runs, and its callbacks. */
export interface SupervisorOptions<Message> {
  /** A file that plain `node` can run. It must call `runAsChild`. */
  readonly program: string;
  /** The delay before a process is restarted. */
  readonly restartAfterMs: number;
  received(id: string, message: Message): void;
  started?(id: string, pid: number): void;
  /** Called when a process exits on its own. Return true to restart it. */
  ended(id: string, exit: ProcessExit): boolean;
}

/** Starts processes, and restarts them when they exit. */
export class Supervisor<Settings extends object, Message> {
  readonly #options: SupervisorOptions<Message>;
  readonly #running = new Map<string, RunningChild>();
  #isOver = false;

  constructor(options: SupervisorOptions<Message>) {
    this.#options = options;
  }

  /** The pids of the running processes, by id. */
  get pids(): ReadonlyMap<string, number> {
    return new Map(this.#running.entries().map(([id, { pid }]) => [id, pid]));
  }

  /** @param settings called before each start; returning `undefined` cancels that start. */
  start(id: string, settings: () => Settings | undefined): void {
    const given = this.#isOver ? undefined : settings();
    if (given === undefined) return;
    const { program, restartAfterMs, received, started, ended } = this.#options;
    const child = startChild<Settings, Message>({
      program,
      settings: given,
      nodeOptions: ['--enable-source-maps'],
      received: (message) => {
        if (!this.#isOver) received(id, message);
      },
    });
    this.#running.set(id, child);
    started?.(id, child.pid);
    void child.ended.then((exit) => {
      this.#running.delete(id);
      if (!this.#isOver && ended(id, exit)) setTimeout(() => this.start(id, settings), restartAfterMs);
    });
  }

  signal(id: string, signal: NodeJS.Signals): void {
    const child = this.#running.get(id);
    // Unlike `process.kill`, this doesn't throw if the process has just exited.
    if (signal === 'SIGKILL') child?.kill();
    else if (child !== undefined) process.kill(child.pid, signal);
  }

  send(id: string, message: object): void {
    this.#running.get(id)?.send(message);
  }

  /** Kills all processes, and resolves when they have exited. Synced data stays on their disks. */
  async end(): Promise<void> {
    this.#isOver = true;
    const children = [...this.#running.values()];
    for (const child of children) child.kill();
    await Promise.all(children.map(({ ended }) => ended));
  }
}
