import { existsSync, mkdirSync, mkdtempSync, readdirSync } from 'node:fs';
import { Server } from 'node:net';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import { SocketFolder } from '../../src/index.ts';

const wanted = mkdtempSync(join(tmpdir(), 's'));
const folderOf = (sockets: SocketFolder) =>
  dirname((sockets.addressesOf(['n1'])['n1'] as { path: string }).path);

test('sockets go into the wanted folder, and the probe leaves nothing there', async () => {
  expect(folderOf(await SocketFolder.open(wanted))).toBe(wanted);
  expect(readdirSync(wanted)).toEqual([]);
});

test('sockets go into one temporary folder if the file system has none', async () => {
  const listen = vi.spyOn(Server.prototype, 'listen').mockImplementation(function (this: Server) {
    process.nextTick(() => this.emit('error', new Error('ENOTSUP')));
    return this;
  });
  onTestFinished(() => listen.mockRestore());
  const sockets = await SocketFolder.open(wanted);
  const folder = folderOf(sockets);
  expect(folder).not.toBe(wanted);
  expect(folderOf(sockets)).toBe(folder);
  sockets.clean();
  expect(existsSync(folder)).toBe(false);
});

test("leaves the user's temporary folder if a socket's path would be too long there too", async () => {
  const deep = join(tmpdir(), 'x'.repeat(100));
  mkdirSync(deep, { recursive: true });
  vi.stubEnv('TMPDIR', deep);
  onTestFinished(() => void vi.unstubAllEnvs());
  const sockets = await SocketFolder.open(deep);
  onTestFinished(() => sockets.clean());
  expect(folderOf(sockets)).toMatch(/^\/tmp\/lockstep-run-\w+$/);
});
