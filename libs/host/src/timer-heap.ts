/** One entry of a {@link TimerHeap}. */
export interface HeapEntry {
  readonly dueMs: number;
  /** Entries with equal `dueMs` come out in this order. */
  readonly sequence: number;
  /** Cancelled entries stay in the heap until they reach the top or are swept. */
  readonly isCancelled: boolean;
}

/** A binary min-heap of timers. */
export class TimerHeap<T extends HeapEntry> {
  #entries: T[] = [];
  #cancelled = 0;

  push(entry: T): void {
    this.#entries.push(entry);
    this.#rise(this.#entries.length - 1);
  }

  /** Returns the next entry that isn't cancelled, without removing it. */
  peek(): T | undefined {
    for (;;) {
      const top = this.#entries[0];
      if (top === undefined || !top.isCancelled) return top;
      this.#removeTop();
      this.#cancelled--;
    }
  }

  /** Removes and returns the entry that {@link peek} would return. */
  pop(): T | undefined {
    const top = this.peek();
    if (top !== undefined) this.#removeTop();
    return top;
  }

  /** Call this for each cancelled entry. They are swept once they make up half of the heap. */
  noteCancelled(): void {
    this.#cancelled++;
    if (this.#cancelled < 64 || this.#cancelled * 2 < this.#entries.length) return;
    const live = this.#entries.filter((entry) => !entry.isCancelled);
    this.#entries = [];
    this.#cancelled = 0;
    for (const entry of live) this.push(entry);
  }

  clear(): void {
    this.#entries = [];
    this.#cancelled = 0;
  }

  /** The number of entries, including cancelled ones. */
  get size(): number {
    return this.#entries.length;
  }

  #removeTop(): void {
    const last = this.#entries.pop();
    if (last === undefined || this.#entries.length === 0) return;
    this.#entries[0] = last;
    this.#sink();
  }

  #rise(start: number): void {
    let index = start;
    while (index > 0) {
      const parent = (index - 1) >> 1;
      if (!this.#isBefore(index, parent)) return;
      this.#swap(index, parent);
      index = parent;
    }
  }

  #sink(): void {
    let index = 0;
    for (;;) {
      const left = 2 * index + 1;
      let first = index;
      if (this.#isBefore(left, first)) first = left;
      if (this.#isBefore(left + 1, first)) first = left + 1;
      if (first === index) return;
      this.#swap(index, first);
      index = first;
    }
  }

  #isBefore(a: number, b: number): boolean {
    const one = this.#entries[a];
    const other = this.#entries[b];
    if (one === undefined || other === undefined) return false;
    return one.dueMs < other.dueMs || (one.dueMs === other.dueMs && one.sequence < other.sequence);
  }

  #swap(a: number, b: number): void {
    const one = this.#entries[a];
    const other = this.#entries[b];
    if (one === undefined || other === undefined) return;
    this.#entries[a] = other;
    this.#entries[b] = one;
  }
}
