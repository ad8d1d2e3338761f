import { locateEntry } from '@lockstep/runs';
import { mkdtempSync, readdirSync, readFileSync, rmSync, statSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { discoverLabs, readSubmission, type LabInfo } from '@lockstep/test-harness/runner';
import { readRoster } from '../src/read/lists/roster.ts';
import { expectedSchema, findSubmissions, matchClass, type Expected, type Submission } from '../src/index.ts';
import { CLASS_SIZE, makeCanvasClass } from './canvas-class.ts';

const folder = mkdtempSync(join(tmpdir(), 'lockstep-canvas-'));
let raft: LabInfo;
let submissions: readonly Submission[] = [];
let expected: Expected;

beforeAll(async () => {
  makeCanvasClass(folder);
  const labs = await discoverLabs();
  const found = labs.find(({ id }) => id === 'raft');
  if (found === undefined) throw new Error('there is no Raft lab');
  raft = found;
  const paths = [join(folder, 'submissions')];
  submissions = (await findSubmissions({ readSubmission }, paths, labs, [raft])).submissions;
  expected = expectedSchema.parse(JSON.parse(readFileSync(join(folder, 'expected.json'), 'utf8')));
});

afterAll(() => rmSync(folder, { recursive: true, force: true }));

describe('a class as Canvas exports it', () => {
  test('has forty students with one archive each', () => {
    expect(readdirSync(join(folder, 'submissions'))).toHaveLength(CLASS_SIZE);
    expect(submissions.map(({ name }) => name)).toEqual(
      Array.from({ length: CLASS_SIZE }, (_, i) => `${10_000 + i}`),
    );
    expect(submissions.filter(({ isMarkedLate }) => isMarkedLate).length).toBe(4);
    expect(submissions.every(({ problem }) => problem === undefined)).toBe(true);
  });

  test('matches each archive to the roster, and finds the absent student', () => {
    const { absent, doubt } = matchClass(submissions, readRoster(join(folder, 'roster.csv')).roster);
    expect({ absent: absent.map(({ name }) => name), doubt }).toEqual({
      absent: ['10040'],
      doubt: undefined,
    });
  });

  test('has a 200 MB zip bomb in less than 1 MB', () => {
    const bomb = readdirSync(join(folder, 'submissions')).find((name) => name.endsWith('bomb.zip')) ?? '';
    expect(statSync(join(folder, 'submissions', bomb)).size).toBeLessThan(1_000_000);
  });

  test('gives a one-sentence reason for each unreadable archive', async () => {
    const reasons: Record<string, string> = {};
    for (const { name, handin } of submissions) {
      const wanted = expected.submissions[name]?.['raft'];
      const read = await readSubmission(handin);
      if (read.ok) {
        expect(locateEntry(raft, read.sources).sources !== undefined, name).toBe(
          wanted?.status !== 'missing',
        );
        continue;
      }
      expect(wanted?.status, `${name}: ${String(read.message)}`).toBe('refused');
      expect(String(read.message)).toMatch(/^[^\n]+\.$/);
      // The rest of the message comes from a library and may change.
      reasons[handin.path.split('_').at(-1) ?? ''] = String(read.message).slice(0, 70);
    }
    expect(reasons).toMatchInlineSnapshot(`
      {
        "climbs.zip": ""../../escaped.ts" points outside the archive; create the archive from",
        "corrupt.tgz": ""nguyễnanh_10039_90039_corrupt.tgz" is damaged: invalid distance too f",
        "corrupt.zip": ""oconnorsean_10016_90016_corrupt.zip" is damaged: End of central direc",
        "link.tgz": ""data.json" is a link; hand in the file itself.",
        "nothing.zip": ""lixiaoming_10033_90033_nothing.zip" is empty (0 bytes).",
        "secret.zip": ""disk-writer.ts" is encrypted; hand in an archive without a password.",
      }
    `);
  });
});
