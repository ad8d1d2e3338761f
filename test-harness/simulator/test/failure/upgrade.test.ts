import { readFileSync } from 'node:fs';
import { sentences, type Phrase } from '@lockstep/sentences';
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import {
  describeFailure,
  headline,
  parseFailure,
  phraseSchema,
  propertyOf,
  quickPhraseSchema,
  upgradeViolation,
  type Failure,
} from '../../src/failure/index.ts';
import { cutPhrase, readMessage, withMessageText, withoutMessageText } from '../../src/trace/index.ts';
import { upgradeEvent } from '../../src/migrations/event.ts';
import { describeMessage } from '../../src/trace/message-event.ts';
import type { Rpc } from '../../src/trace/rpc.ts';

const TEXT = readFileSync(new URL('./samples/first-version.json', import.meta.url), 'utf8');
const STORED = JSON.parse(TEXT) as Failure;

describe('a failure file of an earlier release', () => {
  test('keeps all its data', () => {
    const failure = parseFailure(TEXT);
    expect(failure).toMatchObject({ ...STORED, lockstepVersion: null });
  });

  test('is upgraded only once', () => {
    const upgraded = parseFailure(TEXT);
    expect(parseFailure(JSON.stringify(upgraded))).toEqual(upgraded);
  });

  test('opens even if a phrase was wrapped in a list for each step that repeats it', () => {
    const inner = { id: 'trace/gives', values: { operation: 'get(k19)', answer: '<v20>' } };
    let phrase: Phrase = inner;
    for (let i = 0; i < 30; i++) phrase = { id: 'trace/one by one', values: { parts: [phrase] } };
    const { phrases } = parseFailure(
      JSON.stringify({ ...STORED, phrases: [['get(k19) gives <v20>', phrase]] }),
    );
    expect(phrases).toEqual([['get(k19) gives <v20>', inner]]);
  });

  test.each<[string, 'send' | 'deliver' | 'lost', Rpc]>([
    ['raft.vote {term: 1} → n2', 'send', { method: 'raft.vote', isReply: false, body: '{term: 1}' }],
    ['put {a: "x reply y"} ← n1', 'deliver', { method: 'put', isReply: false, body: '{a: "x reply y"}' }],
    ['get reply undefined ← n1', 'deliver', { method: 'get', isReply: true, body: 'undefined' }],
    [
      'get reply handler-failed: no ← n1',
      'deliver',
      { method: 'get', isReply: true, error: 'handler-failed', body: 'no' },
    ],
    ['get 1 ✗ n2: n2 is down', 'lost', { method: 'get', isReply: false, body: '1', loss: 'is down' }],
    ['get reply 1 ✗ n2: cut off', 'lost', { method: 'get', isReply: true, body: '1', loss: 'cut off' }],
  ])('has data for the message %s', (text, kind, rpc) => {
    const { phrase } = upgradeEvent({ sequence: 1, atUs: 0, kind, message: 'n1>n2#1', text });
    expect(phrase).toEqual(describeMessage(kind, rpc, { from: 'n1', to: 'n2' }).phrase);
  });
});

describe('a violation of an earlier release', () => {
  const stored = (property: string, phrase?: Phrase) =>
    upgradeViolation({ kind: 'safety', property, message: 'It happened.', ...(phrase && { phrase }) });

  test("gets its lab's declaration, with or without a phrase", () => {
    const declared = { headline: 'split brain', blame: true };
    expect(propertyOf(stored('one primary'))).toMatchObject(declared);
    expect(propertyOf(stored('one primary', { id: 'primary-backup/gone', values: {} }))).toMatchObject(
      declared,
    );
  });

  test('keeps the declaration that it has stored', () => {
    const phrase = { id: 'tickets/durability', values: { headline: 'lost ticket' } };
    expect(stored('durability', phrase).phrase).toEqual(phrase);
    expect(propertyOf(stored('one primary', { id: 'a/b', values: { blame: 0 } })).blame).toBe(false);
  });

  test('is recognized as a missed limit', () => {
    const late = { id: 'primary-backup/no packet twice/late', values: {} };
    const limits = [stored('shutdown'), stored('bounded lag'), stored('no packet twice', late)];
    expect(limits.map((one) => propertyOf(one).isLimit)).toEqual([true, true, true]);
    expect(propertyOf(stored('no packet twice')).isLimit).toBeUndefined();
  });

  test("names its bound and that bound's sentence as today's code does", () => {
    const missed = (name: string): Phrase => ({
      id: 'world/bound/missed',
      values: { parts: [{ id: `kv/bound/too slow/${name}`, values: { value: 9, limit: 8 } }] },
    });
    expect(stored('ms for a put', missed('ms for a put'))).toMatchObject({
      property: 'ms per put',
      phrase: missed('ms per put'),
    });
  });

  test('has its explanation upgraded too', () => {
    const explanation = { kind: 'safety', property: 'election safety', message: '' };
    const upgraded = upgradeViolation({ property: 'progress', message: '', explanation });
    expect(headline(upgraded.explanation)).toBe('conflicting leaders');
  });

  test('stays as it is if no lab of ours had its property', () => {
    expect(stored('constructor')).toEqual({
      kind: 'safety',
      property: 'constructor',
      message: 'It happened.',
    });
  });
});

test('a message is read from its phrase, whatever its text says', () => {
  const rpc = { method: 'odd reply', isReply: false, body: '1' };
  const { phrase } = describeMessage('send', rpc, { from: 'n1', to: 'n2' });
  const event = { sequence: 1, atUs: 0, kind: 'send', message: 'n1>n2#1', text: 'reworded', phrase } as const;
  expect(readMessage(event)).toMatchObject({ ...rpc, from: 'n1', to: 'n2' });
});

test("a message's text can be dropped and made again from its phrase", () => {
  for (const event of parseFailure(TEXT).trace?.events ?? []) {
    const small = withoutMessageText(event);
    expect(small.text).toBe(event.message === undefined ? event.text : '');
    expect(withMessageText(small)).toEqual(event);
  }
});

test('the quick check of phrases agrees with the schema', () => {
  const nested = (depth: number): Phrase => ({
    id: 'a',
    values: depth === 1 ? {} : { inner: nested(depth - 1) },
  });
  const values = [{}, { a: 1, b: ['x'] }, { a: null }, { a: {} }, { a: 'x'.repeat(8001) }, [], null, 'x'];
  const phrases = [
    ...values.map((own) => ({ id: 'a', values: own })),
    ...[8000, 8001].map((length) => ({ id: 'x'.repeat(length), values: {} })),
    ...[11, 12, 13].map(nested),
    { id: 'a', values: {}, more: 1 },
    { id: 1, values: {} },
    { id: 'a' },
    'a',
    [],
    null,
  ];
  const accepted = (schema: typeof phraseSchema): unknown[] =>
    phrases.filter((one) => schema.safeParse(one).success);
  expect(accepted(quickPhraseSchema)).toEqual(accepted(phraseSchema));
  expect(accepted(quickPhraseSchema)).toHaveLength(5);
});

describe('a phrase that we write', () => {
  const reread = (phrase: Phrase): Phrase =>
    phraseSchema.parse(JSON.parse(JSON.stringify(cutPhrase(phrase))));

  test('can be read again, whatever its values are', async () => {
    const values = fc.dictionary(
      fc.string(),
      fc.anything({ withBigInt: true, withMap: true, maxDepth: 16, maxKeys: 3 }),
    );
    await fc.assert(
      fc.property(fc.string({ maxLength: 400, size: 'max' }), values, (id, anything) => {
        expect(() => reread({ id, values: anything as Phrase['values'] })).not.toThrow();
      }),
      { seed: 1, numRuns: 100 },
    );
  });

  test('keeps the English of the parts that are nested too deeply', () => {
    const { say } = sentences('test', { wrapped: '({inner})' });
    let sentence = say('wrapped', { inner: 'core' });
    for (let i = 0; i < 13; i++) sentence = say('wrapped', { inner: sentence });
    expect(JSON.stringify(reread(sentence))).toContain('"inner":"((core))"');
  });
});

test('a report keeps the stored English of a sentence that has since been reworded', () => {
  const why = { id: 'history/stale', values: {} };
  const phrase = { id: 'world/linearizability/broken', values: { key: 'k', why } };
  const message = 'No order explains the operations on k, because c1 has read a value that was overwritten.';
  const verdict = { kind: 'safety', property: 'linearizability', message, phrase };
  expect(describeFailure({ verdict }).summary).toBe(message);
});
