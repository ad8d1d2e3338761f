import { readdirSync, readFileSync } from 'node:fs';
import { basename, dirname, join, relative } from 'node:path';
import { fileURLToPath } from 'node:url';
import { describe, expect, test } from 'vitest';
import { filesIn } from '../src/files.ts';

const root = join(dirname(fileURLToPath(import.meta.url)), '../../..');

interface Manifest {
  readonly name: string;
  readonly version: string;
  readonly private?: boolean;
  readonly type?: string;
  readonly exports?: object;
  readonly dependencies?: Readonly<Record<string, string>>;
  readonly devDependencies?: Readonly<Record<string, string>>;
}

interface Lock {
  readonly packages: Readonly<
    Record<string, { readonly resolved?: string; readonly hasInstallScript?: boolean }>
  >;
}

function readJson<T>(path: string): T {
  return JSON.parse(readFileSync(join(root, path), 'utf8')) as T;
}

const folders = ['libs', 'labs', 'tools'].flatMap((group) =>
  readdirSync(join(root, group), { withFileTypes: true })
    .filter((item) => item.isDirectory())
    .map(({ name }) => `${group}/${name}`),
);
const manifests = [...folders, 'test-harness', 'test-harness/simulator', 'test-harness/runner'].map(
  (folder) => readJson<Manifest>(`${folder}/package.json`),
);

test('packages are private modules without a version', () => {
  for (const manifest of manifests)
    expect(manifest).toMatchObject({ version: '0.0.0', private: true, type: 'module' });
});

test("packages list their import paths, so that a new file isn't promised by accident", () => {
  for (const { name, exports = {} } of manifests)
    expect(Object.keys(exports).join(), name).not.toContain('*');
});

test('packages pin their dependencies', () => {
  for (const { name, dependencies, devDependencies } of [readJson<Manifest>('package.json'), ...manifests]) {
    for (const [needed, range] of Object.entries({ ...dependencies, ...devDependencies })) {
      const exact = needed.startsWith('@lockstep/') ? /^\*$/ : /^(npm:[a-z-]+@)?\d+\.\d+\.\d+$/;
      expect(range, `${name} needs ${needed}`).toMatch(exact);
    }
  }
});

test("no setting or script silences Node's warnings", () => {
  const silencer =
    /--(no-warnings|no-deprecation|disable-warning|redirect-warnings)\b|NODE_(NO|REDIRECT)_WARNINGS/;
  const files = filesIn(root).filter((path) =>
    /^[^.]*$|\.(env|npmrc|json|ya?ml|sh|py|[cm]?[jt]sx?|template)$/.test(basename(path)),
  );
  expect(files).toContain(join(root, '.env'));
  const silencing = files.filter(
    (path) => path !== import.meta.filename && silencer.test(readFileSync(path, 'utf8')),
  );
  expect(silencing.map((path) => relative(root, path))).toEqual([]);
});

describe('installing', () => {
  test('the lock file names no registry, so that any mirror works', () => {
    for (const [path, { resolved }] of Object.entries(readJson<Lock>('package-lock.json').packages)) {
      expect(resolved ?? '', path).not.toMatch(/^[a-z+]+:/);
    }
  });

  test('denies the install script of every dependency that has one', () => {
    const scripted = Object.entries(readJson<Lock>('package-lock.json').packages)
      .filter(([, entry]) => 'hasInstallScript' in entry)
      .map(([path]) => [path.split('node_modules/').at(-1), false]);
    expect(readJson<{ allowScripts: object }>('package.json').allowScripts).toEqual(
      Object.fromEntries(scripted),
    );
  });

  test('refuses an old version of Node', () => {
    const settings = readFileSync(join(root, '.npmrc'), 'utf8').split('\n');
    expect(settings).toContain('engine-strict=true');
    expect(readJson<{ engines: object }>('package.json').engines).toEqual({ node: '>=26' });
  });
});
