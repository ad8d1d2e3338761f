import { rmSync, statSync } from 'node:fs';

/**
 * Up to 1.6.0, Dynamo's list of the servers that have had a disk stayed empty. Today's lists start with a line break.
 * This removes an empty list, so that it's rebuilt from the disks like a missing one.
 */
export function removeEmptyDynamoList(file: string): void {
  if (statSync(file, { throwIfNoEntry: false })?.size === 0) rmSync(file);
}
