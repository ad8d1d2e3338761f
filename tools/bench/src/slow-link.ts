import { once } from 'node:events';
import { connect, createServer, type AddressInfo, type Socket } from 'node:net';

/** The connections take turns in pieces of this size, so that they share the link as TCP would. */
const PACKET_BYTES = 1_460;

/** A server may close its connection long before its data has crossed the link. This follows the last packet. */
const END = Buffer.alloc(0);

/** A link's download speed and its delay. */
export interface Speed {
  readonly mbitPerSecond: number;
  readonly roundTripMs: number;
}

/** A proxy on this machine. */
export interface SlowLink {
  readonly port: number;
  /** How many bytes it has passed to its clients, including headers. */
  received(): number;
  close(): void;
}

/**
 * Starts a proxy for a local port. All its connections share one speed. A browser's own throttling applies to a
 * page, and misses what workers and service workers download.
 */
export async function slowLink(port: number, { mbitPerSecond, roundTripMs }: Speed): Promise<SlowLink> {
  const packetsFor = new Map<Socket, Buffer[]>();
  let received = 0;
  let busyUntil = 0;
  const send = (): void => {
    for (const [client, packets] of packetsFor) {
      if (busyUntil > performance.now()) return;
      const packet = packets.shift();
      if (packet === undefined) continue;
      if (packet === END) client.end();
      else client.write(packet);
      received += packet.length;
      busyUntil += (packet.length * 8) / (mbitPerSecond * 1_000);
      // This moves the client to the end of the line, where the loop meets it again.
      packetsFor.delete(client);
      packetsFor.set(client, packets);
    }
  };
  const timer = setInterval(send, 2);
  const server = createServer({ noDelay: true }, (client) => {
    const upstream = connect({ port, host: '127.0.0.1', noDelay: true });
    const packets: Buffer[] = [];
    packetsFor.set(client, packets);
    // TCP's and TLS's handshakes take a round trip each.
    const readyAt = performance.now() + 2 * roundTripMs;
    client.on('data', (request) => {
      const delayMs = Math.max(0, readyAt - performance.now()) + roundTripMs;
      setTimeout(() => upstream.write(request), delayMs);
    });
    upstream.on('data', (data: Buffer) => {
      // An idle link saves up no time.
      if ([...packetsFor.values()].every(({ length }) => length === 0))
        busyUntil = Math.max(busyUntil, performance.now());
      for (let i = 0; i < data.length; i += PACKET_BYTES) packets.push(data.subarray(i, i + PACKET_BYTES));
    });
    const end = (): void => {
      packetsFor.delete(client);
      client.destroy();
      upstream.destroy();
    };
    upstream.on('end', () => packets.push(END)).on('error', end);
    client.on('close', end).on('error', end);
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  return {
    port: (server.address() as AddressInfo).port,
    received: () => received,
    close: () => {
      clearInterval(timer);
      server.close();
      for (const client of packetsFor.keys()) client.destroy();
    },
  };
}
