import type { Device } from '@lockstep/test-harness/suite';
import { LocalFiles, SharedFiles } from './file-stores.ts';
import { JobBoard } from './job-board.ts';

/** Creates a test's devices: the shared store, the local stores and the job board. */
export const devices = (): Readonly<Record<string, Device>> => ({
  shared: new SharedFiles(),
  local: new LocalFiles(),
  board: new JobBoard(),
});

/** The same devices with their concrete types, for the script. */
export interface LabDevices {
  readonly shared: SharedFiles;
  readonly local: LocalFiles;
  readonly board: JobBoard;
}

/** Narrows the result of {@link devices} to its concrete types. */
export function asLabDevices({ shared, local, board }: Readonly<Record<string, Device>>): LabDevices {
  if (shared instanceof SharedFiles && local instanceof LocalFiles && board instanceof JobBoard) {
    return { shared, local, board };
  }
  throw new TypeError("tests of this lab must use the lab's devices");
}
