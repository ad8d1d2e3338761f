import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { lockstep, makeFolder } from './run-cli.ts';

test('an exported site has our solutions only while the teacher asks for them', async () => {
  const cwd = makeFolder();
  const assets = join(cwd, 'public/assets');
  async function build(...flags: string[]) {
    const { status, err } = await lockstep(['site', '--out', 'public', '--labs', 'mapreduce', ...flags], {
      cwd,
    });
    expect(status, err).toBe(0);
    const names = readdirSync(assets);
    const page = names.find((name) => name.startsWith('en-mapreduce-')) ?? '';
    const { solved } = JSON.parse(readFileSync(join(assets, page), 'utf8')) as { solved: string[] };
    const kinds = names.flatMap((name) => /^(mistakes|reference|solution|steps)-/.exec(name)?.[1] ?? []);
    return { kinds: [...new Set(kinds)].sort(), hasSteps: solved.length > 0 };
  }

  expect(await build('--with-solutions')).toEqual({
    kinds: ['mistakes', 'reference', 'solution', 'steps'],
    hasSteps: true,
  });
  expect(await build()).toEqual({ kinds: [], hasSteps: false });
}, 120_000);
