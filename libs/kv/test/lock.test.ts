import type { KvOptions } from '@lockstep/api';
import { describe, expect, it } from 'vitest';
import { createClerk, createLock } from '../src/index.ts';
import { startLoneServer } from './lone-server.ts';

async function start(options?: KvOptions) {
  const server = await startLoneServer(options);
  const clerkOf = (id: string) => createClerk(server.host(id), ['n1']);
  const lockOf = (id: string) => createLock(server.host(id), clerkOf(id), 'lock');
  return { server, alice: lockOf('alice'), bob: lockOf('bob'), observer: clerkOf('observer') };
}

describe('a lock', () => {
  it('goes to one of two clients that ask at once, and to the other after its release', async () => {
    const { server, alice, bob } = await start();
    const events: string[] = [];
    const work = Object.entries({ alice, bob }).map(async ([id, lock]) => {
      await lock.acquire();
      events.push('enter');
      await server.host(id).clock.sleep(10);
      events.push('leave');
      await lock.release();
    });
    await Promise.all(work);
    expect(events).toEqual(['enter', 'leave', 'enter', 'leave']);
  });

  it("can't be released by a client that doesn't hold it", async () => {
    const { alice, bob, observer } = await start();
    await alice.acquire();
    await bob.release();
    expect((await observer.get('lock')).value).toMatch(/^alice/);
  });

  it("is held by a client that reads its own mark, even if its put's outcome was unknown", async () => {
    const { server, alice, observer } = await start({ maxClerks: 1 });
    server.loseNextReply(() => observer.put('x', "evicts Alice's session"));
    await alice.acquire();
    expect(await observer.get('lock')).toEqual({ value: expect.stringMatching(/^alice/), version: 1 });
  });
});
