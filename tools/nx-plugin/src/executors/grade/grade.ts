import type { ExecutorContext } from '@nx/devkit';
import { enclosingWorkFolder } from '../../learner/folders.ts';
import { argumentsOf, hasOption, type PassedOptions } from '../arguments.ts';
import { runLockstep, type Outcome } from '../lockstep.ts';

/** Builds the arguments of `lockstep grade` for one lab. */
export function gradeArguments(lab: string, args: readonly string[], isInWork = false): string[] {
  // An assignment names its own lab, and the command refuses to get both.
  const which = hasOption(args, '--assignment') ? [] : ['--lab', lab];
  // A learner would take the examples' result for their own.
  const examples = isInWork ? [] : ['--examples', `examples/submissions/${lab}`];
  return ['grade', ...which, ...examples, ...args];
}

/** Runs `lockstep grade` on the project's lab. Without a path, it grades the lab's examples. */
export async function grade(options: PassedOptions, context: ExecutorContext): Promise<Outcome> {
  const { projectName: lab, root, cwd } = context;
  if (lab === undefined) throw new Error('Name a lab, as in: nx grade raft');
  const isInWork = enclosingWorkFolder(root, cwd) !== undefined;
  return runLockstep(root, gradeArguments(lab, argumentsOf(options, context), isInWork));
}
