import { chmodSync, mkdirSync, mkdtempSync, rmSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { onTestFinished } from 'vitest';

/** An ordinary machine that differs from ours in every way that has broken a test. */
export interface OddMachine {
  /** An empty folder for the clone. Its path has a space, Chinese, a quote, brackets and our folders' names. */
  readonly clone: string;
  /** The link through which the user reaches the clone. */
  readonly link: string;
  /** The user's variables. */
  readonly env: Readonly<Record<string, string>>;
}

/** Folder names that mean something inside the clone. Above it, they must mean nothing. */
const OUR_NAMES =
  'old_node_modules/node_modules_old/dist/starter/fixtures/test/tools/libs/raft/src/work/labs';

/** Sets up an odd machine, until the test ends. */
export function oddMachine(): OddMachine {
  // Our own temporary folder is too deep: the tests would ignore a temporary folder below it.
  const top = mkdtempSync('/tmp/odd-');
  onTestFinished(() => rmSync(top, { recursive: true, force: true }));
  // Sandboxed children may run as another user.
  chmodSync(top, 0o755);

  const clone = join(top, OUR_NAMES, "my labs/实验 (Ann's) [1]/lockstep");
  mkdirSync(clone, { recursive: true });
  const link = join(top, 'course');
  symlinkSync(clone, link);

  mkdirSync(join(top, 'private'));
  symlinkSync(join(top, 'private'), join(top, 'tmp'));
  const env = {
    PWD: link,
    TMPDIR: join(top, 'tmp'),
    LANG: 'zh_CN.UTF-8',
    LC_MESSAGES: 'zh_CN.UTF-8',
    LANGUAGE: 'zh_CN:zh',
    TZ: 'Asia/Kathmandu',
    COLUMNS: '60',
  };
  return { clone, link, env };
}
