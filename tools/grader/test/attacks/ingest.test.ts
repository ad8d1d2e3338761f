import { execFileSync } from 'node:child_process';
import { existsSync, lstatSync, mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { readSubmission } from '@lockstep/test-harness/runner';
import { expect, test } from 'vitest';
import { makeTar, type ArchiveEntry } from '../../../../test-harness/runner/test/submission/make-archive.ts';
import { temporaryFolder } from './support.ts';
import { inEnglish } from '../in-english.ts';

const ENTRY: ArchiveEntry = { name: 'relay.ts', content: 'export default () => ({});' };
const ESCAPED = { name: 'lib/escaped.ts', content: 'x' };

/** Archives that escape their folder, and the files that they create when unpacked. */
const ATTACKS = [
  {
    leaves: 'escaped.ts',
    refusal: /points outside the archive/,
    entries: [ENTRY, { ...ESCAPED, name: '../escaped.ts' }],
  },
  {
    leaves: 'in/data.json',
    refusal: /"data\.json" is a link/,
    entries: [ENTRY, { name: 'data.json', linkTo: '../secret.json' }],
  },
  { leaves: 'escaped.ts', refusal: /"lib" is a link/, entries: [{ name: 'lib', linkTo: '..' }, ESCAPED] },
];

test.each(ATTACKS)('the archive reader keeps $leaves from being written', async (attack) => {
  const { leaves, refusal, entries } = attack;
  const outside = temporaryFolder();
  const path = join(outside, 'in.tar');
  writeFileSync(path, makeTar(entries));
  expect(inEnglish(await readSubmission({ name: 'in', path }))).toMatchObject({
    ok: false,
    message: expect.stringMatching(refusal) as string,
  });
  expect(existsSync(join(outside, leaves))).toBe(false);
  // The control: a tool that trusts the archive.
  mkdirSync(join(outside, 'in'));
  execFileSync('tar', ['-xPf', path, '-C', join(outside, 'in')], { stdio: 'ignore' });
  expect(lstatSync(join(outside, leaves), { throwIfNoEntry: false })).toBeDefined();
});
