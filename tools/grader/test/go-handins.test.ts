import { discoverLabs, readSubmission } from '@lockstep/test-harness/runner';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { describe, expect, onTestFinished, test } from 'vitest';
import { makeTar } from '../../../test-harness/runner/test/submission/make-archive.ts';
import { mergeCorrection } from '../src/read/download/merge-correction.ts';
import { findSubmissions } from '../src/read/download/submissions.ts';
import { inEnglish } from './in-english.ts';

/** A value that isn't text becomes a tarball. */
type Tree = Readonly<Record<string, string | Readonly<Record<string, string>>>>;

function written(tree: Tree): string {
  const root = mkdtempSync(join(tmpdir(), 'lockstep-go-handins-'));
  onTestFinished(() => rmSync(root, { recursive: true }));
  for (const [path, contents] of Object.entries(tree)) {
    const file = join(root, path);
    mkdirSync(dirname(file), { recursive: true });
    if (typeof contents === 'string') writeFileSync(file, contents);
    else
      writeFileSync(
        file,
        gzipSync(makeTar(Object.entries(contents).map(([name, content]) => ({ name, content })))),
      );
  }
  return root;
}

/** Returns the files that would be graded for the only student, or the reason why none would. */
async function graded(tree: Tree, given = '.'): Promise<Tree | string | undefined> {
  const labs = await discoverLabs('raft');
  const { submissions } = await findSubmissions({ readSubmission }, [join(written(tree), given)], labs, labs);
  expect(submissions).toHaveLength(1);
  const [only] = submissions;
  const read = only && (await readSubmission(only.handin));
  return inEnglish(
    only?.problem ?? (read?.ok === true ? Object.fromEntries(read.sources.files) : read?.message),
  );
}

const [OLD, NEW, STORE] = ['package raft // old', 'package raft // new', 'package kvraft // new'];
const REPOSITORY = {
  'go.mod': 'module course',
  'raft1/raft.go': OLD,
  'raft1/server.go': OLD,
  'kvraft1/server.go': 'package kvraft',
};

describe.each([
  ['Blackboard', (day: number, file: string) => `Lab 3_ann_attempt_2026-10-0${day}-10-00-00_${file}`],
  ['Brightspace', (day: number, file: string) => `12345-678 - Ann Li - Oct ${day}, 2026 1011 PM/${file}`],
])('on %s', (_, on) => {
  test('later files in Go replace their namesakes in the last archive', async () => {
    const attempts = {
      [on(1, 'gone.go')]: OLD,
      [on(2, 'lab.tar.gz')]: REPOSITORY,
      [on(3, 'raft.go')]: NEW,
      [on(4, 'server.go')]: STORE,
    };
    expect(await graded(attempts)).toEqual({
      ...REPOSITORY,
      'raft1/raft.go': NEW,
      'kvraft1/server.go': STORE,
    });
  });

  test('single files of all attempts count, and a report alone changes nothing', async () => {
    const attempts = {
      [on(1, 'raft.go')]: OLD,
      [on(1, 'log.go')]: OLD,
      [on(2, 'raft (1).go')]: NEW,
      [on(3, 'report.pdf')]: '',
    };
    expect(await graded(attempts)).toEqual({ 'raft.go': NEW, 'log.go': OLD });
  });

  test('a renamed copy of an own file replaces it in the archive', async () => {
    const attempts = {
      [on(1, 'lab.tgz')]: { ...REPOSITORY, 'raft1/log.go': OLD },
      [on(2, 'log (1).go')]: NEW,
    };
    expect(await graded(attempts)).toEqual({ ...REPOSITORY, 'raft1/log.go': NEW });
  });

  test("a later attempt that can't be read isn't passed over", async () => {
    expect(await graded({ [on(1, 'raft.go')]: OLD, [on(2, 'raft.go.txt')]: NEW })).toContain('raft.go.txt');
  });
});

test.each([
  ['Canvas', 'liann_11_901_lab3a-handin-1.tar.gz', '.'],
  ['Canvas, as a second copy', 'liann_11_901_lab3a-handin.tar (1).gz', '.'],
  ['Moodle', 'Ann Li_901_assignsubmission_file_/lab3a-handin.tar.gz', '.'],
  ["Gradescope's export", 'submission_901234/lab3a-handin.tar.gz', '.'],
  ["Gradescope's autograder", 'submission/lab3a-handin.tar.gz', 'submission'],
])("the course's tarball is opened on %s", async (_, path, given) => {
  const metadata = {
    created_at: '2026-10-01T10:00:00Z',
    users: [{ name: 'A', email: 'a@example.org', sid: '1' }],
  };
  expect(
    await graded({ [path]: REPOSITORY, 'submission_metadata.json': JSON.stringify(metadata) }, given),
  ).toEqual(REPOSITORY);
});

test('single files of several packages get the folders that they import', async () => {
  const files = await graded({
    'liann_11_901_raft.go': NEW,
    'liann_11_902_rsm.go': 'package rsm\nimport raft "6.5840/raft1"',
    'liann_11_903_server.go': 'package kvraft\nimport (\n\t"6.5840/kvraft1/rsm"\n)',
  });
  expect(Object.keys(files ?? {})).toEqual(['raft1/raft.go', 'kvraft1/rsm/rsm.go', 'kvraft1/server.go']);
});

test('a raft.go that is named alone brings the rest of its package', async () => {
  expect(await graded({ 'ann/raft.go': NEW, 'ann/log.go': OLD }, 'ann/raft.go')).toEqual({
    'raft.go': NEW,
    'log.go': OLD,
  });
});

test("logs in JSON don't count against a repository in Go", { tags: 'ci' }, async () => {
  const logs = Array.from({ length: 17 }, (_, i) => [`logs/${i}.json`, ' '.repeat(1 << 20)] as const);
  expect(await graded({ ...REPOSITORY, ...Object.fromEntries(logs) })).toEqual(REPOSITORY);
});

test('a correction of one file keeps the files that the earlier code reads', () => {
  const sources = (files: object) => ({
    name: 'ann',
    root: '/',
    files: new Map(Object.entries(files)),
    unread: new Map(),
  });
  const others = new Map([['raft1/peers', { bytes: Buffer.from('a b') }]]);
  expect(mergeCorrection({ ...sources(REPOSITORY), others }, sources({ 'raft.go': NEW }), [])).toMatchObject({
    sources: { others },
  });
});
