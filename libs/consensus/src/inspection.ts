import type { Commands } from './commands.ts';
import type { Journal } from './journal.ts';
import type { Command } from './place.ts';

/** All commands after the snapshot, including uncommitted ones. Only judges and failure pages use this. */
export class VisibleLog {
  readonly #journal: Journal<unknown, unknown>;
  readonly #commands: Commands<unknown>;
  #seen: readonly Command[] = [];
  #version = -1;

  constructor(journal: Journal<unknown, unknown>, commands: Commands<unknown>) {
    this.#journal = journal;
    this.#commands = commands;
  }

  /** This is read after every event, so the list is cached until the log changes. */
  get commands(): readonly Command[] {
    if (this.#version === this.#journal.version) return this.#seen;
    this.#version = this.#journal.version;
    const found: Command[] = [];
    for (let next = this.#commands.after(this.#journal.base); next !== undefined;) {
      if (next.command !== undefined) found.push(next.command);
      next = this.#commands.after(next.place);
    }
    this.#seen = found;
    return found;
  }
}
