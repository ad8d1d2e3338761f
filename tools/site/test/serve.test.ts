import { once } from 'node:events';
import { get, type IncomingMessage } from 'node:http';
import type { AddressInfo } from 'node:net';
import { text } from 'node:stream/consumers';
import { expect, it, onTestFinished } from 'vitest';
import { serveSite } from '../src/build/serve.ts';

it.each([
  ['127.0.0.1:8000', 200],
  ['localhost:9000', 200],
  ['[::1]', 200],
  ['other.example:8000', 403],
  ['localhost.other.example', 403],
  ['127.0.0.1.other.example', 403],
])('the site answers a request for %s with %i', async (host, status) => {
  const server = await serveSite(new Map([['index.html', 'a solution']]), 0);
  onTestFinished(() => void server.close());
  const { port } = server.address() as AddressInfo;
  const request = get({ host: '127.0.0.1', port, headers: { host }, agent: false });
  const [response] = (await once(request, 'response')) as [IncomingMessage];
  expect([response.statusCode, (await text(response)) === 'a solution']).toEqual([status, status === 200]);
});

it('the site compresses its files, and lets a browser keep only those with a hash in their name', async () => {
  const content = 'a long script '.repeat(100);
  const server = await serveSite(new Map(['index.html', 'assets/a-1.js'].map((path) => [path, content])), 0);
  onTestFinished(() => server.close().closeAllConnections());
  const { port } = server.address() as AddressInfo;
  const ask = async (path: string, encoding: string): Promise<unknown[]> => {
    const response = await fetch(`http://127.0.0.1:${port}/${path}`, {
      headers: { 'accept-encoding': encoding },
    });
    const headers = ['content-encoding', 'cache-control'].map((name) => response.headers.get(name));
    return [...headers, (await response.text()) === content];
  };
  expect(await ask('', 'gzip, br')).toEqual(['gzip', 'no-cache', true]);
  expect(await ask('assets/a-1.js', 'identity')).toEqual([null, 'private, max-age=86400', true]);
  expect(await ask('assets/a-2.js', 'gzip')).toEqual([null, 'no-cache', false]);
});
