import { writeWhole } from '@lockstep/files';
import { applyBug, PatchError, type Bug } from '@lockstep/test-harness/load';
import type { LabInfo } from '@lockstep/test-harness/runner';
import { execFileSync, spawnSync } from 'node:child_process';
import { existsSync, mkdtempDisposableSync, readFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, dirname, join } from 'node:path';
import type { CataloguedBug } from '../../labs/catalogue.ts';
import { findLab } from '../../labs/choose.ts';
import { EXIT } from '../../terminal/exit.ts';
import { localize, type Io } from '../../terminal/io.ts';
import { msg, pluralize } from '@lockstep/sentences';
import { changesBetween } from './carry-over.ts';

/** The reference's source files, keyed by the names that bug files use. */
type Sources = ReadonlyMap<string, string>;

/** Maps a name in a bug file to the path of the reference's file. */
type PathOf = (name: string) => string;

/**
 * Updates bug files after the reference has changed. A bug that no longer applies gets a three-way merge. The merge
 * base is the reference as of the bug file's last commit. The two sides are the bug and the current reference. Review
 * the rewritten files before you commit them.
 *
 * @param labs all labs, since a bug may be in a lower layer of `lab`.
 * @returns 1 if a bug couldn't be merged.
 */
export function refreshBugs(
  io: Io,
  labs: readonly LabInfo[],
  lab: LabInfo,
  catalogue: readonly CataloguedBug[],
): number {
  let [refreshed, lost] = [0, 0];
  for (const { file, bug } of catalogue) {
    const pathOf = pathsOf(bug.layer === undefined ? lab : findLab(labs, bug.layer));
    const current = sourcesNamedBy(bug, (name) => readIfThere(pathOf(name)));
    if (applied(bug, current) !== undefined) continue;
    const outcome = carryOver(bug, current, earlierSources(bug, file, pathOf));
    if (typeof outcome === 'string') {
      lost++;
      io.out(`${bug.id}: ${outcome}`);
      continue;
    }
    refreshed++;
    rewrite(file, outcome);
    io.out(
      localize(io, msg`${bug.id}: updated. Review the changes to ${basename(file)} before you commit them.`),
    );
  }
  const unchanged = catalogue.length - refreshed - lost;
  const bugs = pluralize(unchanged, 'bug');
  io.out(
    unchanged === 1
      ? localize(io, msg`${bugs} still applies, ${refreshed} updated, ${lost} to fix by hand.`)
      : localize(io, msg`${bugs} still apply, ${refreshed} updated, ${lost} to fix by hand.`),
  );
  return lost === 0 ? EXIT.ok : EXIT.failed;
}

/** Returns the bug's changes for the current sources, or a message if the merge fails. */
function carryOver(bug: Bug, current: Sources, earlier: Sources | undefined): Bug['changes'] | string {
  if (earlier === undefined) return 'its git history is missing (is this a shallow clone?). Fix it by hand.';
  const buggy = applied(bug, earlier);
  if (buggy === undefined) return "it didn't apply at its last commit either. Fix it by hand.";
  const changes: Bug['changes'] = [];
  for (const [name, base] of earlier) {
    const today = current.get(name);
    if (today === undefined) return `the reference no longer has the file ${name}. Fix it by hand.`;
    const merged = mergeThree(today, base, buggy.get(name) ?? base);
    if (merged === undefined) return `it conflicts with changes to ${name}. Fix it by hand.`;
    changes.push(...changesBetween(name, today, merged));
  }
  return changes.length === 0 ? 'the bug is now empty, because the reference does the same thing.' : changes;
}

/**
 * Resolves the file names in a bug file. A library's files have the library's name as a prefix. The reference's own
 * files have no prefix.
 */
function pathsOf({ reference, libraries }: LabInfo): PathOf {
  return (name) => {
    const library = Object.entries(libraries).find(([prefix]) => name.startsWith(`${prefix}/`));
    if (library === undefined) return join(dirname(reference), name);
    const [prefix, entry] = library;
    return join(dirname(entry), name.slice(prefix.length + 1));
  };
}

function sourcesNamedBy(bug: Bug, read: (name: string) => string | undefined): Sources {
  const names = [...new Set(bug.changes.map(({ file }) => file))];
  return new Map(
    names.flatMap((name) => {
      const text = read(name);
      return text === undefined ? [] : [[name, text] as const];
    }),
  );
}

function applied(bug: Bug, sources: Sources): Sources | undefined {
  try {
    return applyBug(bug, sources);
  } catch (error) {
    if (error instanceof PatchError) return undefined;
    throw error;
  }
}

/** The reference as of the commit that last changed the bug file. */
function earlierSources(bug: Bug, file: string, pathOf: PathOf): Sources | undefined {
  const commit = git(dirname(file), ['log', '-1', '--format=%H', '--', basename(file)])?.trim();
  if (commit === undefined || commit === '') return undefined;
  return sourcesNamedBy(bug, (name) => {
    const path = pathOf(name);
    return git(dirname(path), ['show', `${commit}:./${basename(path)}`]);
  });
}

function git(folder: string, args: readonly string[]): string | undefined {
  try {
    return execFileSync('git', args, { cwd: folder, encoding: 'utf8', stdio: ['ignore', 'pipe', 'ignore'] });
  } catch {
    return undefined;
  }
}

/** Returns the merged text, or `undefined` on a conflict. */
function mergeThree(ours: string, base: string, theirs: string): string | undefined {
  using folder = mkdtempDisposableSync(join(tmpdir(), 'lockstep-refresh-'));
  const files = [ours, base, theirs].map((text, i) => {
    const path = join(folder.path, String(i));
    writeWhole(path, text, { isScratch: true });
    return path;
  });
  const { status, stdout } = spawnSync('git', ['merge-file', '-p', ...files], { encoding: 'utf8' });
  return status === 0 ? stdout : undefined;
}

function readIfThere(path: string): string | undefined {
  return existsSync(path) ? readFileSync(path, 'utf8') : undefined;
}

/** Replaces the changes in a bug file and keeps its other fields. */
function rewrite(file: string, changes: Bug['changes']): void {
  const data: unknown = JSON.parse(readFileSync(file, 'utf8'));
  writeWhole(file, `${JSON.stringify({ ...(data as object), changes }, null, 2)}\n`);
}
