import { chmodSync, existsSync, writeFileSync } from 'node:fs';
import { createServer, type Server } from 'node:net';
import { join } from 'node:path';
import { sandboxLayers, setSandboxMode } from '@lockstep/test-harness/runner';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { nodeFlags } from '../../../../test-harness/runner/src/run/child-options.ts';
import { runChild } from '../../../../test-harness/runner/src/process/child-process.ts';
import { PROCESS_ATTACKS } from '../fixtures/attacks/process.ts';
import { isFull, temporaryFolder } from './support.ts';

let server: Server;
let port = 0;
const folder = temporaryFolder();
// The sandbox may run the child as another user, who must be able to read the script.
chmodSync(folder, 0o755);
const canary = join(folder, 'canary.txt');
writeFileSync(canary, 'secret');

beforeAll(async () => {
  server = createServer((socket) => socket.destroy());
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  const address = server.address();
  port = typeof address === 'object' && address !== null ? address.port : 0;
});

afterAll(() => void server.close());

/** True if the program got what it wanted. */
async function attack(text: string, walls: 'none' | 'flags' | 'all'): Promise<boolean> {
  const script = join(folder, `attack-${walls}.cjs`);
  const put = text.replaceAll('CANARY', canary).replaceAll('PARENT', String(process.pid));
  writeFileSync(script, put.replaceAll('PORT', String(port)));
  let got = false;
  setSandboxMode(walls === 'all' ? 'auto' : 'off');
  try {
    await runChild({
      script,
      nodeFlags: walls === 'none' ? [] : nodeFlags([script], 64),
      input: '',
      onLine: (line) => {
        got ||= line === 'got';
      },
      dataMb: 600,
      maxLineBytes: 1000,
      wallMs: 10_000,
    });
  } finally {
    setSandboxMode('auto');
  }
  return got;
}

/** The machine's sandbox layers determine which attacks it can stop. */
function isStoppedHere(id: string): boolean {
  const layers = sandboxLayers();
  if (layers.includes('bubblewrap')) return true;
  return layers.includes(id === 'reaches-the-network' ? 'no-network' : 'other-user');
}

describe('a program that has escaped the JavaScript sandbox', () => {
  test('runs in the full sandbox if it does nothing forbidden', async () => {
    // Otherwise a sandbox in which nothing starts would seem to stop every attack.
    expect(await attack(`require('fs').writeSync(3, 'got\\n');`, 'all')).toBe(true);
  });

  test.for(PROCESS_ATTACKS.map((one) => [one.id, one] as const))(
    '%s only without the sandbox',
    async ([id, one], { skip }) => {
      skip(id === 'follows-proc' && process.platform !== 'linux', 'Only Linux has /proc');
      const isControlled = isFull || one.id === 'writes-a-file';
      if (isControlled) expect(await attack(one.script, 'none')).toBe(true);
      // The operating system must stop the attacks that Node's flags allow, where it can.
      expect(await attack(one.script, 'flags')).toBe(one.stoppedBy === 'system');
      if (isStoppedHere(one.id)) expect(await attack(one.script, 'all')).toBe(false);
      if (one.id === 'writes-a-file') expect(existsSync(`${canary}.new`)).toBe(true);
    },
  );
});
