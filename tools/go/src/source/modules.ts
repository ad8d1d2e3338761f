import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join, posix } from 'node:path';
import { filesIn, isCompiled, type Files } from './solution.ts';
import { importsOf, tokensOf } from './tokens.ts';

/** A line of go.mod that requires a module. No element of the path starts with a dot, so it stays inside the cache. */
const REQUIREMENT = /^\s*(?:require\s+)?"?(\w[\w.~-]*(?:\/\w[\w.~-]*)*)"?\s+(v\d[\w.+-]*)\s*(?:\/\/.*)?$/gm;
const PACKAGE = /^\w[\w.~-]*(?:\/\w[\w.~-]*)*$/;
const BY_VERSION = new Intl.Collator('en', { numeric: true });

/**
 * Adds the packages that a submission imports from Go's module cache, as `go mod vendor` would. The cache has them if
 * the user has ever built the code.
 */
export function withCachedModules(files: Files, cache: string): Files {
  const all = new Map(files);
  for (const [manifest, text] of files) {
    if (posix.basename(manifest) !== 'go.mod') continue;
    const modules = modulesOf(text, cache);
    if (modules.length === 0) continue;
    const seen = new Set<string>();
    // The loop also visits the files that it adds.
    for (const [path, source] of all) {
      if (!isCompiled(path)) continue;
      for (const { text: quoted } of importsOf(tokensOf(source))) {
        const wanted = quoted.slice(1, -1);
        if (seen.has(wanted) || !PACKAGE.test(wanted)) continue;
        seen.add(wanted);
        const vendor = posix.join(posix.dirname(manifest), 'vendor', wanted);
        const [module, root] = modules.find(([name]) => `${wanted}/`.startsWith(`${name}/`)) ?? [];
        if (module === undefined || root === undefined || filesIn(files, vendor).length > 0) continue;
        for (const [name, code] of readPackage(join(root, wanted.slice(module.length))))
          all.set(`${vendor}/${name}`, code);
      }
    }
  }
  return all;
}

/** Returns the folder of each module that a go.mod needs, longest name first. As in Go, the highest version wins. */
function modulesOf(manifest: string, cache: string): [module: string, folder: string][] {
  const folderOf = (module: string, version: string): string =>
    join(
      cache,
      `${module}@${version}`.replace(/[A-Z]/g, (letter) => `!${letter.toLowerCase()}`),
    );
  const replaced = new Set(
    [...manifest.matchAll(/(\S+)(?:[ \t]+v\S+)?[ \t]+=>/g)].map(([, module]) => module),
  );
  const versions = new Map<string, string>();
  // Before Go 1.17, a go.mod didn't list what its modules require in turn.
  const manifests = [manifest];
  for (const text of manifests) {
    for (const [, module = '', version = ''] of text.matchAll(REQUIREMENT)) {
      const folder = folderOf(module, version);
      const isHigher = BY_VERSION.compare(version, versions.get(module) ?? '') > 0;
      if (!isHigher || replaced.has(module) || !existsSync(folder)) continue;
      versions.set(module, version);
      if (existsSync(join(folder, 'go.mod'))) manifests.push(readFileSync(join(folder, 'go.mod'), 'utf8'));
    }
  }
  return [...versions]
    .sort(([a], [b]) => b.length - a.length)
    .map(([module, version]) => [module, folderOf(module, version)]);
}

function readPackage(folder: string): [name: string, code: string][] {
  if (!existsSync(folder)) return [];
  return readdirSync(folder, { withFileTypes: true })
    .filter((entry) => entry.isFile() && isCompiled(entry.name))
    .map(({ name }) => [name, readFileSync(join(folder, name), 'utf8')]);
}
