import type { ExecutorContext } from '@nx/devkit';
import { argumentsOf, hasOption, type PassedOptions } from '../arguments.ts';
import { runLockstep } from '../lockstep.ts';

/** Builds the arguments of `lockstep grade` for one lab. */
export function gradeArguments(lab: string, args: readonly string[]): string[] {
  // An assignment names its own lab, and the command refuses to get both.
  const which = hasOption(args, '--assignment') ? [] : ['--lab', lab];
  return ['grade', ...which, '--examples', `examples/submissions/${lab}`, ...args];
}

/** Runs `lockstep grade` on the project's lab. Without a path, it grades the lab's examples. */
export async function grade(options: PassedOptions, context: ExecutorContext): Promise<{ success: boolean }> {
  const { projectName: lab, root } = context;
  if (lab === undefined) throw new Error('Name a lab, as in: nx grade raft');
  return runLockstep(root, gradeArguments(lab, argumentsOf(options, context)));
}
