import { DiskError } from '@lockstep/api';

/** Acknowledged data is damaged or missing, so a restart won't help. */
export class CorruptDiskError extends DiskError {}
