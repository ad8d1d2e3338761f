import type { Command } from 'commander';
import { once } from 'node:events';
import { cpSync, readdirSync, readFileSync, rmSync, symlinkSync } from 'node:fs';
import { createServer, type AddressInfo } from 'node:net';
import { join, relative } from 'node:path';
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, it } from 'vitest';
import { makeProgram } from '../src/program.ts';
import { EXIT } from '../src/terminal/exit.ts';
import { PATH } from '../src/terminal/home.ts';
import { FILES, OUTPUTS, READ, READ_EVERYWHERE } from './output-paths.ts';
import { lockstep, makeFolder, quietIo, ROOT, writeFiles } from './run-cli.ts';

const RESULTS = join(ROOT, 'tools/grader/test/fixtures/released-class/out/results.json');
const BACKUP = join(ROOT, 'tools/cluster/test/samples/1.9.0/kv.backup');
const NOTES = 'my own notes\n';

const server = createServer((socket) => socket.destroy());
beforeAll(() => once(server.listen(0, '127.0.0.1'), 'listening'));
afterAll(() => void server.close());
const port = (): string => String((server.address() as AddressInfo).port);

let cwd: string;
beforeEach(() => {
  cwd = makeFolder(FILES);
  cpSync(BACKUP, join(cwd, 'saved/kv.backup'));
  cpSync(RESULTS, join(cwd, 'graded/results.json'));
});
afterEach(() => rmSync(cwd, { recursive: true }));

/** Lists the options and arguments that name a path, each after the name of its command. */
function pathsOf(command: Command, name: readonly string[] = []): string[] {
  const options = command.options.filter(({ flags }) => PATH.test(/[<[].*/.exec(flags)?.[0] ?? ''));
  const own = [
    ...options.map(({ long = '' }) => long).filter((flag) => !READ_EVERYWHERE.includes(flag)),
    ...command.registeredArguments.map((argument) => argument.name()).filter((one) => PATH.test(one)),
  ];
  const below = command.commands.flatMap((one) => pathsOf(one, [...name, one.name()]));
  return [...own.map((one) => [...name, one].join(' ')), ...below];
}

function files(): Map<string, string> {
  const entries = readdirSync(cwd, { recursive: true, withFileTypes: true }).filter((one) => one.isFile());
  const paths = entries.map(({ parentPath, name }) => join(parentPath, name));
  return new Map(paths.map((path) => [relative(cwd, path), readFileSync(path, 'latin1')]));
}

it('each path of each command has a row as an output, or is listed as an input', () => {
  const rows = new Set(Object.keys(OUTPUTS).map((name) => name.replace(/:.*/, '')));
  expect([...rows, ...READ].sort()).toEqual(pathsOf(makeProgram(quietIo().io, () => undefined)).sort());
});

describe.for(Object.entries(OUTPUTS))('%s', ([, { command, inputs, needs, says, unforced, slow }]) => {
  const writeTo = (path: string, ...flags: string[]) =>
    lockstep([...command.replace('PORT', port()).replace('OUT', path).split(' '), ...flags], { cwd });
  const force = unforced === undefined ? ['--force'] : [];
  const foreign = needs?.map((name) => `theirs/${name}`) ?? ['theirs'];

  async function expectRefusal(reason: RegExp, path: string, ...flags: string[]): Promise<void> {
    const before = files();
    const { status, err } = await writeTo(path, ...flags);
    expect(err.replaceAll(/\s+/g, ' ')).toMatch(says ?? reason);
    expect(status).toBe(EXIT.usage);
    // A command may have added a file of its own, such as a lock or a class's secret.
    expect(new Map([...files()].filter(([name]) => before.has(name)))).toEqual(before);
  }

  it.for(inputs)('never replaces its input in %s, by any spelling, even by force', async (input) => {
    symlinkSync(input, join(cwd, 'link'));
    for (const path of [input, join(cwd, input), `text/../${input}`, 'link'])
      await expectRefusal(/(an|the) input/, path, ...force);
  });

  it.for(foreign)("refuses somebody else's file at %s", async (path) => {
    writeFiles(cwd, { [path]: NOTES });
    await expectRefusal(/--force/, 'theirs');
  });

  it(`refuses a ${needs === undefined ? 'folder' : 'file'} in the output's place, even by force`, async () => {
    writeFiles(cwd, { [needs === undefined ? 'theirs/notes.txt' : 'theirs']: NOTES });
    await expectRefusal(/is a (file|folder)/, 'theirs', ...force);
  });

  if (slow !== undefined) return;
  it("replaces somebody else's file by force, and then its own without", { tags: ['ci'] }, async () => {
    const [path = ''] = foreign;
    writeFiles(cwd, { [path]: NOTES });
    const forced = await writeTo('theirs', '--force');
    expect(files().get(path), forced.err).toMatch(/^(?!my own notes)./);
    const repeated = await writeTo('theirs');
    expect(repeated.status, repeated.err).toBe(forced.status);
  });
});
