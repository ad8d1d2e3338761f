import type { Host } from '@lockstep/api';
import { describe, expect, it } from 'vitest';
import { Cancellation } from '../src/cancellation.ts';
import { makeFetch, MAX_FETCHES } from '../src/fetch.ts';
import type { FetchReply, ReduceAssignment, Source } from '../src/messages.ts';
import { MemoryStore } from './memory-store.ts';

const SOURCE: Source = { map: 0, attempt: 'a', node: 'other', file: 'map-a', ranges: [] };
const ASSIGNMENT: ReduceAssignment = {
  kind: 'reduce',
  task: 0,
  attempt: 'r',
  output: 'out',
  sources: [SOURCE],
  skip: [],
};

/** Starts many fetches at once, from a worker that gives this reply to each. */
async function fetchMany(reply: FetchReply) {
  const seen = { calls: 0, inFlight: 0, mostInFlight: 0 };
  const serve = async (): Promise<FetchReply> => {
    seen.calls++;
    seen.mostInFlight = Math.max(seen.mostInFlight, ++seen.inFlight);
    await Promise.resolve();
    seen.inFlight--;
    return reply;
  };
  const host = { id: 'me', clock: { now: () => 0 }, peer: () => ({ fetch: serve }) } as unknown as Host;
  const fetch = makeFetch(host, new MemoryStore(64, {}), ASSIGNMENT, 2_000, new Cancellation());
  const ended = await Promise.allSettled(Array.from({ length: 1_000 }, () => fetch(SOURCE, 0, 1)));
  return { ...seen, endings: new Set(ended.map(({ status }) => status)) };
}

describe("a reduce task's fetches", () => {
  it('all finish, a bounded number at a time', async () => {
    expect(await fetchMany({ bytes: new Uint8Array(1) })).toMatchObject({
      mostInFlight: MAX_FETCHES,
      endings: new Set(['fulfilled']),
    });
  });

  it('all fail with the first that finds its output lost', async () => {
    expect(await fetchMany({ bytes: undefined })).toMatchObject({
      calls: MAX_FETCHES,
      endings: new Set(['rejected']),
    });
  });
});
