import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { median, print } from '../measure.ts';
import { measure, type Op } from './load.ts';
import { startLockstep, type ClusterModule } from './lockstep.ts';

const ROUNDS = 5;
const SIZE = { system: 'kv', servers: 3 } as const;

/** The options of {@link compareCheckouts}. */
export interface Comparison {
  /** The top of the other checkout, with its dependencies installed. */
  readonly other: string;
  readonly folder: string;
  readonly inFlight: number;
  /** How long each round lasts. */
  readonly ms: number;
}

/** Prints both checkouts' puts and gets per second. They run at once, so the machine's load affects them alike. */
export async function compareCheckouts({ other, folder, inFlight, ms }: Comparison): Promise<void> {
  const cluster = (await import(
    pathToFileURL(join(other, 'tools/cluster/src/index.ts')).href
  )) as ClusterModule;
  await using theirs = await startLockstep(join(folder, 'theirs'), SIZE, { cluster });
  await using ours = await startLockstep(join(folder, 'ours'), SIZE);
  for (const op of ['put', 'get'] satisfies Op[]) {
    const ratios: number[] = [];
    // Round 0 warms up the servers.
    for (let round = 0; round <= ROUNDS; round++) {
      const [before, after] = await Promise.all([
        measure(theirs, op, inFlight, ms),
        measure(ours, op, inFlight, ms),
      ]);
      if (round === 0) continue;
      print(`${op}s/s: ${Math.round(before.perSecond)} → ${Math.round(after.perSecond)}`);
      ratios.push(after.perSecond / before.perSecond);
    }
    print(`${op}s at ${inFlight}: ${median(ratios).toFixed(2)} times the other checkout's`);
  }
}
