import { execFileSync } from 'node:child_process';
import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';

/** A student's repository. */
export class Clone {
  readonly path: string;

  constructor(path: string) {
    this.path = path;
    mkdirSync(path, { recursive: true });
    this.git(['init', '--quiet', '--initial-branch=main']);
  }

  git(args: readonly string[], at = '2026-01-01T00:00Z'): string {
    const env = { ...process.env, GIT_COMMITTER_DATE: at, GIT_AUTHOR_DATE: at };
    const who = ['-c', 'user.name=A', '-c', 'user.email=a@example.edu'];
    return execFileSync('git', [...who, ...args], { cwd: this.path, env, encoding: 'utf8' }).trim();
  }

  /** Returns the commit's id. */
  commit(at: string, files: Readonly<Record<string, string>>): string {
    for (const [name, text] of Object.entries(files)) {
      mkdirSync(dirname(join(this.path, name)), { recursive: true });
      writeFileSync(join(this.path, name), text);
    }
    this.git(['add', '.']);
    this.git(['commit', '--quiet', '--allow-empty', '--message', at], at);
    return this.git(['rev-parse', 'HEAD']);
  }
}
