import { copyOf } from '@lockstep/api';
import type { Apply, ApplyMessage } from '@lockstep/api';
import type { Commands } from './commands.ts';
import type { Journal } from './journal.ts';
import { START } from './place.ts';
import type { Place } from './place.ts';

/** Delivers committed commands to the service in log order. A single loop ensures one message at a time. */
export class Applier {
  readonly #journal: Pick<Journal<unknown, unknown>, 'snapshot'>;
  readonly #commands: Pick<Commands<unknown>, 'after'>;
  readonly #apply: Apply;
  #committed = 0;
  #applied = START;
  #isRunning = false;

  constructor(
    journal: Pick<Journal<unknown, unknown>, 'snapshot'>,
    commands: Pick<Commands<unknown>, 'after'>,
    apply: Apply,
  ) {
    this.#journal = journal;
    this.#commands = commands;
    this.#apply = apply;
  }

  /** Everything up to here has been passed to the service, which may still be processing the last message. */
  get applied(): Place {
    return this.#applied;
  }

  /** Delivers all entries up to this position, as fast as the service accepts them. */
  applyUpTo(position: number): void {
    this.#committed = position;
    if (!this.#isRunning) void this.#run();
  }

  async #run(): Promise<void> {
    this.#isRunning = true;
    // Yield first, so that the service never runs while the algorithm is in the middle of an update.
    await Promise.resolve();
    for (let message = this.#next(); message !== undefined; message = this.#next())
      await this.#apply(message);
    this.#isRunning = false;
  }

  /**
   * Picks the next message. While the service was busy, a snapshot may have replaced entries that it hasn't seen yet.
   * In that case the snapshot goes next. The same rule delivers the stored snapshot first on boot.
   */
  #next(): ApplyMessage | undefined {
    const { snapshot } = this.#journal;
    if (snapshot !== undefined && snapshot.position > this.#applied.position) {
      const isNews = snapshot.index > this.#applied.index;
      this.#applied = snapshot;
      const { index, term, data } = snapshot;
      if (isNews) return { kind: 'snapshot', index, term, data: copyOf(data, 'snapshot') };
    }
    while (this.#applied.position < this.#committed) {
      const next = this.#commands.after(this.#applied);
      if (next === undefined) return undefined;
      this.#applied = next.place;
      if (next.command === undefined) continue;
      const { term, command } = next.command;
      return { kind: 'command', index: next.place.index, term, command: copyOf(command, 'command') };
    }
    return undefined;
  }
}
