import * as fc from 'fast-check';
import { deflateRawSync } from 'node:zlib';
import { expect } from 'vitest';
import { damagedJson, damagedText, JSON_WORDS } from '../../../test-harness/test/damage.ts';
import { fuzz } from '../../../test-harness/test/fuzz.ts';
import {
  linkTo,
  NotASharedRun,
  parseLink,
  parseSharedRun,
  SHARED_RUN_VERSION,
  type SharedRun,
} from '../src/shared-run.ts';

const SITE = 'https://course.example/';

/** Up to 20 kB that hardly compress, so that a link is unpacked in several pieces. */
const source = fc
  .tuple(fc.string({ unit: 'grapheme' }), fc.nat(3000))
  .map(([text, length]) =>
    Array.from({ length }, (_, i) => `${text[0] ?? ''}${((i * i * 7919) % 1_000_003).toString(36)}`).join(
      'é',
    ),
  );

const runs: fc.Arbitrary<SharedRun> = fc.record({
  version: fc.constant(SHARED_RUN_VERSION),
  lab: fc.constant('raft'),
  test: fc.string(),
  seed: fc.string(),
  overrides: fc.dictionary(fc.constantFrom('a', 'b'), fc.nat()),
  plan: fc.array(fc.record({ atMs: fc.nat() })),
  files: fc.dictionary(fc.constantFrom('raft.ts', 'src/log.ts'), source),
});

function expectRunOrRefusal(text: string): void {
  try {
    const run = parseSharedRun(text);
    // The command line saves the run, and passes it to a child process.
    if (run !== undefined)
      expect(JSON.parse(JSON.stringify(run))).toHaveProperty('version', SHARED_RUN_VERSION);
  } catch (error) {
    if (!(error instanceof NotASharedRun)) throw error;
    expect(error.message.length).toBeLessThan(500);
  }
}

fuzz(
  'a link gives back its run, even if a mail has wrapped it and goes on',
  fc.tuple(runs, fc.lorem()),
  ([run, words]) => {
    const [, data = ''] = linkTo(SITE, run).split('#/run/');
    expect(parseLink(`${SITE}#/run/${data.replace(/.{70}/g, '$&\n> ')} ${words}`)).toEqual(run);
  },
  30,
);

fuzz(
  'a damaged link gives a run or a short refusal',
  damagedText(
    runs.map((run) => linkTo(SITE, run)),
    ['A', '_', '-', '=', '\n', '> ', '#/run/', '%20', '"'],
  ),
  ({ text }) => expectRunOrRefusal(text),
  50,
);

fuzz(
  'a damaged run, in a file or in a link, gives a run or a short refusal',
  fc.oneof(
    damagedJson(runs),
    damagedText(
      runs.map((run) => JSON.stringify(run)),
      [...JSON_WORDS, 'a/', '.ts'],
    ),
  ),
  ({ text }) => {
    expectRunOrRefusal(text);
    expectRunOrRefusal(`${SITE}#/run/${deflateRawSync(text).toString('base64url')}`);
  },
  50,
);
