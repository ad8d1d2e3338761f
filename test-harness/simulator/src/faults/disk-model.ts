import type { Sentence } from '@lockstep/sentences';

/**
 * Decides how a node's disk behaves. A model is pure and takes all randomness from `draw`. A draw of 0 is always the
 * most benign outcome.
 */
export interface DiskModel {
  /** A description with the model's parameters, for reports and failure files. */
  readonly name: string | Sentence;
  /** Which unconfirmed batches survive a crash: a prefix, or any subset. A batch never survives in part. */
  readonly order: 'ordered' | 'reordered';
  /**
   * The time until a write is confirmed, in µs. It's measured from when the write was submitted or the previous write
   * ended.
   */
  writeLatencyUs(bytes: number, draw: DiskDraw): number;
  /** The duration of a read, in µs. */
  readLatencyUs(draw: DiskDraw): number;
  /** True if this write is rejected. It may or may not have reached the disk. */
  writeFails(draw: DiskDraw): boolean;
  /** True if an unconfirmed batch survives a crash. */
  survives(draw: DiskDraw): boolean;
}

/** The random draws for one disk operation, keyed by node, boot and operation number. */
export interface DiskDraw {
  below(purpose: 'latency' | 'failure' | 'fate' | 'rejected-fate', n: number): number;
  chance(purpose: 'latency' | 'failure' | 'fate' | 'rejected-fate', p: number): boolean;
}
