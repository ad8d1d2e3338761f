import type { Files, OpenFile } from '@lockstep/host';
import { expect, test } from 'vitest';
import { FaultyFiles } from '../../src/faults/faulty-files.ts';

const bytes = (text: string): Uint8Array => new TextEncoder().encode(text);

/** A device that keeps every change that reached the operating system, as after a kill. */
class Device implements Files {
  readonly files = new Map<string, string>();

  path = (name: string): string => name;
  list = () => Promise.resolve([...this.files.keys()]);
  size = (name: string) => Promise.resolve(this.files.get(name)?.length);
  readPart = () => Promise.reject(new Error('nothing reads parts here'));
  syncDirectory = () => Promise.resolve();

  read = (name: string) => {
    const text = this.files.get(name);
    return Promise.resolve(text === undefined ? undefined : bytes(text));
  };

  rename = (from: string, to: string) => {
    this.files.set(to, this.files.get(from) ?? '');
    return this.remove(from);
  };

  remove = (name: string) => {
    this.files.delete(name);
    return Promise.resolve();
  };

  open = (name: string, keep?: 'keep'): Promise<OpenFile> => {
    if (keep !== 'keep') this.files.set(name, '');
    return Promise.resolve({
      write: (written, position) => {
        const text = (this.files.get(name) ?? '').slice(0, position) + new TextDecoder().decode(written);
        this.files.set(name, text);
        return Promise.resolve();
      },
      truncate: (length) => {
        this.files.set(name, (this.files.get(name) ?? '').slice(0, length));
        return Promise.resolve();
      },
      sync: () => Promise.resolve(),
      close: () => Promise.resolve(),
    });
  };
}

test('a kill loses what was not synced, renames included', async () => {
  const device = new Device();
  const files = new FaultyFiles(device);
  const file = await files.open('new');
  await file.write(bytes('one'), 0);
  expect(device.files.get('new')).toBe('');
  await file.sync();
  await file.write(bytes('two'), 3);
  await files.rename('new', 'log');
  expect([...device.files]).toEqual([['new', 'one']]);
  await files.syncDirectory();
  expect([...device.files]).toEqual([['log', 'one']]);
});

test('a sync that fails or lies leaves the device unchanged, and a full disk rejects writes', async () => {
  const device = new Device();
  const files = new FaultyFiles(device);
  const file = await files.open('log');
  files.fault = 'lies';
  await file.write(bytes('lost'), 0);
  await file.sync();
  expect(device.files.get('log')).toBe('');
  files.fault = 'fails';
  await expect(file.sync()).rejects.toMatchObject({ code: 'EIO' });
  files.fault = 'full';
  await expect(file.write(bytes('more'), 0)).rejects.toMatchObject({ code: 'ENOSPC' });
  files.fault = 'none';
  await file.write(bytes('kept'), 0);
  await file.sync();
  expect(device.files.get('log')).toBe('kept');
});
