import { spawnSync } from 'node:child_process';
import { cpSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { REPO_ROOT } from '@lockstep/test-harness/runner';
import { expect, test } from 'vitest';
import { z } from 'zod';
import { tarballManifest } from '../../cli/src/system/manifest.ts';
import { emptyFolder } from './installed.ts';

const words = z.record(z.string(), z.string());
const manifest = z
  .object({
    bin: words,
    dependencies: words,
    scripts: words,
    files: z.array(z.string()),
    packageManager: z.string(),
  })
  .parse(JSON.parse(readFileSync(join(REPO_ROOT, 'package.json'), 'utf8')));

test('the repository declares both commands, because npm 12 runs no script that could add one', () => {
  expect(Object.keys(manifest.bin)).toEqual(['lockstep', 'lockstep-cli']);
  expect(Object.keys(manifest.scripts).filter((name) => name.endsWith('install'))).toEqual([]);
});

test('a tarball has the same commands, and runs no script when it is installed', () => {
  const packed = tarballManifest(manifest);
  expect(packed.bin).toEqual(manifest.bin);
  expect(packed).not.toHaveProperty('scripts');
});

test('an installation from a git URL without scripts names the cause and points to the tarball', () => {
  const launcher = join(emptyFolder(), 'node_modules/lockstep/tools/cli/bin/lockstep.mjs');
  cpSync(join(REPO_ROOT, 'tools/cli/bin/lockstep.mjs'), launcher);
  const { status, stderr } = spawnSync(process.execPath, [launcher, 'labs'], { encoding: 'utf8' });
  expect(stderr).toMatch(/^lockstep: .*--ignore-scripts.*tarball/);
  expect(status).toBe(3);
});

test.each([
  ['pack', 'the checkout', true],
  ['publish', 'the checkout', true],
  ['install', 'another project', true],
  ['ci', 'another project', true],
  ['install', 'the checkout', false],
  ['install-ci-test', 'the checkout', false],
])('npm %s in %s tries to build the package: %s', (command, place, builds) => {
  const cwd = emptyFolder();
  const env = { npm_command: command, npm_config_local_prefix: place === 'the checkout' ? cwd : REPO_ROOT };
  const script = join(REPO_ROOT, 'tools/cli/bin/prepare.mjs');
  const { status, stderr } = spawnSync(process.execPath, [script], { cwd, env, encoding: 'utf8' });
  expect([status, stderr.includes('Run "npm ci"')]).toEqual([Number(builds), builds]);
});

test('an unpacked tarball has its prepare script, which has nothing left to build', () => {
  const cwd = emptyFolder();
  for (const path of manifest.files.filter((one) => one.startsWith('tools/cli/bin/')))
    cpSync(join(REPO_ROOT, path), join(cwd, path));
  const { status } = spawnSync(process.execPath, ['tools/cli/bin/prepare.mjs'], { cwd, env: {} });
  expect(status).toBe(0);
});

test('the package needs exact versions', () => {
  for (const version of Object.values(manifest.dependencies)) expect(version).toMatch(/^\d+\.\d+\.\d+$/);
});

test('other package managers, which would install only part of a checkout, are told to use npm', () => {
  expect(manifest.packageManager).toMatch(/^npm@/);
});
