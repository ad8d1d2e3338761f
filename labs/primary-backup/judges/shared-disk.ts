import type { DiskRequest } from '@lockstep/api';
import { SECTOR_BYTES } from '@lockstep/guest-machine';
import { digest } from './digest.ts';
import type { Recorded, RecordedRequest } from './record.ts';

/**
 * Checks that the shared disk holds what a single machine would have written. That machine is the lineage (see
 * `Witness`), and its writes apply in order. While a write is in flight, its sectors may hold the old or the new
 * data. A failed write changes nothing.
 */
export class SharedDisk {
  readonly #sectors = new Map<number, string>();

  /** Records a write that the storage has executed. */
  executed(request: DiskRequest): void {
    for (const [sector, data] of sectorsOf(request)) this.#sectors.set(sector, data);
  }

  /** Returns the first sector with wrong contents, if any. */
  firstDifference(
    requests: ReadonlyMap<number, RecordedRequest>,
    inputs: readonly Recorded[],
  ): number | undefined {
    const isDone = new Map(
      inputs.flatMap(({ input }) => (input.kind === 'disk' ? [[input.id, input.ok]] : [])),
    );
    const expected = new Map<number, string>();
    const open = new Set<number>();
    for (const { request } of requests.values()) {
      if (request.operation !== 'write' || isDone.get(request.id) === false) continue;
      for (const [sector, data] of sectorsOf(request)) {
        expected.set(sector, data);
        if (isDone.has(request.id)) open.delete(sector);
        else open.add(sector);
      }
    }
    const all = new Set([...expected.keys(), ...this.#sectors.keys()]);
    return [...all].find((sector) => !open.has(sector) && expected.get(sector) !== this.#sectors.get(sector));
  }
}

/** Returns the sectors that a request writes, each with the digest of its data. */
export function sectorsOf({ sector, sectors, data }: DiskRequest): [sector: number, data: string][] {
  if (data === undefined) return [];
  return Array.from({ length: sectors }, (_, i) => [
    sector + i,
    digest(data.subarray(i * SECTOR_BYTES, (i + 1) * SECTOR_BYTES)),
  ]);
}
