import type { Journal } from './journal.ts';
import type { Command, Place } from './place.ts';

/**
 * Returns the service's command from the entry after `last`, if the entry has one. All servers must get the same
 * result.
 */
export type ReadCommand<Entry> = (entry: Entry, last: Place) => Command | undefined;

/** The log as the service sees it: a sequence of commands with consecutive indexes. */
export class Commands<Entry> {
  readonly #journal: Pick<Journal<unknown, Entry>, 'at' | 'base'>;
  readonly #read: ReadCommand<Entry>;

  constructor(journal: Pick<Journal<unknown, Entry>, 'at' | 'base'>, read: ReadCommand<Entry>) {
    this.#journal = journal;
    this.#read = read;
  }

  /** Returns the place of the entry after `last`, and its command if it has one. */
  after(last: Place): { readonly place: Place; readonly command?: Command } | undefined {
    const position = last.position + 1;
    const entry = this.#journal.at(position);
    if (entry === undefined) return undefined;
    const command = this.#read(entry, last);
    if (command === undefined) return { place: { ...last, position } };
    return { place: { position, index: last.index + 1, term: command.term }, command };
  }

  /** Walks forward from `from` to `position`, and returns the place there. It stops early at the end of the log. */
  placeAt(position: number, from: Place): Place {
    return this.#walk(from, (place) => place.position >= position);
  }

  /** Returns the place of the command with this index. */
  placeOf(index: number): Place {
    return this.#walk(this.#journal.base, (place) => place.index >= index);
  }

  #walk(from: Place, isThere: (place: Place) => boolean): Place {
    const { base } = this.#journal;
    let place = from.position < base.position ? base : from;
    while (!isThere(place)) {
      const next = this.after(place);
      if (next === undefined) break;
      place = next.place;
    }
    return place;
  }
}
