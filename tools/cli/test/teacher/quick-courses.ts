/* Lets a test publish hundreds of courses. Their editions have only texts, and the grader compares no code. */
import { mkdirSync } from 'node:fs';
import { join } from 'node:path';
import { createSync } from 'tar';
import { afterAll, vi } from 'vitest';
import manifest from '../../../../package.json';
import type { Edition } from '../../src/commands/course/edition.ts';

const EDITION = '../../src/commands/course/edition.ts';
const WORK_SETTINGS = '../../src/labs/work-settings.ts';
const BASELINE = '../../src/grading/baseline.ts';

vi.resetModules();
vi.doMock('node:child_process', async (original) => {
  const real = await original<typeof import('node:child_process')>();
  const spawnSync = (file: string, args: string[], options: object): unknown =>
    args.some((arg) => arg.endsWith('prepare.ts')) ? { status: 0 } : real.spawnSync(file, args, options);
  return { ...real, spawnSync };
});
vi.doMock(EDITION, async (original) => ({ ...(await original<object>()), packEdition }));
vi.doMock(WORK_SETTINGS, async (original) => ({
  ...(await original<object>()),
  refreshTypes: () => undefined,
}));
vi.doMock(BASELINE, () => ({ baselineOf: () => ({ known: [], given: [] }) }));

// Test files share a process.
afterAll(() => {
  for (const path of ['node:child_process', EDITION, WORK_SETTINGS, BASELINE]) vi.doUnmock(path);
  vi.resetModules();
});

/** The helpers of `run-cli.ts`, for a command line with these mocks. */
export const cli = await import('../run-cli.ts');
/** The helpers of `small-term.ts`, likewise. */
export const term = await import('../small-term.ts');

const { referencePath } = await import('../../src/commands/course/edition.ts');
const { engine } = await import('@lockstep/runs');
engine.discoverLabs = () => Promise.resolve(term.labs);

/** The editions that were packed so far. */
export const packed: Edition[] = [];

function packEdition(_root: string, edition: Edition, target: string): Promise<string> {
  const { texts = new Map(), below } = edition;
  packed.push(edition);
  const needed = [...texts].filter(([path]) => /(course\.json|catalogue\.json|README\.md)$/.test(path));
  const files = {
    ...Object.fromEntries(needed),
    ...Object.fromEntries(below.map((lab) => [referencePath(lab), '{}'])),
    'package.json': JSON.stringify({ version: manifest.version }),
  };
  const name = 'lockstep-students-quick.tgz';
  mkdirSync(target, { recursive: true });
  createSync({ cwd: cli.makeFolder(files), file: join(target, name) }, Object.keys(files));
  return Promise.resolve(name);
}
