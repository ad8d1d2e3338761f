import { randomInt } from 'node:crypto';
import { createServer } from 'node:net';
import type { AddressInfo } from 'node:net';
import type { PortAddress } from './address.ts';

/**
 * Finds free addresses for the nodes of a test. If possible, the addresses use their own loopback IP. Then no other
 * process can take a node's port before the node starts or while it's down.
 */
export async function findFreeAddresses(count: number): Promise<PortAddress[]> {
  const own = `127.${randomInt(1, 255)}.${randomInt(0, 255)}.${randomInt(1, 255)}`;
  try {
    return await findPorts(own, count);
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== 'EADDRNOTAVAIL') throw error;
    return findPorts('127.0.0.1', count);
  }
}

/** Holds all ports until the last one is found, so that they are distinct. */
async function findPorts(host: string, count: number): Promise<PortAddress[]> {
  const servers = Array.from({ length: count }, () => createServer());
  const addresses = await Promise.all(
    servers.map(
      (server) =>
        new Promise<PortAddress>((resolve, reject) => {
          server.on('error', reject);
          server.listen(0, host, () => resolve({ host, port: (server.address() as AddressInfo).port }));
        }),
    ),
  );
  await Promise.all(servers.map((server) => new Promise((resolve) => server.close(resolve))));
  return addresses;
}
