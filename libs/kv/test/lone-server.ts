import type { Host, KvOptions } from '@lockstep/api';
import { createServer } from '../src/index.ts';
import type { Command, KvRpc } from '../src/messages.ts';

/** A standalone server that its clients call directly. */
export interface LoneServer {
  /** Returns the host of a client. Its pauses last until the event loop's next turn. */
  host(id: string): Host;
  /** Executes the next write, but loses its reply. `meanwhile` runs before the call times out. */
  loseNextReply(meanwhile?: () => Promise<unknown>): void;
  /** The commands that the server has received, including retries. */
  readonly received: readonly Command[];
}

/** Starts a server without Raft. Clients can call it by any name. */
export async function startLoneServer(options: KvOptions = {}): Promise<LoneServer> {
  const service = await new Promise<KvRpc>((serve) => {
    void createServer({ id: 'n1', serve } as unknown as Host, [], {}, options);
  });
  const received: Command[] = [];
  let beforeTimeout: (() => Promise<unknown>) | undefined;
  const peer: KvRpc = {
    get: (args) => service.get(args),
    query: (query) => service.query(query),
    async submit(command) {
      received.push(command);
      const reply = await service.submit(command);
      const meanwhile = beforeTimeout;
      if (command.kind === 'open' || meanwhile === undefined) return reply;
      beforeTimeout = undefined;
      await meanwhile();
      throw new Error('timed out');
    },
  };
  // Every draw differs, so no two sessions have the same nonce.
  let draws = 0;
  const random = {
    uniform: () => 1 / (++draws + 1),
    integer: (lo: number, hi: number) => lo + (++draws % (hi - lo + 1)),
  };
  const clock = { sleep: () => new Promise((resolve) => setImmediate(resolve)) };
  return {
    host: (id) => ({ id, random, clock, peer: () => peer }) as unknown as Host,
    loseNextReply: (meanwhile = () => Promise.resolve()) => void (beforeTimeout = meanwhile),
    received,
  };
}
