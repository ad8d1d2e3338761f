import { join } from 'node:path';
import { Etcd3 } from 'etcd3';
import { findFreePorts, startProgram, untilItAnswers } from './programs.ts';
import type { RunningStore } from './store.ts';

const MEMBERS = 3;

/** Starts a three-member etcd cluster, which syncs its disks by default. */
export async function startEtcd(folder: string): Promise<RunningStore> {
  const ports = await findFreePorts(2 * MEMBERS);
  const url = (port: number | undefined): string => `http://127.0.0.1:${port}`;
  const all = Array.from({ length: MEMBERS }, (_, n) => ({
    name: `m${n + 1}`,
    client: url(ports[2 * n]),
    peer: url(ports[2 * n + 1]),
  }));
  const programs = all.map(({ name, client, peer }) =>
    startProgram('etcd', {
      name,
      'data-dir': join(folder, name),
      'log-level': 'error',
      'listen-client-urls': client,
      'advertise-client-urls': client,
      'listen-peer-urls': peer,
      'initial-advertise-peer-urls': peer,
      'initial-cluster': all.map((each) => `${each.name}=${each.peer}`).join(','),
    }),
  );
  const etcd = new Etcd3({ hosts: all.map(({ client }) => client) });
  await untilItAnswers(() => etcd.get('key').string());
  return {
    // The clients share HTTP/2 connections.
    connect: (count) =>
      Promise.resolve(
        Array.from({ length: count }, () => ({
          put: (key, value) => etcd.put(key).value(value).exec(),
          get: (key) => etcd.get(key).string(),
        })),
      ),
    stop: async () => {
      etcd.close();
      await Promise.all(programs.map((program) => program.stop()));
    },
  };
}
