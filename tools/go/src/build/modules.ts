import type { Sources } from '@lockstep/test-harness/load';
import { isUtf8 } from 'node:buffer';
import { spawnSync } from 'node:child_process';
import {
  existsSync,
  mkdtempDisposableSync,
  readdirSync,
  readFileSync,
  realpathSync,
  statSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, dirname, join, posix, sep } from 'node:path';
import { COURSE_PACKAGE } from '../source/course-files.ts';
import { filesIn, isCompiled, manifestsOf, type Files } from '../source/solution.ts';
import { replacementsIn } from '../source/replacements.ts';
import { environment, WALL_MS, writeFiles } from './compile.ts';
import { GO, type Toolchain } from './toolchain.ts';

/** Matches the import of a package whose path starts with a host's name, and maybe other strings. */
const REMOTE_IMPORT = /["`][\w.-]+\.[a-z]+(?:\/[\w./~+-]+)?["`][\s;)]/;
/** The folder in a `replace` directive. */
const REPLACEMENT = /(?<==>\s*)(?:"(?:[./\\]|\w:).*"|(?:[./\\]|\w:)\S*)/g;

/**
 * Adds what `go mod vendor` finds in the user's module cache. The cache has the modules if the user has ever built the
 * code. Go's errors don't matter here, because the build names each package that it misses.
 */
export function withCachedModules(sources: Sources, go: Toolchain): Sources {
  const { files } = sources;
  // MIT's own packages import a module too, but we don't compile them.
  const isNeeded = [...files].some(
    ([path, text]) =>
      isCompiled(path) && !COURSE_PACKAGE.test(posix.dirname(path)) && REMOTE_IMPORT.test(text),
  );
  const manifests = manifestsOf(files).filter(([, text]) => text.includes('require'));
  const hasReplacements = manifests.some(([, text]) => replacementsIn(text).length > 0);
  if (!(isNeeded || hasReplacements) || manifests.length === 0) return sources;
  const [all, unread] = [new Map(files), new Map(sources.unread)];
  using temporary = mkdtempDisposableSync(join(tmpdir(), 'lockstep-go-'));
  const [copy, empty] = [join(temporary.path, 'copy'), join(temporary.path, 'empty')];
  writeFiles(copy, files);
  writeFiles(empty, [['go.mod', '']]);
  for (const [manifest, text] of manifests) {
    const folder = posix.dirname(manifest);
    const moved = new Map<string, string>();
    const confined = text.replace(REPLACEMENT, (target) => {
      const path = target.replaceAll('"', '');
      if (!path.startsWith('.')) return JSON.stringify(empty);
      if (files.has(posix.join(folder, path, 'go.mod'))) return target;
      const place = inRepository(sources.root, posix.join(folder, path));
      if (place !== undefined) moved.set(place, path);
      return JSON.stringify(place ?? empty);
    });
    // The build doesn't insist on a newer Go either.
    const usable = confined.replace(/^go 1\.(\d+)\S*/m, (line, minor) =>
      Number(minor) < go.minor ? line : `go 1.${go.minor}.0`,
    );
    writeFiles(copy, [[manifest, usable]]);
    const binaries: string[] = [];
    const texts = vendor(join(copy, folder), go, temporary.path, binaries);
    for (const [name, contents] of texts) {
      const path = posix.join(folder, 'vendor', name);
      const isOwn = files.has(path) || (isCompiled(path) && filesIn(files, posix.dirname(path)).length > 0);
      // Go copies all files beside a package, and a student's own may be private.
      if (isOwn || (moved.size > 0 && !isCompiled(name) && name !== 'modules.txt')) continue;
      all.set(path, name === 'modules.txt' ? withOwnPaths(contents, moved) : contents);
      const reason = whyRefused(name, texts, binaries);
      if (reason !== undefined) unread.set(path, reason);
    }
  }
  return { ...sources, files: all, unread };
}

/**
 * Returns the real path of a module beside the submission's folder, if both are in one repository. Without Git, that is
 * the folder above MIT's `src`.
 */
function inRepository(root: string, path: string): string | undefined {
  if (!existsSync(join(root, path, 'go.mod'))) return undefined;
  let top = root;
  while (!existsSync(join(top, '.git')) && top !== dirname(top)) top = dirname(top);
  if (top === dirname(top)) top = basename(root) === 'src' ? dirname(root) : root;
  const place = realpathSync(join(root, path));
  return place.startsWith(top + sep) ? place : undefined;
}

/** Go accepts a vendor folder only if its list has the same paths as go.mod. */
function withOwnPaths(list: string, moved: ReadonlyMap<string, string>): string {
  return list.replace(/(?<==> ).+/g, (place) => moved.get(place) ?? place);
}

/** A submission has only text. A module can do without its logo, but not without a file that it embeds. */
function whyRefused(name: string, texts: Files, binaries: readonly string[]): string | undefined {
  const binary = binaries.find((path) => path.startsWith(`${posix.dirname(name)}/`));
  if (binary === undefined || !/^\s*\/\/go:embed /m.test(texts.get(name) ?? '')) return undefined;
  const module = texts
    .get('modules.txt')
    ?.match(/(?<=^# )\S+/gm)
    ?.findLast((one) => name.startsWith(`${one}/`));
  return `embeds files, and ${posix.basename(binary)} isn't text. So Lockstep can't use the module ${module}`;
}

/** Vendors the module in a folder. Returns the text files of the result, and adds the others to `binaries`. */
function vendor(folder: string, go: Toolchain, temporary: string, binaries: string[]): Files {
  const env = { ...environment(go, temporary, join(temporary, 'cache')), GOMODCACHE: go.moduleCache };
  const run = (...args: string[]): string =>
    String(spawnSync(join(go.root, 'bin', GO), args, { cwd: folder, env, timeout: WALL_MS }).stdout);
  run('mod', 'vendor', '-e');
  const root = join(folder, 'vendor');
  const files = new Map<string, string>();
  for (const name of existsSync(root) ? readdirSync(root, { recursive: true, encoding: 'utf8' }) : []) {
    const bytes = statSync(join(root, name)).isFile() && readFileSync(join(root, name));
    if (bytes !== false && isUtf8(bytes)) files.set(name.replaceAll(sep, '/'), bytes.toString());
    else if (bytes !== false) binaries.push(name.replaceAll(sep, '/'));
  }
  const list = files.get('modules.txt') ?? '';
  // A vendor folder without packages would only keep Go from downloading them.
  if (!/^[^#\n]/m.test(list)) return new Map();
  if (/^##.* go /m.test(list)) return files;
  // For a go.mod before 1.17, Go doesn't write the modules' language versions. But it does read them.
  const versions = run('list', '-mod=mod', '-m', '-e', '-f', '{{.Path}} {{.GoVersion}}', 'all').split('\n');
  const annotated = list.replace(/^# (\S+ )v.*/gm, (line, module: string) => {
    const version = versions.find((one) => one.startsWith(module))?.slice(module.length) ?? '';
    return version === '' ? line : `${line}\n## go ${version}`;
  });
  return files.set('modules.txt', annotated);
}
