import { msg } from '@lockstep/sentences';
import { REPO_ROOT } from '@lockstep/test-harness/runner';
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { UsageError } from '../../terminal/exit.ts';

/**
 * Checks that this edition includes the reference MapReduce. The students' edition may leave it out.
 *
 * @throws {@link UsageError} if it doesn't.
 */
export function requireMapReduce(root: string = REPO_ROOT): void {
  if (existsSync(join(root, 'tools/mr'))) return;
  throw new UsageError(
    msg`This command needs the reference MapReduce, which isn't included in this copy of Lockstep because
      writing it is a lab.`,
  );
}
