import type { Supervisor, SupervisorOptions } from '@lockstep/host';
import { startPart } from './child.ts';
import { ClusterRefused, type News, type Settings } from './messages.ts';

type PartOptions = Pick<SupervisorOptions<News>, 'received' | 'started'>;

/** Runs all parts of a cluster in this process. They start quickly, but crash together. */
export class Embedded implements Pick<Supervisor<Settings, News>, 'start' | 'signal' | 'end'> {
  readonly #options: PartOptions;
  readonly #failed: (error: Error) => void;
  readonly #open = new Map<string, (() => unknown)[]>();
  readonly #opening: Promise<void>[] = [];
  #isOver = false;
  #isClosed = false;

  /** @param failed called if a part can't be started. */
  constructor(options: PartOptions, failed: (error: Error) => void) {
    this.#options = options;
    this.#failed = failed;
  }

  start(id: string, settings: () => Settings | undefined): void {
    const given = settings();
    if (given === undefined) return;
    this.#options.started?.(id, process.pid);
    const isOpen = new Promise<void>((resolve) => {
      const opened = (close: () => unknown): void => {
        resolve();
        if (this.#isClosed) void close();
        else this.#open.set(id, [...(this.#open.get(id) ?? []), close]);
      };
      const send = (news: News): void => {
        if (!this.#isOver) this.#options.received(id, news);
      };
      startPart(given, { send, opened, diskFailed: this.#failed }).catch(this.#failed).finally(resolve);
    });
    this.#opening.push(isOpen);
  }

  /** @throws {@link ClusterRefused} always, because a single part of the process can't be killed. */
  signal(): void {
    throw new ClusterRefused(
      'A server has lost its disk and needs an election to recover: start once without --embedded.',
    );
  }

  /** Stops one part for good. */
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
