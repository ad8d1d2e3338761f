import type { Host } from '@lockstep/api';
import { expect, test, vi } from 'vitest';
import { simulate, type Simulation } from '../src/index.ts';
import { isolateTests } from './failure-of.ts';

isolateTests();

function server(host: Host) {
  const service = { put: (value: unknown) => typeof value, get: () => Buffer.from('hi') };
  const peer = host.peer<typeof service>('n1');
  host.serve(service);
  return {
    ...service,
    call: (options: object) => peer.put(new Uint8Array(1), options),
    send: () => peer.put({ list: [service.get()] }),
    fetch: () => peer.get(undefined),
    store: () => host.disk.write({ bytes: service.get() }),
    now: () => Date.now(),
  };
}

type Script = Simulation<ReturnType<typeof server>>['script'];

async function warningsOf(script: Script, ...intended: string[]): Promise<unknown[]> {
  const spy = vi.spyOn(process, 'emitWarning').mockReturnValue();
  try {
    await simulate({ server, script, intended, seeds: 2, shrink: false });
    return spy.mock.calls.map(([text]) => text);
  } finally {
    spy.mockRestore();
  }
}

test.each<[string, Script]>([
  ['unknown option in put', (c) => c.server('n1').call({ timeout: 5 })],
  ['unknown option in until', (c) => c.until('late', () => c.now > 5, 50 as never)],
  ['no await for repeat', (c) => (void c.repeat(100, () => c.sleep(7)), c.sleep(10))],
  ['no client for all', (c) => (c.invariant('all', ({ clients }) => clients.every(Boolean)), c.sleep(1))],
  ['Buffer in put', (c) => c.server('n1').send()],
  ['Buffer in put', (c) => c.server('n1').put(Buffer.alloc(1))],
  ['Buffer in get', (c) => c.server('n1').fetch()],
  ['Buffer in get', (c) => c.server('n1').get()],
  ['Buffer in disk.write', (c) => c.server('n1').store()],
])('%s gives one warning, unless it is intended', async (name, script) => {
  expect(await warningsOf(script)).toEqual([expect.stringContaining(`intended: ['${name}']`)]);
  expect(await warningsOf(script, name)).toEqual([]);
});

test('a Buffer is refused once a node has used the globals', async () => {
  const script: Script = (c) =>
    c
      .server('n1')
      .now()
      .then(() => c.server('n1').send());
  await expect(warningsOf(script)).rejects.toMatchObject({ property: 'Buffer in put' });
});

test('a correct test gets a warning only for an intended problem that never occurs', async () => {
  const script: Script = async (c) => {
    c.invariant('up', ({ servers }) => servers.every(Boolean));
    await c.repeat(20, () => c.server('n1').call({ timeoutMs: 50 }));
    await c.repeat(1000, () => Promise.reject(new Error('stop'))).catch(() => 0);
  };
  expect(await warningsOf(script, 'no node for up')).toEqual([
    expect.stringContaining("lists 'no node for up'"),
  ]);
});
