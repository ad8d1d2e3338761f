import { unpack, type PackedRun } from '@lockstep/viewer/columns';
import type { RunView } from '@lockstep/viewer/run-view';
import type { Overrides, SavedAnswer, WhatIfAnswer } from '@lockstep/viewer/what-if';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { inflateRawSync } from 'node:zlib';
import { expect } from 'vitest';
import { lockstep } from './run-cli.ts';

/** Reads the run that a page shows. */
export function readPage(path: string): RunView {
  const [, data = ''] = /id="data">([^<]*)/.exec(readFileSync(path, 'utf8')) ?? [];
  const { run } = JSON.parse(String(inflateRawSync(Buffer.from(data, 'base64')))) as { run: PackedRun };
  return unpack(run);
}

/** Returns the page that `lockstep view` makes with these arguments. */
export async function viewPage(cwd: string, ...args: readonly string[]): Promise<RunView> {
  const { status, err } = await lockstep(['view', ...args, '--out', 'page.html'], { cwd });
  expect(status, err).toBe(0);
  return readPage(join(cwd, 'page.html'));
}

/** Splits a printed command as a shell would, and returns the words from `replay` or `view` on. */
export function wordsOf(command: string): string[] {
  const words = [...command.matchAll(/'([^']*)'|"([^"]*)"|\S+/g)].map(([all, a, b]) => a ?? b ?? all);
  return words.slice(words.findIndex((word) => word === 'replay' || word === 'view'));
}

/**
 * Checks that all commands of a page ask for the same run, and that it's the page's own. `replay` prints no hash for
 * a test's id, so the hash comes from `view` with the same arguments.
 */
export async function expectCommandsToLeadBack(cwd: string, page: RunView): Promise<void> {
  const asked = page.commands.map(({ command }) => wordsOf(command.replace(/ --shrink$/, '')).slice(1));
  const [args = []] = asked;
  expect(new Set(asked.map(String)).size).toBe(1);
  expect(page.traceHash).toMatch(/^\w{16}$/);
  expect((await viewPage(cwd, ...args)).traceHash).toBe(page.traceHash);
  const { status, out, err } = await lockstep(['replay', ...args, '--minutes', '0'], { cwd });
  expect(status, err).toBe(page.failure === undefined ? 0 : 1);
  expect(out).toContain(page.failure?.report.name ?? 'passes');
}

/** What a served page can ask of its server. */
export interface Served {
  run(changes: Overrides): Promise<RunView>;
  save(changes: Overrides): Promise<SavedAnswer>;
}

/** Serves a page until `use` has finished. */
export async function whileServed<T>(
  cwd: string,
  args: readonly string[],
  use: (served: Served) => Promise<T>,
): Promise<T> {
  let using: Promise<T> | undefined;
  const { err } = await lockstep(['view', ...args, '--serve'], {
    cwd,
    onOutput: (text, interrupt) => {
      const [address] = /http:\S+(?=\n)/.exec(text) ?? [];
      if (address === undefined || using !== undefined) return;
      using = use(serverAt(new URL(address)));
      using.then(interrupt, interrupt);
    },
  });
  if (using === undefined) throw new Error(err);
  return using;
}

function serverAt({ origin, searchParams }: URL): Served {
  const post = async <T>(path: string, overrides: Overrides): Promise<T> => {
    const headers = { 'x-token': searchParams.get('token') ?? '' };
    const response = await fetch(origin + path, {
      method: 'POST',
      headers,
      body: JSON.stringify({ overrides }),
    });
    if (!response.ok) throw new Error(await response.text());
    return (await response.json()) as T;
  };
  return {
    run: async (changes) => unpack((await post<WhatIfAnswer>('/run', changes)).run),
    save: (changes) => post('/save', changes),
  };
}
