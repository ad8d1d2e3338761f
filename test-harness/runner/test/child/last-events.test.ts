import { describe, expect, it } from 'vitest';
import type { TraceEvent } from '@lockstep/simulator/trace';
import { lastEvents } from '../../src/child/last-events.ts';

const event = (sequence: number, text: string): TraceEvent => ({
  sequence,
  atUs: sequence,
  kind: 'log',
  text,
});

describe('the trace sent to the parent', () => {
  const trace = Array.from({ length: 10 }, (_, i) => event(i, 'x'.repeat(80)));

  it('is complete if it fits', () => {
    expect(lastEvents(trace)).toEqual(trace);
  });

  it('keeps only its end if it is too long', () => {
    expect(lastEvents(trace, 700).map(({ sequence }) => sequence)).toEqual([7, 8, 9]);
    expect(lastEvents([...trace, event(10, 'x'.repeat(2000))], 700)).toEqual([]);
  });
});
