import { spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, expect, test, vi } from 'vitest';
import { RedisServer } from '../../queue/test/redis-server.ts';
import { withPassword } from '../src/terminal/queue-options.ts';
import { idleRaft, lockstep, lockstepProcess, makeFolder } from './run-cli.ts';

const QUEUE = 'redis://127.0.0.1:6379';
const HAS_REDIS = spawnSync('redis-server', ['--version']).status === 0;

afterEach(() => void vi.unstubAllEnvs());

test("the queue's password comes from a file, else from the address, else from the environment", () => {
  const queuePasswordFile = join(makeFolder({ password: 'é/b@%\nmore' }), 'password');
  const passwordOf = (url: string): string => decodeURIComponent(new URL(url).password);
  const own = QUEUE.replace('//', '//:own@');
  vi.stubEnv('LOCKSTEP_QUEUE_PASSWORD', 'a#b');
  expect(passwordOf(withPassword(own, { queuePasswordFile }))).toBe('é/b@%');
  expect(passwordOf(withPassword(own, {}))).toBe('own');
  expect(passwordOf(withPassword(QUEUE, {}))).toBe('a#b');
  vi.stubEnv('LOCKSTEP_QUEUE_PASSWORD', undefined);
  expect(withPassword(QUEUE, {})).toBe(QUEUE);
});

test("a password in a worker's address isn't in the process list", { tags: 'ci' }, async (context) => {
  context.skip(!HAS_REDIS || process.platform !== 'linux', 'This needs Redis and Linux');
  const redis = await RedisServer.start({ requirepass: 'open-sesame' });
  context.onTestFinished(() => redis.stop());
  let listed = '';
  await lockstepProcess(['worker', '--jobs', '1', '--queue', redis.url.replace('//', '//:open-sesame@')], {
    cwd: makeFolder(),
    onOutput: (text, interrupt) => {
      if (listed !== '' || !text.includes('waiting for work')) return;
      const children = readFileSync(`/proc/self/task/${process.pid}/children`, 'utf8').match(/\d+/g) ?? [];
      listed = children.map((pid) => readFileSync(`/proc/${pid}/cmdline`, 'utf8')).join();
      interrupt();
    },
  });
  expect(listed).toContain(`--queue ${redis.url}`);
  expect(listed).not.toContain('open-sesame');
});

test('a grading ends with the reason if Redis fills up', { tags: 'ci' }, async (context) => {
  context.skip(!HAS_REDIS, "Redis isn't installed");
  const redis = await RedisServer.start();
  context.onTestFinished(() => redis.stop());
  const cwd = makeFolder({ 'class/ann/raft.ts': idleRaft(), 'class/bob/raft.ts': idleRaft() });
  const { status, err } = await lockstep(
    ['grade', 'class', '--lab', 'raft', '--seeds', '1', '--queue', redis.url],
    {
      cwd,
      onOutput: (text) => {
        if (text.includes('No workers are connected'))
          spawnSync('redis-cli', ['-u', redis.url, 'config', 'set', 'maxmemory', '1']);
      },
    },
  );
  expect(err).toContain('its memory is full');
  expect(status).toBe(2);
});
