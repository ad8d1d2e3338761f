import { engine } from '@lockstep/runs';
import { demo } from '../../failures/demo.ts';
import { findLab } from '../../labs/choose.ts';
import { EXIT } from '../../terminal/exit.ts';
import { localize, type Io } from '../../terminal/io.ts';
import { DEFAULT_SEEDS } from '../../terminal/seed-option.ts';
import { ownCommand } from '../../terminal/shell.ts';
import { requestOf } from '../../testing/plan/request.ts';
import { test } from '../../testing/test.ts';

/** Shows a newcomer a passing run and a failing one. The expected failure counts as success. */
export async function tour(io: Io): Promise<number> {
  const heading = (text: string): void => io.out(`\n${io.colors.bold(text)}\n`);
  heading(localize(io, '1. Testing our key/value store on a network that loses messages'));
  const labs = await engine.discoverLabs('kv');
  const options = {
    test: 'kv/A/basic,kv/A/unreliable,kv/A/duplicates',
    seeds: DEFAULT_SEEDS,
    firstSeed: 1,
    reference: true,
  } as const;
  const tested = await test(
    io,
    labs,
    { lab: findLab(labs, 'kv'), options: requestOf(io, options) },
    Promise.resolve([]),
  );
  if (tested !== EXIT.ok) return tested;
  heading(localize(io, '2. With one small bug, it fails'));
  const shown = await demo(io, 'done-twice');
  if (shown !== EXIT.ok) return shown;
  heading(localize(io, '3. Your turn'));
  io.out(localize(io, 'In your first evening, you build a small store and fix this bug. You need no paper.'));
  const choices = [
    [localize(io, 'Start in your own editor:'), 'new kv'],
    [localize(io, 'Or in your browser:'), 'site'],
    [localize(io, 'If you came for Raft:'), 'new raft'],
    [localize(io, "Test your Go solution of MIT's lab:"), 'test raft --impl ~/6.5840'],
    [localize(io, 'See how to grade a class:'), 'grade --help'],
  ];
  for (const [what, command] of choices)
    io.out(`  ${what}\n    ${io.colors.bold(`${ownCommand()} ${command}${io.languageOption ?? ''}`)}`);
  return EXIT.ok;
}
