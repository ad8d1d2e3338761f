import { expect, test } from 'vitest';
import { whyPath, type StateChange } from '../../src/trace/index.ts';
import { Phrases } from '../../src/trace/phrases.ts';
import { say } from '../../src/trace/words.ts';
import { TraceWriter } from './sample-trace.ts';

/** c1 writes <v77> to k1 on n1. Before n1 replies, the servers apply these entries. */
function pathAfter(applied: readonly (readonly [node: string, index: number, text: string])[]): string {
  const phrases = new Phrases();
  const trace = new TraceWriter();
  trace.at(1).add('observe', 'c1', 'calls put(k1, <v77>)');
  const sequence = trace.at(2).message('n2', 'n1', 'raft.append {}');
  const reply = trace.at(3).message('n1', 'c1', 'kv.put reply {}', { ms: 0 });
  trace.add('observe', 'c1', 'put(k1, <v77>) returns', reply);
  trace.violation(undefined, 'k1 is missing <v77>', { values: ['k1', '<v77>'] });
  const contradicts = [{ node: 'c1', atUs: 3_000 }];
  const events = trace.events.map((one) => (one.kind === 'violation' ? { ...one, contradicts } : one));
  const states = applied.map(([node, index, text]): StateChange => {
    const value = text === 'snapshot' ? phrases.add(say('snapshot', {})) : text;
    return [sequence, 2_100, node, `applied/${index}`, value];
  });
  return whyPath(events, states, undefined, phrases, { replicationScopes: ['raft'] })
    .map(({ text }) => text)
    .join('\n');
}

test('shows the snapshot that the answering server had restored, and no other', () => {
  expect(pathAfter([['n1', 6, 'snapshot']])).toContain('restores a snapshot up to index 6');
  expect(pathAfter([['n2', 6, 'snapshot']])).not.toContain('snapshot');
});

test('shows a message from an earlier term, and both ends of a long series of effects', () => {
  const trace = new TraceWriter();
  const sent = trace.at(1).add('timer', 'n2', 'timer');
  const elected = trace.at(500).add('timer', 'n1', 'timer');
  trace.at(1).message('n2', 'n1', 'append reply {}', { ms: 900, parent: sent });
  const last = trace.at(950).message('n3', 'n1', 'append reply {}', { ms: 0 });
  for (const index of [1, 2, 3, 4, 5]) trace.add('observe', 'n1', `applies ${index}`, last);
  trace.add('violation', 'n1', 'too early', last);
  const texts = whyPath(trace.events, [[elected, 500_000, 'n1', 'raft/term', '2']]).map(({ text }) => text);
  expect(texts).toContain('append reply: sent at 1.0 ms, before n1 changed its term');
  expect(texts).toContain('append reply: applies 1; 3 more; applies 5');
});
