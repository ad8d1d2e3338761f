import type { ExecutorContext } from '@nx/devkit';
import type { PassedOptions } from '../arguments.ts';
import { runLockstep, type Outcome } from '../lockstep.ts';

/** Runs `lockstep new` on the project's lab. The target can't be called `new`, which is a command of Nx's. */
export async function begin({ args = [] }: PassedOptions, context: ExecutorContext): Promise<Outcome> {
  const { projectName: lab, root, cwd } = context;
  if (lab === undefined) throw new Error('Name a lab, as in: nx begin raft');
  return runLockstep(root, ['new', lab, ...args], cwd);
}
