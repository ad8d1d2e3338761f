import { describe, expect, it } from 'vitest';
import { runSimulation } from '../../src/node/index.ts';
import { toyRun } from './toy.ts';
import type { ToyProgram } from './toy.ts';

const MESSAGES = 12;

/** Has n1 send messages of this size one at a time. Returns how many it sent in each slice that sent any. */
async function sentPerSlice(bytes: number): Promise<number[]> {
  let sent = 0;
  const program: ToyProgram = (host) => {
    host.serve({ take: () => true });
    const send = async (): Promise<void> => {
      for (let i = 0; i < MESSAGES; i++) {
        await host.clock.sleep(1);
        sent++;
        await host.peer<{ take(text: string): boolean }>('n2').take('x'.repeat(bytes), { timeoutMs: 100 });
      }
    };
    if (host.id === 'n1') void send();
    return {};
  };
  const counts: number[] = [];
  const guard = (slice: () => boolean): void => {
    const before = sent;
    slice();
    if (sent > before) counts.push(sent - before);
  };
  const { verdict } = await runSimulation(
    toyRun(program, (world) => world.sleep(1000), { options: { guard } }),
  );
  expect(verdict).toEqual({ status: 'pass' });
  return counts;
}

describe('a slice of the simulation', () => {
  it('goes on while its events have copied less than 1 MB', async () => {
    expect(await sentPerSlice(80_000)).toEqual([MESSAGES]);
  });

  it('ends with the event that reaches 1 MB, and the next slice counts from zero', async () => {
    expect(await sentPerSlice(250_000)).toEqual([4, 4, 4]);
  });

  it('still runs an event that copies more than 1 MB', async () => {
    expect(await sentPerSlice(1_100_000)).toEqual(Array.from({ length: MESSAGES }, () => 1));
  });
});
