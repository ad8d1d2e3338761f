import type { Command } from 'commander';
import { expect, it } from 'vitest';
import { makeProgram } from '../src/program.ts';
import { interrupt } from './interruptions.ts';
import { quietIo } from './run-cli.ts';
import { OTHER_COMMANDS, PACKING_SCENARIOS, SCENARIOS } from './writing-commands.ts';

/** The quickest scenarios that cover a folder, a file, and a command with child processes. */
const SAMPLE = ['new', 'submit', 'mr run'];

function namesBelow(command: Command): string[] {
  return command.commands.flatMap((one) =>
    one.commands.length === 0 ? one.name() : namesBelow(one).map((name) => `${one.name()} ${name}`),
  );
}

it('each command has a scenario in which we interrupt it, or a reason why it needs none', () => {
  const interrupted = new Set(
    Object.keys({ ...SCENARIOS, ...PACKING_SCENARIOS }).map((name) => name.replace(/:.*/, '')),
  );
  const commands = namesBelow(makeProgram(quietIo().io, () => undefined));
  expect([...interrupted, ...Object.keys(OTHER_COMMANDS)].sort()).toEqual(commands.sort());
});

for (const [name, scenario] of Object.entries(SCENARIOS).filter(([one]) => SAMPLE.includes(one)))
  it(`${name} leaves a whole result after a kill and after a full disk`, { tags: ['ci'] }, async () => {
    const { problems } = await interrupt(scenario, { isSample: true });
    expect(problems).toEqual([]);
  });
