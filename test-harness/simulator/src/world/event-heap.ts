/** The largest tie-breaker (20 bits). */
export const MAX_TIE = 0xf_ffff;

/** A heap entry. It comes before all entries below it. */
class Entry<T> {
  readonly at: number;
  readonly tie: number;
  readonly insertion: number;
  readonly payload: T;
  /** The first child. */
  child: Entry<T> | undefined = undefined;
  /** The next sibling. */
  next: Entry<T> | undefined = undefined;

  constructor(at: number, tie: number, insertion: number, payload: T) {
    this.at = at;
    this.tie = tie;
    this.insertion = insertion;
    this.payload = payload;
  }
}

/**
 * A pairing heap ordered by time, then tie-breaker, then insertion. It uses linked entries because, with frozen
 * prototypes, an array store is ten times slower than a field store.
 */
export class EventHeap<T> {
  #first: Entry<T> | undefined;
  #insertions = 0;
  #size = 0;
  /** The time of the event that was popped last. */
  poppedAt = 0;

  get size(): number {
    return this.#size;
  }

  push(at: number, tie: number, payload: T): void {
    const entry = new Entry(at, tie, this.#insertions++, payload);
    this.#first = this.#first === undefined ? entry : joined(this.#first, entry);
    this.#size++;
  }

  /** Calls `visit` with every payload, in no particular order. */
  forEach(visit: (payload: T) => void): void {
    const lists = [this.#first];
    while (lists.length > 0) {
      for (let entry = lists.pop(); entry !== undefined; entry = entry.next) {
        visit(entry.payload);
        if (entry.child !== undefined) lists.push(entry.child);
      }
    }
  }

  /** Removes and returns the first event's payload. */
  pop(): T | undefined {
    const first = this.#first;
    if (first === undefined) return undefined;
    this.#first = allJoined(first.child);
    this.#size--;
    this.poppedAt = first.at;
    return first.payload;
  }
}

function isBefore<T>(a: Entry<T>, b: Entry<T>): boolean {
  if (a.at !== b.at) return a.at < b.at;
  return a.tie === b.tie ? a.insertion < b.insertion : a.tie < b.tie;
}

/** Makes the later entry a child of the earlier one, and returns the earlier one. */
function joined<T>(a: Entry<T>, b: Entry<T>): Entry<T> {
  if (isBefore(b, a)) return joined(b, a);
  b.next = a.child;
  a.child = b;
  return a;
}

/** Joins the entries in pairs, then joins the pairs. This makes a pop take amortized logarithmic time. */
function allJoined<T>(entries: Entry<T> | undefined): Entry<T> | undefined {
  let pairs: Entry<T> | undefined;
  for (let a = entries; a !== undefined;) {
    const b: Entry<T> | undefined = a.next;
    const rest: Entry<T> | undefined = b?.next;
    const pair: Entry<T> = b === undefined ? a : joined(a, b);
    pair.next = pairs;
    pairs = pair;
    a = rest;
  }
  let first = pairs;
  for (let pair = pairs?.next; first !== undefined && pair !== undefined;) {
    const rest: Entry<T> | undefined = pair.next;
    first = joined(first, pair);
    pair = rest;
  }
  return first;
}
