import { copyWhole, writeWhole } from '@lockstep/files';
import { solutionTypes, submissionCompilerOptions } from '@lockstep/cli/labs/submission-types';
import { REPO_ROOT } from '@lockstep/test-harness/runner';
import { spawnSync } from 'node:child_process';
import { mkdtempDisposableSync, readdirSync, statSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, join } from 'node:path';
import { unpack } from './folders.ts';

const FORMAT = ['-c', join(REPO_ROOT, '.oxfmtrc.json'), '**/*.ts'];
const NODE_TYPES = join(REPO_ROOT, 'node_modules/@types');
const LINT = [
  ...[
    'correctness',
    'eqeqeq',
    'prefer-const',
    'no-explicit-any',
    'no-non-null-assertion',
    'ban-ts-comment',
    // A lost promise hides its error, and a learner would copy that habit.
    'no-floating-promises',
    'no-misused-promises',
    'await-thenable',
    'prefer-promise-reject-errors',
  ].flatMap((rule) => ['-D', rule]),
  // Unfinished code has declarations that only a later step uses.
  ...['no-unused-vars', 'no-unused-private-class-members'].flatMap((rule) => ['-A', rule]),
  // A starter writes `void args` for a parameter that it doesn't use yet.
  '--allow=no-meaningless-void-operator',
  '--type-aware',
  '--format=unix',
];

/** Formats an unpacked solution, and throws if it has a syntax error. */
export function format(folder: string): void {
  // The formatter skips whatever Git or our settings ignore, such as tmp. So it works on a copy.
  using copy = mkdtempDisposableSync(join(tmpdir(), 'lockstep-steps-'));
  const paths = readdirSync(folder, { recursive: true, encoding: 'utf8' }).filter((path) =>
    statSync(join(folder, path)).isFile(),
  );
  for (const path of paths) copyWhole(join(folder, path), join(copy.path, path), { isScratch: true });
  const [problem] = problemsOf(copy.path, 'oxfmt/bin/oxfmt', FORMAT);
  if (problem !== undefined) throw new Error(problem);
  for (const path of paths) copyWhole(join(copy.path, path), join(folder, path));
}

/** Type-checks every step of these labs as a student's editor would, lints it and checks its format. */
export function checkStyle(labFolders: readonly string[]): string[] {
  using folder = mkdtempDisposableSync(join(tmpdir(), 'lockstep-steps-'));
  for (const lab of labFolders) unpack(lab, join(folder.path, basename(lab)));
  // Outside the folder, because the linter and the formatter would check them too.
  using types = mkdtempDisposableSync(join(tmpdir(), 'lockstep-types-'));
  const api = types.path;
  for (const [name, text] of Object.entries(solutionTypes()))
    writeWhole(join(api, name), text, { isScratch: true });
  const compilerOptions = submissionCompilerOptions(api);
  const configure = (settings: object): void =>
    writeWhole(join(folder.path, 'tsconfig.json'), JSON.stringify(settings), { isScratch: true });
  configure({ compilerOptions, include: ['**/*.ts', join(api, 'globals.d.ts')] });
  const typeErrors = problemsOf(folder.path, 'typescript-native/bin/tsc', [
    '--pretty',
    'false',
    '--checkers',
    '1',
  ]);
  // The linter recognizes `Promise` and `Error` only if the compiler's own library declares them.
  const standard = { noLib: false, lib: ['ESNext'], types: ['node'], typeRoots: [NODE_TYPES] };
  configure({ compilerOptions: { ...compilerOptions, ...standard }, include: ['**/*.ts'] });
  return [
    ...typeErrors,
    ...problemsOf(folder.path, 'oxlint/bin/oxlint', LINT),
    ...problemsOf(folder.path, 'oxfmt/bin/oxfmt', ['--check', ...FORMAT]),
  ];
}

function problemsOf(cwd: string, program: string, args: readonly string[]): string[] {
  const script = join(REPO_ROOT, 'node_modules', program);
  const { status, stdout, stderr } = spawnSync(process.execPath, [script, ...args], {
    cwd,
    encoding: 'utf8',
    // The linter looks for its type-aware part above the current folder, and this one is temporary.
    env: { ...process.env, OXLINT_TSGOLINT_PATH: join(REPO_ROOT, 'node_modules/.bin/tsgolint') },
  });
  return status === 0 ? [] : [`${basename(program)}:\n${stdout}${stderr}`.trim()];
}
