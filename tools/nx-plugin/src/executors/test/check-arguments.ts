import { spawnSync } from 'node:child_process';
import { fileURLToPath } from 'node:url';
import { parseCLI } from 'vitest/node';

/** The executor chooses the folder and the projects itself, and ends after one run. */
const FIXED = ['root', 'mode', 'project', 'watch'] as const;

/** Says why `nx test` can't use these arguments, or returns `undefined` if it can. */
export function refusalOf(args: readonly string[], project: string, root: string): string | undefined {
  if (args.length === 0) return undefined;
  const { options } = parseCLI(['vitest', 'run', ...args]);
  const fixed = FIXED.find((name) => options[name] !== undefined && options[name] !== false);
  if (fixed !== undefined)
    return `nx test can't use --${fixed}. Run "npx vitest --project ${project}" with it instead.`;

  // `parseCLI` accepts any option. Only vitest's program checks them, and `list` does that without running a test.
  const vitest = fileURLToPath(new URL('vitest.mjs', import.meta.resolve('vitest/package.json')));
  const { status, stderr } = spawnSync(
    process.execPath,
    [vitest, 'list', '--filesOnly', '--mode=together', ...args],
    {
      cwd: root,
      encoding: 'utf8',
    },
  );
  // Any other error will come up again in the run itself.
  const reason = status === 0 ? undefined : /^CACError: (.*)/m.exec(stderr)?.[1];
  if (reason === undefined) return undefined;
  return [
    `vitest refuses the arguments: ${reason}`,
    "nx test runs the project's own tests, with vitest's options. To run a lab's graded tests with the options of",
    'lockstep test, use nx lab, as in: npx nx lab raft --impl work/raft',
  ].join('\n');
}
