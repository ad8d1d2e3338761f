import { fromHex, toHex } from '@lockstep/lab-primary-backup/hex';
import { destinationOf, NoAnswer } from '@lockstep/lab-primary-backup/kv-clients';
import { describeRestores } from '@lockstep/lab-primary-backup/unfinished';
import { describe, expect, it } from 'vitest';
import { NoAnswer as CurrentNoAnswer } from '../src/kv-clients.ts';
import { say } from '../src/words.ts';

describe('the import paths of earlier releases', () => {
  it.each([0, 1, 256])('decode the hex of %i bytes', (length) => {
    const bytes = Uint8Array.from({ length }, (_, i) => 255 - i);
    expect(fromHex(toHex(bytes))).toEqual(bytes);
  });

  it("say which server has the service's address, and whether it is down", () => {
    const world = { isUp: (server: string) => server === 'n1' };
    expect(destinationOf(world, { address: 'n1' })).toEqual(say('address of', { server: 'n1' }));
    expect(destinationOf(world, { address: 'n2' })).toEqual(
      say('address of one that is down', { server: 'n2' }),
    );
  });

  it('describe a snapshot that was restored in vain', () => {
    const why = describeRestores('n2', { times: 3, repeats: 2, atMs: 5 }).join(' ');
    expect(why).toMatch(/^n2 restored a snapshot at 5.0 ms .* In 2 of those restores/);
  });

  it("still lead to today's exports", () => {
    expect(NoAnswer).toBe(CurrentNoAnswer);
  });
});
