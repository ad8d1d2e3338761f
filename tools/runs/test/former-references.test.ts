import * as runner from '@lockstep/test-harness/runner';
import { describe, expect, test } from 'vitest';
import {
  formerVersionsOf,
  releaseOfReferences,
  withFormerReferences,
} from '../src/released/former-references.ts';
import { CURRENT_RELEASE, RELEASES } from '../src/released/releases.ts';
import { jobBase, ReferenceShelf } from '../src/running/implementation.ts';

test.each([
  ['raft', 'D/snapshot-install', 'a2fb5b26b4b0f805'],
  ['kv', 'B/minority', '364b691a8cac1990'],
  ['shardkv', 'B/deposed-owner', '242540373dd27edd'],
])('with its fixes undone, the reference of %s runs %s as in 1.3.0', async (lab, name, traceHash) => {
  const shelf = new ReferenceShelf(runner, await runner.discoverLabs());
  const former = withFormerReferences(await shelf.load(shelf.lab(lab)));
  const job = { ...jobBase(former), runs: [{ test: `${lab}/${name}`, seed: '1' }] };
  expect((await runner.runJob(job, () => undefined)).rows).toMatchObject([{ traceHash }]);
});

test("undoing the fix of MapReduce's reference gives it the hash that 1.4.0 recorded", async () => {
  const shelf = new ReferenceShelf(runner, await runner.discoverLabs());
  const { bundle } = withFormerReferences(await shelf.load(shelf.lab('mapreduce')));
  expect(bundle.hash).toBe(RELEASES[8]?.['mapreduce']?.runs?.reference);
});

test('a fix is undone only for the releases that lacked it', async () => {
  const shelf = new ReferenceShelf(runner, await runner.discoverLabs());
  const loaded = await shelf.load(shelf.lab('mapreduce'));
  const hasFix = (release: number): boolean =>
    withFormerReferences(loaded, release).bundle.js.includes('ageMs >= this.#memoryMs');
  expect([1, 8, 9, 10, CURRENT_RELEASE].map(hasFix)).toEqual([false, false, false, true, true]);
});

test('a run of an unknown release tries each former behavior of its own code once', async () => {
  const shelf = new ReferenceShelf(runner, await runner.discoverLabs());
  const loaded = await shelf.load(shelf.lab('mapreduce'));
  const texts = [loaded, ...formerVersionsOf(loaded)].map(({ bundle }) => bundle.js);
  expect(texts.at(-1)).toBe(withFormerReferences(loaded).bundle.js);
  expect(new Set(texts).size).toBe(texts.length);
});

describe("the release of a store's failure", () => {
  type Marked = Parameters<typeof releaseOfReferences>[0];
  const identity = (release: number): string => RELEASES[release - 1]?.['kv']?.runs?.identity ?? '';
  const hash = (release: number, lab: string): string => RELEASES[release - 1]?.[lab]?.runs?.reference ?? '';
  const marked = (runIdentity: string, kv: string, raft: string): Marked =>
    ({ runIdentity, implementation: { hash: kv }, layers: { raft: { hash: raft } } }) as unknown as Marked;
  // Since 1.8.0, only Raft has changed.
  const now = marked(identity(13), hash(13, 'kv'), 'a new Raft');

  test.each([8, 9, 10, 11, 12, 13])('is %i if that release recorded it', (release) => {
    const failure = marked(identity(release), "a student's store", hash(release, 'raft'));
    expect(releaseOfReferences(failure, now)).toBe(release);
  });

  test('is the one of its references if a later release has shrunk it', () => {
    const shrunk = marked(identity(12), "a student's store", hash(8, 'raft'));
    expect(releaseOfReferences(shrunk, now)).toBe(8);
  });

  test('is the current one if it is new, even though its store and suite are as released', () => {
    expect(releaseOfReferences(now, now)).toBe(CURRENT_RELEASE);
  });
});
