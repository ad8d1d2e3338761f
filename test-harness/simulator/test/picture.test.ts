import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { filmSchema } from '../src/failure/film-schema.ts';
import { filmAt, filmOf, type FilmedRun } from '../src/picture/film.ts';
import type { Film, Picture, Piece } from '../src/picture/index.ts';
import { plainPicture } from '../src/picture/plain.ts';
import { Phrases } from '../src/trace/phrases.ts';
import type { Fact } from '../src/trace/record.ts';

const seen = (atMs: number, text: string, node = 'n1'): Fact => ({
  kind: 'seen',
  node,
  atMs,
  event: 0,
  seen: { kind: 'said', text },
});

function film(facts: readonly Fact[], more: Partial<FilmedRun> = {}, picture: Picture = plainPicture): Film {
  const nodes = ['n1', 'n2'];
  const run = {
    nodes,
    servers: nodes,
    settings: {},
    violation: undefined,
    vocabulary: undefined,
    isPlayed: false,
  };
  const endMs = facts.at(-1)?.atMs ?? 0;
  const { width, height, frames, isSampled } = filmOf(
    { ...run, facts, endMs, importantUs: () => [], ...more },
    picture,
    new Phrases(),
  );
  return filmSchema.parse({ width, height, frames, isSampled });
}

function pictureAt({ frames }: Film, atUs: number): Record<string, Piece<string>> {
  const pieces = new Map<string, Piece<string>>();
  for (const { gone, parts } of frames.filter((frame) => frame.atUs <= atUs)) {
    for (const id of gone) pieces.delete(id);
    for (const piece of parts) pieces.set(piece.id, piece);
  }
  return Object.fromEntries(pieces);
}

test('a lab without a picture gets its nodes, with their outages and latest observations', () => {
  const made = film([
    seen(1, 'counts 1'),
    { kind: 'crash', node: 'n2', atMs: 2, event: 0 },
    { kind: 'cut', node: 'n1', atMs: 3, event: 0, unreachable: ['n2'] },
    { kind: 'boot', node: 'n2', atMs: 4, event: 0 },
  ]);
  expect(pictureAt(made, 2_000)).toMatchObject({ 'row n1': { note: 'counts 1' }, n2: { outage: 'down' } });
  expect(pictureAt(made, 4_000)).toMatchObject({ 'wire n1 n2': { isCut: true }, n1: { outage: 'cut off' } });
  expect(pictureAt(made, 4_000)['n2']).not.toHaveProperty('outage');
});

test('a long run keeps few pictures, but exact ones of its important moments and its end', () => {
  const made = film(
    Array.from({ length: 5_000 }, (_, i) => seen(i, `at ${i}`)),
    { importantUs: () => [1_234_500] },
  );
  expect([made.isSampled, made.frames.length < 310]).toEqual([true, true]);
  expect(pictureAt(made, 1_234_500)['row n1']).toMatchObject({ note: 'at 1234' });
  expect(pictureAt(made, 4_990_000)['row n1']).toMatchObject({ note: 'at 4990' });
});

/** Each text toggles a token of its own, so pieces come and go. */
const toggling: Picture = () => {
  const shown = new Set<string>();
  return {
    width: 1,
    height: 1,
    see: (fact) =>
      fact.kind === 'seen' &&
      Boolean(shown.delete(String(fact.seen.text)) || shown.add(String(fact.seen.text))),
    draw: () => [...shown].map((id, x) => ({ kind: 'token', id, text: id, x, y: 0, width: 1 })),
  };
};

test('a shortened film has the same pictures at the times that it keeps', async () => {
  const property = fc.property(
    fc.array(fc.constantFrom('a', 'b', 'c')),
    fc.uniqueArray(fc.nat(12)),
    (texts, times) => {
      const whole = film(
        texts.map((text, i) => seen(i, text)),
        {},
        toggling,
      );
      const timesUs = times.map((ms) => 1000 * ms).sort((a, b) => a - b);
      for (const atUs of timesUs)
        expect(pictureAt(filmAt(whole, timesUs), atUs)).toEqual(pictureAt(whole, atUs));
    },
  );
  await fc.assert(property, { seed: 1 });
});
