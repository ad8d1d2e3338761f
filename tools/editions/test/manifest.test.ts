import { execFileSync } from 'node:child_process';
import { cpSync, mkdirSync, readFileSync, readlinkSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { COMPARED_MAJORS, REPO_ROOT } from '@lockstep/test-harness/runner';
import { expect, test } from 'vitest';
import { z } from 'zod';
import { tarballManifest } from '../../cli/src/shared/manifest.ts';
import { emptyFolder } from './installed.ts';

const words = z.record(z.string(), z.string());
const manifest = z
  .object({ bin: words, dependencies: words, scripts: words, packageManager: z.string() })
  .parse(JSON.parse(readFileSync(join(REPO_ROOT, 'package.json'), 'utf8')));

test('the repository leaves the name lockstep to its workspace, where npx finds it quickly', () => {
  expect(Object.keys(manifest.bin)).toEqual(['lockstep-cli']);
});

test('a tarball has both commands, and runs no script when it is installed', () => {
  const packed = tarballManifest(manifest);
  expect(Object.keys(packed.bin ?? {})).toEqual(['lockstep', 'lockstep-cli']);
  expect(packed).not.toHaveProperty('scripts');
});

test('an installation from a git URL gets the command lockstep beside lockstep-cli', () => {
  const modules = join(emptyFolder(), 'node_modules');
  const script = join(modules, 'lockstep/tools/cli/bin/link-command.mjs');
  cpSync(join(REPO_ROOT, 'tools/cli/bin/link-command.mjs'), script);
  mkdirSync(join(modules, '.bin'));
  symlinkSync('../lockstep/tools/cli/bin/lockstep.mjs', join(modules, '.bin/lockstep-cli'));
  writeFileSync(join(modules, '.bin/lockstep-cli.cmd'), 'for Windows');
  execFileSync(process.execPath, [script], { env: {} });
  expect(readlinkSync(join(modules, '.bin/lockstep'))).toBe('../lockstep/tools/cli/bin/lockstep.mjs');
  expect(readFileSync(join(modules, '.bin/lockstep.cmd'), 'utf8')).toBe('for Windows');
});

test('the package needs exact versions', () => {
  for (const version of Object.values(manifest.dependencies)) expect(version).toMatch(/^\d+\.\d+\.\d+$/);
});

test('other package managers, which would install only part of a checkout, are told to use npm', () => {
  expect(manifest.packageManager).toMatch(/^npm@/);
});

test('this version of Node is known to give the same traces', () => {
  expect(COMPARED_MAJORS).toContain(Number(process.versions.node.split('.')[0]));
});
