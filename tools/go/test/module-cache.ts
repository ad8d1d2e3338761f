import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { makeZip } from '../../../test-harness/runner/test/submission/make-archive.ts';
import { writeFiles } from '../src/build/compile.ts';

/** The files of each module, by names such as `example.org/ring@v1.0.0`. */
type Modules = Readonly<Record<string, Readonly<Record<string, string | Buffer>>>>;

/** Lets Go fill a module cache from a proxy in the same folder. Returns the cache, and the text of a go.sum. */
export function cacheWith(folder: string, modules: Modules): { moduleCache: string; sums: string } {
  const [proxy, moduleCache] = [join(folder, 'proxy'), join(folder, 'cache')];
  for (const [id, files] of Object.entries(modules)) {
    const [module = '', Version] = id.split('@');
    const entries = Object.entries(files).map(([name, content]) => ({ name: `${id}/${name}`, content }));
    writeFiles(join(proxy, module, '@v'), [
      [`${Version}.info`, JSON.stringify({ Version })],
      [`${Version}.mod`, files['go.mod'] ?? `module ${module}\n`],
      [`${Version}.zip`, makeZip(entries)],
    ]);
  }
  writeFiles(folder, [['go.mod', 'module user\ngo 1.24\n']]);
  const env = { ...process.env, GOPROXY: pathToFileURL(proxy).href, GOSUMDB: 'off', GOMODCACHE: moduleCache };
  for (const id of Object.keys(modules))
    execFileSync('go', ['get', '-modcacherw', id], { cwd: folder, env, stdio: 'pipe' });
  return { moduleCache, sums: readFileSync(join(folder, 'go.sum'), 'utf8') };
}
