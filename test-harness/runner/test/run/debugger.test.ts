import { execFile } from 'node:child_process';
import { createServer } from 'node:net';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { expect, it } from 'vitest';
import { runJob } from '../../src/index.ts';
import { jobFor } from './echo.ts';

const CODE = `
export default (host: any) => {
  const fire = (): void => {
    const now: number = host.clock.now();
    host.log.info(String(now));
  };
  for (const ms of [1, 3, 5]) host.clock.after(ms, fire);
  return {};
};`;

/**
 * Finds an unused port outside the system's ephemeral range. A client that keeps retrying an ephemeral port
 * eventually connects to itself.
 */
async function freePort(): Promise<number> {
  for (let port = 10_000 + (process.pid % 20_000); ; port++) {
    const server = createServer();
    const isFree = await new Promise<boolean>((resolve) => {
      server.once('error', () => resolve(false));
      server.listen(port, '127.0.0.1', () => resolve(true));
    });
    if (!isFree) continue;
    await new Promise((resolve) => server.close(resolve));
    return port;
  }
}

it('a debugger stops on the first line of what an event calls, and at breakpoints in the source', async () => {
  const port = await freePort();
  const job = await jobFor(CODE, { debug: { node: 'n1', fromMs: 2, port } });
  const client = join(import.meta.dirname, 'debugger-client.mjs');
  const editor = promisify(execFile)(process.execPath, [client, String(port), '5']);
  const [{ stdout }, { rows }] = await Promise.all([editor, runJob(job, () => undefined)]);
  expect(stdout).toBe('echo.ts:4\necho.ts:5\n');
  expect(rows[0]?.verdict).toEqual({ status: 'pass' });
});
