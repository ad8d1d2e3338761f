import { expect, test } from 'vitest';
import { viewOf } from '../src/view-of.ts';
import { sampleView } from './sample-run.ts';

test("a failure's page names the first mistake", async () => {
  const { failure } = await sampleView();
  expect(failure?.mistake).toMatchObject({
    headline: expect.any(String),
    message: expect.stringContaining('term'),
  });
});

test.each([
  ['', /crashed its process/],
  ['abc', /^This run has no recording/],
])('a page without a recording blames a crash only if the hash %j is empty', (traceHash, note) => {
  const verdict = { status: 'fail', kind: 'budget', property: 'p', message: 'no', atMs: 1 } as const;
  expect(viewOf({}, { seed: '1' } as never, { verdict, traceHash, why: [] }).notes.join()).toMatch(note);
});
