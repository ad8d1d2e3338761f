import type { Counters } from '../suite/counters.ts';

/** A node's running totals. */
export class NodeCounters implements Counters {
  calls = 0;
  messages = 0;
  bytes = 0;
  events = 0;
  timers = 0;
  diskWrites = 0;
  diskBytes = 0;

  /** Adds up several accounts. */
  static sum(accounts: readonly Counters[]): Counters {
    const sum = new NodeCounters();
    for (const account of accounts) sum.add(account);
    return sum;
  }

  /** Adds another account's totals to this one. */
  add(other: Counters): void {
    this.calls += other.calls;
    this.messages += other.messages;
    this.bytes += other.bytes;
    this.events += other.events;
    this.timers += other.timers;
    this.diskWrites += other.diskWrites;
    this.diskBytes += other.diskBytes;
  }
}
