import type { KvClerk, KvEntry } from '@lockstep/api';
import { Clerks } from '../../src/redis/clerks.ts';

/** Sends all requests through this clerk, with a generous timeout. */
export function through<Clerk>(clerk: Clerk, patienceMs = 60_000): Clerks<Clerk> {
  return new Clerks(() => ({ clerk, end: () => undefined }), patienceMs);
}

/** An in-memory store that implements the clerk's contract. */
export class MemoryClerk implements KvClerk {
  readonly entries = new Map<string, KvEntry>();

  get(key: string): Promise<KvEntry> {
    return Promise.resolve(this.entries.get(key) ?? { value: '', version: 0 });
  }

  async put(key: string, value: string): Promise<number> {
    const version = (this.entries.get(key)?.version ?? 0) + 1;
    this.entries.set(key, { value, version });
    return version;
  }

  async append(key: string, value: string): Promise<number> {
    return this.put(key, (this.entries.get(key)?.value ?? '') + value);
  }

  async putIf(key: string, value: string, version: number): Promise<number | undefined> {
    return (this.entries.get(key)?.version ?? 0) === version ? this.put(key, value) : undefined;
  }
}
