import { disk } from '@lockstep/test-harness/faults';
import type { DiskModel } from '@lockstep/test-harness/faults';

/** How long a write to {@link lossyDisk} takes. This leaves room for a crash on every seed. */
export const LOSSY_WRITE_MS = 10;
/** A disk that is slow enough to crash during a write, and then loses that write. */
export const lossyDisk = (): DiskModel => disk({ writeMs: [LOSSY_WRITE_MS, LOSSY_WRITE_MS], survival: 0 });

/**
 * Keeps every write that was submitted before a crash. A test that crashes a server after its first effect, then after
 * its second, and so on, thus gets a crash between any two writes.
 */
export const retentiveDisk = (): DiskModel => disk({ survival: 1 });
