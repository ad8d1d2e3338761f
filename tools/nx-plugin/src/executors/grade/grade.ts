import { existsSync } from 'node:fs';
import { join } from 'node:path';
import type { ExecutorContext } from 'nx/src/devkit-exports';
import { runLockstep } from '../lockstep.ts';

/** The options of `nx run <lab>:grade`. Each is passed to `lockstep grade` under the same name. */
export interface GradeOptions {
  readonly submissions?: readonly string[];
  readonly expect?: string;
  readonly seeds?: number;
  readonly jobs?: number;
  readonly out?: string;
}

/** Builds the arguments of `lockstep grade` for one lab. */
export function gradeArguments(
  lab: string,
  options: GradeOptions,
  exists: (path: string) => boolean,
): string[] {
  const examples = `examples/submissions/${lab}`;
  const isExamples = options.submissions === undefined || options.submissions.length === 0;
  const expected = options.expect ?? (isExamples ? `${examples}/expected.json` : undefined);
  const args = ['grade', ...(isExamples ? [examples] : (options.submissions ?? [])), '--lab', lab];
  if (expected !== undefined && (options.expect !== undefined || exists(expected)))
    args.push('--expect', expected);
  for (const name of ['seeds', 'jobs', 'out'] as const) {
    const value = options[name];
    if (value !== undefined) args.push(`--${name}`, String(value));
  }
  return args;
}

/** Grades submissions with the workspace's `lockstep`. */
export async function grade(options: GradeOptions, context: ExecutorContext): Promise<{ success: boolean }> {
  const lab = context.projectName;
  if (lab === undefined) throw new Error('Grade a lab: nx run <lab>:grade');
  const { root } = context;
  const args = gradeArguments(lab, options, (path) => existsSync(join(root, path)));
  return runLockstep(root, args);
}
