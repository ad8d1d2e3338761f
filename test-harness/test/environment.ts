/* The environment of our own tests. It's the same on every machine, whatever the user's shell has set. */
import { chmodSync, mkdtempSync, realpathSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

/** The user's preferences, which would change what a command prints or does. */
const PERSONAL = [
  /^(LANGUAGE|LC_\w+|COLUMNS)$/,
  // A commit hook sets these. A test's own commits would then go into the user's repository.
  /^GIT_(DIR|COMMON_DIR|WORK_TREE|INDEX_FILE|OBJECT_DIRECTORY|PREFIX)$/,
  // With this, `fetch` asks the user's proxy for the servers that a test has started.
  /^NODE_USE_ENV_PROXY$/,
];

/** A Unix socket's path has at most 103 bytes, and the tests and Chromium add up to 70 to this. macOS's has 56. */
const LONGEST_TEMPORARY_BYTES = 32;

/**
 * Creates the parent of all temporary folders, and returns its real path. On macOS a link leads to the temporary
 * folder, and a program that enters it sees only the real path. It's deleted on exit, so tests needn't clean up.
 */
function makeTemporary(): string {
  const usual = realpathSync(tmpdir());
  const isTooLong = process.platform !== 'win32' && Buffer.byteLength(usual) > LONGEST_TEMPORARY_BYTES;
  const folder = mkdtempSync(join(isTooLong ? realpathSync('/tmp') : usual, 'lockstep-tests-'));
  // Sandboxed children run as another user, and load programs from this folder.
  chmodSync(folder, 0o711);
  process.on('exit', () => rmSync(folder, { recursive: true, force: true, maxRetries: 10 }));
  return folder;
}

/** Removes the user's preferences from this process, whose workers inherit them. Returns the tests' own variables. */
export function prepareEnvironment(): Record<string, string> {
  for (const name of Object.keys(process.env))
    if (PERSONAL.some((pattern) => pattern.test(name))) delete process.env[name];
  // vitest loads its settings once per project, and all projects share the folder.
  const temporary = (process.env['LOCKSTEP_TESTS_FOLDER'] ??= makeTemporary());
  return {
    TMPDIR: temporary,
    LANG: 'C.UTF-8',
    // The user's git may sign each commit, run hooks or change line endings.
    GIT_CONFIG_GLOBAL: join(temporary, 'gitconfig'),
    GIT_CONFIG_NOSYSTEM: '1',
  };
}
