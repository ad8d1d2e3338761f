import { readFileSync } from 'node:fs';
import { beforeEach, describe, expect, it } from 'vitest';
import { keptApp } from '../src/kept-app.ts';
import { JobFolder } from './support/job-folder.ts';

const folder = new JobFolder();
let times = 0;

/** Reads the file, and counts the calls. */
const make = (file: string) => async () => {
  times++;
  return { code: readFileSync(file, 'utf8'), inputs: [file] };
};

beforeEach(() => {
  times = 0;
});

describe('the code of an application', () => {
  it('is made once, and again when one of its files has another content', async () => {
    const file = folder.write('app.ts', 'one');
    expect([await keptApp(file, make(file)), await keptApp(file, make(file)), times]).toEqual([
      'one',
      'one',
      1,
    ]);
    folder.write('app.ts', 'two');
    expect([await keptApp(file, make(file)), times]).toEqual(['two', 2]);
  });

  it('is made anew where it is called from another folder, whose name the bundler writes into it', async () => {
    const file = folder.write('app.ts', 'one');
    await keptApp(file, make(file));
    const before = process.cwd();
    try {
      process.chdir(folder.path);
      await keptApp(file, make(file));
    } finally {
      process.chdir(before);
    }
    expect(times).toBe(2);
  });
});
