/* Reads the history of a student's clone. */
import { writeWhole } from '@lockstep/files';
import { spawnSync } from 'node:child_process';
import { lstatSync, mkdirSync, mkdtempDisposableSync, readFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

const GIT_TIMEOUT_MS = 60_000;

/** Git's output may be this long. A submission's own limits are far lower. */
const MAX_OUTPUT_BYTES = 256 << 20;

/** Without these, a student's `.gitattributes` could leave files out of an archive, or rewrite them. */
const PLAIN_FILES = '* -export-ignore -export-subst -ident -text -working-tree-encoding\n';

/** A commit, with the time that its committer's clock showed. */
export interface Commit {
  readonly id: string;
  readonly atMs: number;
}

/** A folder that may be a clone. If it isn't, or Git is missing, it has no commits. */
export class Repository {
  readonly #folder: string;

  constructor(clone: string) {
    this.#folder = join(clone, '.git');
  }

  /** The commit that is checked out. */
  get head(): Commit | undefined {
    return this.#history(this.#headId(), '--max-count=1')[0];
  }

  /** Returns the commit that a tag names. */
  tagged(tag: string): Commit | undefined {
    return this.#history(this.#idOf(`refs/tags/${tag}`), '--max-count=1')[0];
  }

  /** Returns the state of the current branch at a time. A merged branch counts from the time of its merge. */
  lastUntil(untilMs: number): Commit | undefined {
    return this.#history(this.#headId(), '--first-parent').find(({ atMs }) => atMs <= untilMs);
  }

  /** Returns a commit's files as a gzipped tar archive. */
  archive({ id }: Commit): Buffer | undefined {
    return this.#git(['archive', '--format=tar.gz', id]);
  }

  #history(id: string | undefined, option: string): Commit[] {
    const output = id && this.#git(['rev-list', '--timestamp', option, id]);
    const lines = String(output).matchAll(/^(\d{1,11}) ([0-9a-f]{40})$/gm);
    return lines.map(([, seconds, commit = '']) => ({ id: commit, atMs: Number(seconds) * 1000 })).toArray();
  }

  /** A repository's configuration can run programs, so Git gets only its objects, in an empty repository of ours. */
  #git(args: readonly string[]): Buffer | undefined {
    using empty = mkdtempDisposableSync(join(tmpdir(), 'lockstep-git-'));
    mkdirSync(join(empty.path, 'refs'));
    const files = {
      HEAD: 'ref: refs/heads/main\n',
      shallow: this.#read('shallow'),
      'info/attributes': PLAIN_FILES,
    };
    for (const [name, text] of Object.entries(files))
      writeWhole(join(empty.path, name), text, { isScratch: true });
    const { status, stdout } = spawnSync('git', args, {
      cwd: empty.path,
      env: {
        PATH: process.env['PATH'],
        GIT_DIR: empty.path,
        GIT_OBJECT_DIRECTORY: join(this.#folder, 'objects'),
      },
      timeout: GIT_TIMEOUT_MS,
      maxBuffer: MAX_OUTPUT_BYTES,
    });
    return status === 0 ? stdout : undefined;
  }

  #headId(): string | undefined {
    const [, branch = 'HEAD'] = /^ref: (refs\/\S+)/.exec(this.#read('HEAD')) ?? [];
    return this.#idOf(branch);
  }

  #idOf(ref: string): string | undefined {
    if (ref.includes('..')) return undefined;
    const isPacked = (line: string): boolean => line.endsWith(` ${ref}`);
    const line = this.#read(ref) || this.#read('packed-refs').split('\n').find(isPacked);
    return /^[0-9a-f]{40}\b/.exec(line ?? '')?.[0];
  }

  #read(name: string): string {
    try {
      const path = join(this.#folder, name);
      return lstatSync(path).isFile() ? readFileSync(path, 'utf8') : '';
    } catch {
      return '';
    }
  }
}
