import { NotAFailureFile, parseFailure } from '@lockstep/test-harness/trace';
import { viewOfFile } from '@lockstep/viewer/view-of';
import * as fc from 'fast-check';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from 'vitest';
import { damagedJson, damagedText, JSON_WORDS, type Damaged } from '../../../test-harness/test/damage.ts';
import { fuzz } from '../../../test-harness/test/fuzz.ts';
import { showFailure } from '../src/failures/failure-view.ts';
import { lockstep, makeFolder, quietIo } from './run-cli.ts';

const textsIn = (folder: string): string[] =>
  readdirSync(folder)
    .filter((name) => name.endsWith('.json'))
    .map((name) => readFileSync(join(folder, name), 'utf8'));

const cwd = makeFolder();
await lockstep(['demo', 'two-leaders'], { cwd });
const todays = textsIn(join(cwd, '.lockstep/failures'));
const released = textsIn(join(import.meta.dirname, 'fixtures/released-failures'));
const texts = fc.oneof(fc.constantFrom(...todays), fc.constantFrom(...released));

function expectReportOrRefusal({ text }: Damaged): void {
  try {
    const failure = parseFailure(text);
    const { io, said } = quietIo();
    showFailure(io, failure, {});
    expect(said).not.toEqual([]);
    expect(JSON.stringify(viewOfFile(failure))).not.toBe('');
  } catch (error) {
    if (!(error instanceof NotAFailureFile)) throw error;
    expect(error.message.length).toBeLessThan(500);
  }
}

fuzz(
  'a failure file with wrong values gets a report or a short refusal',
  damagedJson(texts.map((text) => JSON.parse(text))),
  expectReportOrRefusal,
);

fuzz(
  'a failure file with damaged text gets a report or a short refusal',
  damagedText(texts, JSON_WORDS),
  expectReportOrRefusal,
);
