import { expect, test } from 'vitest';
import { clearingEvents } from '../../src/trace/empty-replies.ts';
import { emptyRepliesSentence } from '../../src/trace/index.ts';
import { TraceWriter } from './sample-trace.ts';

function answered(...replies: readonly string[]): string | undefined {
  const trace = new TraceWriter();
  for (const reply of replies) trace.message('n2', 'n1', reply);
  return emptyRepliesSentence('liveness', trace.events);
}

test('names the methods that only replied undefined, after a liveness failure', () => {
  const vote = 'raft.requestVote reply undefined';
  expect(answered(vote, vote, 'raft.append reply {ok: true}')).toContain(
    'raft.requestVote always returned undefined',
  );
  expect(answered(vote, 'raft.requestVote reply unavailable: n2 is down')).toContain('raft.requestVote');
  expect(answered(vote, 'raft.requestVote reply {granted: false}')).toBeUndefined();
  expect(emptyRepliesSentence('safety', [])).toBeUndefined();
});

test('ignores a handler whose caller continued without a value', () => {
  const trace = new TraceWriter();
  const told = trace.message('n2', 'n1', 'raft.keep reply undefined');
  expect(emptyRepliesSentence('liveness', trace.events)).toContain('raft.keep');
  trace.message('n1', 'n3', 'raft.keep {}', { parent: told });
  expect(emptyRepliesSentence('liveness', trace.events)).toBeUndefined();
});

test('ignores a handler whose client then calls another method', () => {
  const trace = new TraceWriter();
  trace.message('n2', 'c1', 'kv.news reply undefined');
  trace.message('c1', 'n2', 'kv.news {}');
  expect(emptyRepliesSentence('liveness', trace.events)).toContain('kv.news');
  trace.message('n2', 'c1', 'kv.news reply undefined');
  trace.message('c1', 'n3', 'kv.get {}');
  expect(emptyRepliesSentence('liveness', trace.events)).toBeUndefined();
});

test('ignores a handler that calls the caller back', () => {
  const trace = new TraceWriter();
  const asked = trace.message('n1', 'n2', 'raft.canIVote {term: 1}');
  trace.message('n2', 'n1', 'raft.vote {term: 1}', { parent: asked });
  trace.message('n2', 'n1', 'raft.canIVote reply undefined', { parent: asked });
  expect(emptyRepliesSentence('liveness', trace.events)).toBeUndefined();
});

test('a selection of events keeps the reply that shows that a method can return a value', () => {
  const trace = new TraceWriter();
  trace.message('n1', 'c1', 'shardkv.latest reply {number: 1}');
  const skipped = trace.events.length;
  trace.message('n1', 'c1', 'shardkv.latest reply undefined');
  trace.message('n1', 'c2', 'shardkv.get reply undefined');
  const selection = trace.events.slice(skipped);
  expect(emptyRepliesSentence('liveness', selection)).toContain('shardkv.latest, shardkv.get always');
  const kept = [...clearingEvents(trace.events, selection), ...selection];
  expect(emptyRepliesSentence('liveness', kept)).toContain('Calls to shardkv.get always');
});
