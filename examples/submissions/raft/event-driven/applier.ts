import assert from 'node:assert/strict';
import { EventEmitter, once } from 'node:events';
import type { Apply, ApplyMessage } from '@lockstep/api';
import type { Log } from './log.ts';

/** Delivers committed entries to the service. It has its own loop, so a slow service delays nothing else. */
export class Applier {
  readonly #log: Log;
  readonly #events = new EventEmitter<{ commit: [] }>();
  #commitIndex: number;
  #lastApplied = 0;

  constructor(log: Log) {
    this.#log = log;
    this.#commitIndex = log.snapshot.index;
  }

  get commitIndex(): number {
    return this.#commitIndex;
  }

  get lastApplied(): number {
    return this.#lastApplied;
  }

  /** Ignores an older index, which a late request can carry. */
  commitUpTo(index: number): void {
    if (index <= this.#commitIndex) return;
    this.#commitIndex = index;
    this.#events.emit('commit');
  }

  async run(apply: Apply): Promise<never> {
    while (true) {
      while (this.#lastApplied === this.#commitIndex) await once(this.#events, 'commit');
      const message = this.#nextMessage();
      // Advance first, because the service may take a snapshot at this index from inside `apply`.
      this.#lastApplied = message.index;
      await apply(structuredClone(message));
    }
  }

  #nextMessage(): ApplyMessage {
    const index = this.#lastApplied + 1;
    if (index < this.#log.firstIndex) return { kind: 'snapshot', ...this.#log.snapshot };
    const entry = this.#log.entryAt(index);
    assert(entry, `the log lacks committed entry ${index}`);
    return { kind: 'command', index, ...entry };
  }
}
