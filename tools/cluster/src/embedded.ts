import type { Supervisor, SupervisorOptions } from '@lockstep/host';
import { startPart } from './child.ts';
import { ClusterRefused, type ChildMessage, type Settings } from './messages.ts';

type PartOptions = Omit<SupervisorOptions<ChildMessage>, 'program'>;

/** Runs all parts of a cluster in this process. They start quickly, but crash together. */
export class InProcessSupervisor implements Pick<Supervisor<Settings, ChildMessage>, 'start' | 'end'> {
  readonly #options: PartOptions;
  readonly #failed: (error: Error) => void;
  readonly #open = new Map<string, (() => unknown)[]>();
  readonly #opening: Promise<void>[] = [];
  #isOver = false;
  #isClosed = false;

  /** @param failed called if a part is refused, so that a restart won't help. */
  constructor(options: PartOptions, failed: (error: Error) => void) {
    this.#options = options;
    this.#failed = failed;
  }

  start(id: string, settings: () => Settings | undefined): void {
    const given = this.#isOver ? undefined : settings();
    if (given === undefined) return;
    this.#options.started?.(id, process.pid);
    let hasEnded = false;
    const crash = async (error: Error): Promise<void> => {
      if (error instanceof ClusterRefused) return this.#failed(error);
      if (hasEnded) return;
      hasEnded = true;
      await this.stop(id);
      this.#open.delete(id);
      if (!this.#isOver && this.#options.ended(id, { status: 1, signal: null, output: String(error) }))
        setTimeout(() => this.start(id, settings), this.#options.restartAfterMs);
    };
    const diskFailed = (error: Error): void => void crash(error).catch(this.#failed);
    const isOpen = new Promise<void>((resolve) => {
      const opened = (close: () => unknown): void => {
        resolve();
        if (this.#isClosed || hasEnded) void close();
        else this.#open.getOrInsert(id, []).push(close);
      };
      const send = (message: ChildMessage): void => {
        if (!this.#isOver) this.#options.received(id, message);
      };
      startPart(given, { send, opened, diskFailed }).catch(diskFailed).finally(resolve);
    });
    this.#opening.push(isOpen);
  }

  /** Stops one part. */
  async stop(id: string): Promise<void> {
    await Promise.all((this.#open.get(id) ?? []).map((close) => close()));
  }

  async end(): Promise<void> {
    this.#isOver = true;
    // Wait for parts that are still opening their disks, or they would create files afterwards.
    await Promise.all(this.#opening);
    this.#isClosed = true;
    await Promise.all([...this.#open.keys()].map((id) => this.stop(id)));
  }
}
