/* Inside a work folder, a pass of our code would be taken for the learner's. */
import { hasOption } from '../executors/arguments.ts';
import { projectName, DEFAULT_WORK_FOLDER, WORK_TAG, enclosingWorkFolder } from './folders.ts';

/** With one of these, `nx lab raft` tests the user's code. */
const FOR_OWN_CODE = ['--impl', '--watch', '--advance'];

/** These targets of a lab work only on what the user names. */
const FOR_USERS = ['begin', 'grade'];

/** A target of one of our projects, and its arguments. */
export interface OurTask {
  readonly project: string;
  readonly target: string;
  readonly args: readonly string[];
}

/** Says why one of our tasks doesn't count when it's started in `cwd`, or returns `undefined` if it does. */
export function refusalInWork(
  root: string,
  cwd: string,
  { project, target, args }: OurTask,
): string | undefined {
  const folder = enclosingWorkFolder(root, cwd);
  const isOnOwnCode = target === 'lab' && FOR_OWN_CODE.some((flag) => hasOption(args, flag));
  if (folder === undefined || isOnOwnCode || FOR_USERS.includes(target)) return undefined;
  const own = ['test', 'typecheck'].includes(target) ? target : 'lab';
  return [
    `You're in ${folder}, but ${project}:${target} is about Lockstep's code, not yours.`,
    ...(folder === DEFAULT_WORK_FOLDER ? [] : [`For this folder, run: npx nx ${own} ${projectName(folder)}`]),
    `For all your work, run: npx nx run-many -t ${own} -p tag:${WORK_TAG}`,
    'For our code, go to the top of the clone.',
  ].join('\n');
}
