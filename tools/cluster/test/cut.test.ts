import type { Client } from '@lockstep/api';
import { expect, test } from 'vitest';
import { Cuts } from '../src/backup/cut.ts';
import type { BackupRpc } from '../src/backup/service.ts';

const GROUPS = [
  { name: 'group 1', servers: ['a', 'b'] },
  { name: 'group 2', servers: ['c'] },
];

/** Fake servers that record their calls. `restarts` gives the boot numbers of `c`. */
function cutsOf(calls: string[], restarts: number[] = []): Cuts {
  const peer = (id: string): Client<BackupRpc> => {
    const seen = () => ({
      index: id === 'b' ? 7 : 5,
      term: 1,
      boot: id === 'c' ? String(restarts.shift() ?? 0) : id,
    });
    const note = (call: string): void => void calls.push(`${call} ${id}`);
    return {
      look: async () => seen(),
      hold: async () => (note('hold'), seen()),
      release: async () => note('release'),
      pin: async () => (note('pin'), { id: 1, from: 0, bytes: 0, index: 0, term: 0 }),
      read: async () => undefined,
    };
  };
  const sleep = (): Promise<void> => Promise.resolve();
  const settle = async (): Promise<void> => void calls.push('settle');
  return new Cuts({ clock: { sleep }, groups: GROUPS, peer, settle });
}

test('each group is recorded on its most up-to-date server, while all servers are on hold', async () => {
  const calls: string[] = [];
  const pins = await cutsOf(calls).take();
  expect(pins.map(({ server }) => server)).toEqual(['b', 'c']);
  expect(calls.map((call) => call.split(' ')[0]).join(' ')).toBe(
    'settle hold hold hold pin pin release release release',
  );
});

test('a backup starts over if a server restarts, because it may have lost what it reported', async () => {
  const calls: string[] = [];
  await cutsOf(calls, [1, 0]).take();
  expect(calls.filter((call) => call === 'settle')).toHaveLength(2);
  expect(calls.filter((call) => call.startsWith('pin'))).toHaveLength(2);
});

test('while a server is down, several groups can be recorded only if they commit nothing meanwhile', async () => {
  let index = 0;
  const server = { look: async () => ({ index, term: 1, boot: '' }), pin: async () => ({ index }) };
  const down = { look: () => Promise.reject(new Error('unavailable')) };
  const peer = (id: string) => (id === 'a' ? down : server) as unknown as Client<BackupRpc>;
  const source = { clock: { sleep: async () => undefined }, groups: GROUPS, peer };
  await expect(new Cuts({ ...source, settle: async () => index++ }).take()).rejects.toThrow(
    'stop the clients',
  );
  expect(await new Cuts({ ...source, settle: async () => index }).take()).toMatchObject([
    { index },
    { index },
  ]);
});
