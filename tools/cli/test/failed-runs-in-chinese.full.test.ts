import { engine, failureContext } from '@lockstep/runs';
import { makeFailure, readMessage, shownTexts, type Failure } from '@lockstep/test-harness/trace';
import type { Row } from '@lockstep/test-harness/runner';
import { viewOf } from '@lockstep/viewer';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeAll, describe, expect, test } from 'vitest';
import { pageWords, translate } from '../src/language/translate.ts';
import properties from '../src/language/zh-cn/properties.json';
import { runRecorded } from '../src/failures/run-again.ts';
import { findLab } from '../src/labs/choose.ts';
import { showFailure } from '../src/failures/failure-view.ts';
import type { Io } from '../src/terminal/io.ts';
import { loadImplementation } from '../src/code/load.ts';
import { inLanguage } from '../src/language/page-language.ts';
import { quietIo, ROOT } from './run-cli.ts';

/** A bug that fails early, for each lab that has its own sentences. */
const BUGS = {
  raft: 'vote-before-fsync',
  dynamo: 'removals-lost-at-boot',
  kv: 'forgotten-for-ever',
  mapreduce: 'own-order-only-in-runs',
  'primary-backup': 'position-of-now',
  shardkv: 'deposed-owner-reads',
};

async function failedRun(id: string, bug: string): Promise<{ readonly row: Row; readonly failure: Failure }> {
  const labs = await engine.discoverLabs();
  const patch = join(ROOT, 'labs', id, 'bugs', `${bug}.json`);
  const { caughtBy } = JSON.parse(readFileSync(patch, 'utf8')) as { readonly caughtBy: string };
  const loaded = await loadImplementation(labs, findLab(labs, id), { patch });
  const row = await runRecorded(loaded, { test: caughtBy, seed: '1' });
  const about = { id: caughtBy, title: '标题', about: '说明' };
  const failure =
    row === undefined
      ? undefined
      : makeFailure(row, { ...(await failureContext(engine, loaded)), test: about });
  if (row === undefined || failure === undefined) throw new Error(`${caughtBy} passes with ${bug}`);
  return { row, failure };
}

/** Every English sentence has one of these words. No call, file name or truncated field name does. */
const WORDS =
  /(?<![\w/.'-])(an?|the|of|at|in|on|to|by|for|with|from|and|or|is|are|was|has|not|its?|that)(?![\w/.':…-])/;

/**
 * Finds the first English word in a text, ignoring values.
 *
 * @param own names, and texts that come from the suite or the code under test.
 */
function englishIn(text: string, own: readonly string[]): string | undefined {
  const rest = own
    .reduce((left, one) => left.replaceAll(one, ''), text)
    .replaceAll(/"(?:[^"\\]|\\.)*"|<[^>]*>/g, '');
  return WORDS.exec(rest)?.[0];
}

describe.each(Object.entries(BUGS))('of a failed run of %s', (id, bug) => {
  let row: Row;
  let failure: Failure;
  let own: readonly string[];
  const messages: string[] = [];
  const { io: quiet, said: lines } = quietIo();
  const io: Io = {
    ...quiet,
    translate: (text) => {
      const words = translate(text, 'zh-CN');
      messages.push(words);
      return words;
    },
    page: { tag: 'zh-CN', words: pageWords('zh-CN') },
  };

  beforeAll(async () => {
    ({ row, failure } = await failedRun(id, bug));
    const events = (row.trace ?? []).filter((event) => readMessage(event) === undefined);
    own = [
      ...Object.keys(properties),
      ...events.filter(({ kind }) => kind === 'log' || kind === 'control').map(({ text }) => text),
    ].toSorted((a, b) => b.length - a.length);
  });

  test('the terminal says nothing in English', () => {
    showFailure(io, failure, { recorded: row });
    showFailure(io, failure, { recorded: row, rows: 300 });
    expect(messages.length).toBeGreaterThan(20);
    expect(messages.filter((text) => englishIn(text, own) !== undefined)).toEqual([]);
    expect(lines.filter((line) => /^[ -~]*[a-z]+ [a-z]+ [a-z]+[ -~]*$/.test(line))).toEqual([]);
  });

  test('the page says nothing in English', () => {
    const facts = { lab: id, test: failure.test, seed: '1', implementation: 'reference', commands: [] };
    const view = inLanguage(io, viewOf(row, facts, failure));
    const words = view.language?.words ?? {};
    const shown = shownTexts(
      view.trace.filter((event) => readMessage(event) === undefined),
      view.states,
      view.why,
    );
    const texts = shown.map((text) => words[text] ?? text);
    expect(texts.filter((text) => englishIn(text, own) !== undefined)).toEqual([]);
  });
});
