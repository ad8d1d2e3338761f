import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { joinedFaults as join } from '../../src/trace/joined-faults.ts';
import { Phrases } from '../../src/trace/phrases.ts';
import { say } from '../../src/trace/words.ts';
import { TraceWriter } from './sample-trace.ts';

function joinedFaults(texts: readonly string[]): string {
  const trace = new TraceWriter();
  for (const text of texts) trace.add('fault', undefined, text);
  const phrases = new Phrases().addEvents(trace.events);
  return String(join(texts.map((text) => phrases.of(text))));
}

/** Returns the faults that cut two sides apart, pair by pair. */
const cuts = (some: readonly string[], others: readonly string[]): string[] =>
  some.flatMap((one) => others.flatMap((other) => [`cut ${one} → ${other}`, `cut ${other} → ${one}`]));

describe('a set of simultaneous faults', () => {
  it('takes one row', () => {
    expect(joinedFaults(['connect n1', 'connect n2'])).toBe('connect n1, connect n2');
    expect(joinedFaults(['heal the network'])).toBe('heal the network');
  });

  it('is one cut between two sides, however many connections they have', () => {
    expect(joinedFaults(cuts(['n1', 'n2'], ['n3', 'n4', 'n5']))).toBe('cut {n1 n2} ↔ {n3 n4 n5}');
    expect(joinedFaults(cuts(['n1'], ['n2']))).toBe('cut n1 ↔ n2');
    expect(joinedFaults(cuts(['n1'], ['n2']).map((text) => text.replace('cut', 'mend')))).toBe(
      'restore n1 ↔ n2',
    );
  });

  it('shows which direction is cut when only one is', () => {
    expect(joinedFaults(['cut n1 → n2', 'cut n1 → n3'])).toBe('cut n1 → {n2 n3}');
    expect(joinedFaults([...cuts(['n1'], ['n2']), 'cut n1 → n3'])).toBe('cut n1 ↔ n2, cut n1 → n3');
  });

  it('keeps different faults in order', () => {
    expect(joinedFaults(['connect n1', 'cut n1 → n2', 'mend n1 → n2', 'disconnect n3'])).toBe(
      'connect n1, cut n1 → n2, restore n1 → n2, disconnect n3',
    );
  });

  it('says that the faults after a healing come second', () => {
    const [heal, disconnect] = [say('heal', {}), say('disconnect', { node: 'n3' })];
    expect(String(join([heal, disconnect]))).toBe('heal the network, then disconnect n3');
  });

  it('leaves out faults that change nothing, or that are undone at once', () => {
    const [heal, reliable] = [say('heal', {}), say('reliable network', {})];
    const [connect, disconnect] = [say('connect', { node: 'n3' }), say('disconnect', { node: 'n3' })];
    expect(String(join([disconnect, heal]))).toBe('heal the network');
    expect(String(join([connect, connect]))).toBe('connect n3');
    expect(String(join([reliable, heal, reliable, connect, disconnect]))).toBe(
      'heal the network, then disconnect n3, make the network reliable',
    );
  });

  it('names each connection once, whatever is cut', async () => {
    const node = fc.integer({ min: 1, max: 5 }).map((number) => `n${number}`);
    const link = fc.tuple(node, node).filter(([from, to]) => from !== to);
    await fc.assert(
      fc.property(fc.uniqueArray(link, { selector: String }), (links) => {
        const text = joinedFaults(links.map(([from, to]) => `cut ${from} → ${to}`));
        const messages = text === '' ? [] : text.split(', ').flatMap(linksOf);
        expect(messages.toSorted()).toEqual(links.map(String).toSorted());
      }),
    );
  });
});

function linksOf(text: string): string[] {
  const [, left = '', arrow, right = ''] = /^cut (.*) ([↔→]) (.*)$/.exec(text) ?? [];
  const ids = (side: string): string[] => side.replaceAll(/[{}]/g, '').split(' ');
  return ids(left).flatMap((one) =>
    ids(right).flatMap((other) =>
      arrow === '↔' ? [`${one},${other}`, `${other},${one}`] : [`${one},${other}`],
    ),
  );
}
