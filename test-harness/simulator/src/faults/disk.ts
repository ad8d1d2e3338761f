import type { Sentence } from '@lockstep/sentences';
import { say } from '../trace/words.ts';
import type { DiskModel } from './disk-model.ts';

/** Settings of a disk. */
export interface DiskOptions {
  /** The range of a write's duration in ms, including the sync. */
  readonly writeMs?: readonly [lo: number, hi: number];
  readonly readMs?: readonly [lo: number, hi: number];
  /** The probability that a write is rejected. */
  readonly failure?: number;
  /** The probability that an unconfirmed batch survives a crash. */
  readonly survival?: number;
  /** See `DiskModel.order`. */
  readonly order?: 'ordered' | 'reordered';
}

/**
 * Creates a disk model. By default, writes take 0.1-0.3 ms and never fail, and half of the unconfirmed batches
 * survive a crash, in order.
 */
export function disk(options: DiskOptions = {}): DiskModel {
  const {
    writeMs = [0.1, 0.3],
    readMs = [0.02, 0.1],
    failure = 0,
    survival = 0.5,
    order = 'ordered',
  } = options;
  const between = ([lo, hi]: readonly [number, number], draw: (n: number) => number): number =>
    Math.round(lo * 1000) + draw(Math.max(1, Math.round((hi - lo) * 1000) + 1));
  return {
    name: nameOf({ writeMs, failure, survival, order }),
    order,
    writeLatencyUs: (_bytes, draw) => between(writeMs, (n) => draw.below('latency', n)),
    readLatencyUs: (draw) => between(readMs, (n) => draw.below('latency', n)),
    writeFails: (draw) => draw.chance('failure', failure),
    // A draw of 0 must give the benign outcome, which here is that the batch survives.
    survives: (draw) => !draw.chance('fate', 1 - survival),
  };
}

/** Describes the disk's behavior. */
function nameOf({ writeMs, failure, survival, order }: Required<Omit<DiskOptions, 'readMs'>>): Sentence {
  const [lo, hi] = writeMs;
  const fate = survival === 0 ? say('none survives', {}) : say('some survive', { survival });
  const parts = [
    lo === hi ? say('writes take', { ms: lo }) : say('writes take about', { lo, hi }),
    ...(failure === 0 ? [] : [say('writes fail', { failure })]),
    order === 'ordered' ? fate : say('in any order', { fate }),
  ];
  return say('one by one', { parts });
}

/** A fast, reliable disk, for tests that aren't about disks. */
export function promptDisk(): DiskModel {
  return disk();
}

/** A disk with slow syncs, which exposes code that replies before its writes are durable. */
export function slowDisk(): DiskModel {
  return disk({ writeMs: [2, 20], survival: 0.3 });
}
