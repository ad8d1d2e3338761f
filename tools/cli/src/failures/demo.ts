import { msg } from '@lockstep/sentences';
import { engine, failureContext, type LoadedImplementation } from '@lockstep/runs';
import { hasReference, type LabInfo, type Row } from '@lockstep/test-harness/runner';
import { describeFailure, makeFailure, Phrases, wrap, type Failure } from '@lockstep/test-harness/trace';
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { loadImplementation } from '../code/load.ts';
import { chooseTests, usableLabs } from '../labs/choose.ts';
import { DEMOS, type Demo } from '../language/demos.ts';
import { EXIT, UsageError } from '../terminal/exit.ts';
import { interruptible } from '../terminal/interrupt.ts';
import { localize, type Io } from '../terminal/io.ts';
import { suggest } from '../terminal/nearest.ts';
import { ownCommand } from '../terminal/shell.ts';
import { renderTable } from '../terminal/table.ts';
import { commandFor } from './failure-view.ts';
import { showWhy, withNames } from './listing.ts';
import { drawOperations } from './operations.ts';
import { runRecorded } from './run-again.ts';
import { writeFailures } from './write-failures.ts';

/** Runs a demo, or lists them all. The expected failure counts as success. */
export async function demo(io: Io, name: string | undefined): Promise<number> {
  if (name === undefined) {
    list(io, await usableLabs());
    return EXIT.ok;
  }
  const chosen = DEMOS.find((one) => one.name === name);
  if (chosen === undefined) {
    const names = DEMOS.map((one) => one.name);
    throw new UsageError(msg`There is no demonstration "${name}". ${suggest(name, names)}`);
  }
  return interruptible((signal) => run(io, chosen, signal));
}

/** Finds a demo's bug and lab, if this edition includes them. */
function findBug(labs: readonly LabInfo[], { test, bug }: Demo): { lab: LabInfo; patch: string } | undefined {
  const lab = labs.find(({ id }) => test.startsWith(`${id}/`));
  const patch = join(lab?.folder ?? '', 'bugs', `${bug}.json`);
  return lab === undefined || !hasReference(lab) || !existsSync(patch) ? undefined : { lab, patch };
}

function notHere(): UsageError {
  return new UsageError(
    "The demos run on our reference systems, which aren't included in this copy of Lockstep.",
  );
}

function list(io: Io, labs: readonly LabInfo[]): void {
  const demos = DEMOS.filter((one) => findBug(labs, one) !== undefined);
  if (demos.length === 0) throw notHere();
  const rows = demos.map(({ name, title }) => [`  ${name}`, localize(io, title)]);
  io.out(
    renderTable(
      io,
      [{ title: localize(io, 'demonstration') }, { title: localize(io, 'what it shows') }],
      rows,
    ),
  );
  io.out('');
  const command = `${ownCommand()} demo ${demos[0]?.name ?? ''}`;
  io.out(localize(io, msg`Each takes a few seconds: ${command}`));
}

async function run(io: Io, chosen: Demo, signal: AbortSignal): Promise<number> {
  const labs = await usableLabs();
  const found = findBug(labs, chosen);
  if (found === undefined) throw notHere();
  const { lab, patch } = found;
  const suite = chosen.isOfClients === true ? [join(lab.folder, 'src', 'demos.ts')] : [];
  const asked = { test: chosen.test, seed: chosen.seed };
  const make = async (options: {
    readonly patch?: string;
  }): Promise<[LoadedImplementation, Row | undefined]> => {
    const loaded = await loadImplementation(labs, lab, { ...options, suite });
    return [loaded, await runRecorded(loaded, asked, signal)];
  };
  const [[faulty, row], [, sound]] = await Promise.all([make({ patch }), make({})]);
  if (row === undefined || sound === undefined) return EXIT.interrupted;
  const failure = await failureOf(faulty, row);
  if (failure === undefined || sound.verdict.status !== 'pass')
    throw new Error(`the demonstration ${chosen.name} didn't produce the expected result`);
  const [written] = await writeFailures(io, [failure], faulty);
  showStory(io, chosen);
  showPicture(io, chosen, row, failure);
  showMoral(io, chosen, sound);
  if (written?.file === undefined) return EXIT.ok;
  const change = `${commandFor(io, 'view', written.file, {})} --serve`;
  io.out(`  ${localize(io, msg`The whole run, as a page: ${io.colors.bold(written.page ?? '')}`)}`);
  io.out(`  ${localize(io, msg`To experiment with it: ${change}`)}`);
  return EXIT.ok;
}

async function failureOf(loaded: LoadedImplementation, row: Row): Promise<Failure | undefined> {
  const [test] = chooseTests(loaded.lab, { pattern: row.test });
  const { id, title, about } = test ?? { id: row.test, title: row.test, about: '' };
  return makeFailure(row, { ...(await failureContext(engine, loaded)), test: { id, title, about } });
}

function showStory(io: Io, { title, story }: Demo): void {
  io.out(io.colors.bold(localize(io, title)));
  io.out('');
  paragraph(io, story);
  io.out('');
}

function showPicture(io: Io, { isOfClients }: Demo, row: Row, failure: Failure): void {
  if (isOfClients === true) showOperations(io, row);
  else {
    const nodes = failure.trace?.nodes ?? [];
    showWhy(withNames(io, failure.seed), failure, { nodes, phrases: new Phrases(failure.phrases) });
  }
  io.out('');
  // The story, the picture and the moral say the rest.
  const violation = { verdict: { ...failure.verdict, explanation: undefined }, seed: failure.seed };
  for (const line of wrap(describeFailure(violation, (text) => localize(io, text)).summary, widthOf(io)))
    io.out(`  ${io.colors.red(line)}`);
  io.out('');
}

function showMoral(io: Io, { moral, isOfClients }: Demo, sound: Row): void {
  paragraph(io, moral);
  io.out('');
  if (isOfClients !== true) return;
  paragraph(io, 'The same run without the bug:');
  io.out('');
  showOperations(io, sound);
  io.out('');
}

function showOperations(given: Io, { trace = [], states = [], seed }: Row): void {
  const io = withNames(given, seed);
  for (const line of drawOperations(trace, states, {
    columns: widthOf(io),
    ascii: io.ascii,
    translate: (text) => localize(io, text),
  }))
    io.out(line);
}

function paragraph(io: Io, text: string): void {
  for (const line of wrap(localize(io, text), widthOf(io))) io.out(`  ${line}`);
}

function widthOf({ columns }: Io): number {
  return Math.min(columns, 110) - 2;
}
