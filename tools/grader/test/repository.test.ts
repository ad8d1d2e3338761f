import { existsSync, mkdtempSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { gunzipSync } from 'node:zlib';
import { expect, test } from 'vitest';
import { Repository } from '../src/platforms/git/repository.ts';
import { Clone } from './clone.ts';

const day = (number: number): string => `2026-10-0${number}T12:00:00Z`;
const makeClone = (): Clone => new Clone(mkdtempSync(join(tmpdir(), 'clone ')));

test('the last commit until a time includes that second, and there is none before the first', () => {
  const clone = makeClone();
  const ids = [1, 2, 3].map((number) => clone.commit(day(number), {}));
  const until = (ms: number): string | undefined => new Repository(clone.path).lastUntil(ms)?.id;
  const second = Date.parse(day(2));
  expect([until(0), until(second - 1), until(second), until(Infinity)]).toEqual([undefined, ...ids]);
});

test('a branch counts from the time of its merge', () => {
  const clone = makeClone();
  const first = clone.commit(day(1), {});
  clone.git(['switch', '--quiet', '--create', 'side']);
  clone.commit(day(2), {});
  clone.git(['switch', '--quiet', 'main']);
  clone.git(['merge', '--quiet', '--no-ff', '--message', 'Merge', 'side'], day(4));
  expect(new Repository(clone.path).lastUntil(Date.parse(day(3)))?.id).toBe(first);
});

test('a tag is found whether it is annotated, packed or neither', () => {
  const clone = makeClone();
  const id = clone.commit(day(1), {});
  clone.git(['tag', '--message', 'Done', 'packed']);
  clone.git(['pack-refs', '--all']);
  clone.git(['tag', 'plain']);
  clone.commit(day(2), {});
  const tagged = ['packed', 'plain', 'other'].map((tag) => new Repository(clone.path).tagged(tag));
  const commit = { id, atMs: Date.parse(day(1)) };
  expect(tagged).toEqual([commit, commit, undefined]);
});

test('a shallow clone has the commits that it fetched', () => {
  const clone = makeClone();
  const [, last] = [1, 2].map((number) => clone.commit(day(number), {}));
  clone.git(['clone', '--quiet', '--depth=1', pathToFileURL(clone.path).href, 'shallow']);
  expect(new Repository(join(clone.path, 'shallow')).lastUntil(Infinity)?.id).toBe(last);
});

test("an archive has a commit's files as they are, whatever the student has configured", () => {
  const clone = makeClone();
  clone.commit(day(1), { 'raft.ts': 'first version', '.gitattributes': 'raft.ts export-ignore filter=mine' });
  clone.commit(day(2), { 'raft.ts': 'second version' });
  const trace = join(clone.path, 'ran');
  clone.git(['config', 'filter.mine.smudge', `touch '${trace}'`]);
  const repository = new Repository(clone.path);
  const commit = repository.lastUntil(Date.parse(day(1)));
  const files = String(gunzipSync((commit && repository.archive(commit)) ?? ''));
  expect([files.includes('first version'), files.includes('second'), existsSync(trace)]).toEqual([
    true,
    false,
    false,
  ]);
});

test('a folder that is no clone has no commits', () => {
  expect(new Repository(mkdtempSync(join(tmpdir(), 'plain'))).head).toBeUndefined();
});
