import { ignoreInGit, writeWhole } from '@lockstep/files';
import { describeFailure, failureFileName, makeFailure, type Failure } from '@lockstep/simulator/failure';
import { formatMs } from '@lockstep/simulator/text';
import { Phrases, renderTimeline } from '@lockstep/simulator/trace';
import { renderRunPage, viewOf } from '@lockstep/viewer';
import { resolve } from 'node:path';
import { REAL_MACHINE, type Run } from './run.ts';
import { SimulationFailure } from './simulation-failure.ts';

const TIMELINE = { rows: 25, width: 110 };
const MAX_NAME = 60;

/**
 * Describes a failure, and writes its page. There is no failure file, because only the user's test can run the code.
 *
 * @param first the run of the seed that failed.
 * @param shown a recording of that run, or of a smaller one.
 */
export async function report(name: string, first: Run, shown: Run): Promise<SimulationFailure> {
  const { seed } = first;
  const repeat = `run this test with LOCKSTEP_SEED=${seed}, or add the option seed: ${JSON.stringify(seed)}`;
  const failure = makeFailure(
    { ...shown, seed, verdict: withoutIntended(shown) },
    {
      lockstepVersion: null,
      lab: 'simulation',
      contract: '',
      nodeMajor: parseInt(process.versions.node),
      runIdentity: '',
      test: { id: name, title: name, about: `To repeat it, ${repeat}.` },
      implementation: { name: 'your code', hash: '' },
      source: { kind: 'folder' },
      layers: {},
      suites: [],
      overrides: {},
    },
  );
  if (failure === undefined) throw new Error('a passing run has no report');
  const { property, phrase } = failure.verdict;
  // Neither the faults nor the handlers' errors explain a call such as `fs.readFile()`.
  const { threw: _, ...bare } = { ...failure, circumstances: [] };
  const { summary, rows, stack = '' } = describeFailure(property === REAL_MACHINE ? bare : failure);
  const page = await writePage(shown, failure).catch((error: Error) => error);
  const sentences = [
    `Seed ${seed} failed: ${summary}`,
    ...rows.map(({ atMs, text }) => (atMs === undefined ? text : `${formatMs(atMs)}: ${text}`)),
  ];
  const paragraphs = [
    [sentences.join(property === REAL_MACHINE ? ' ' : '\n'), ...stack.split('\n').filter(Boolean)],
    shown.lastStates,
    [
      ...(shown.counters.events >= first.counters.events
        ? []
        : [`Shrunk the run from ${first.counters.events} events to ${shown.counters.events}.`]),
      'The last events, with each message at its arrival:',
      ...renderTimeline(shown.trace ?? [], { ...TIMELINE, phrases: new Phrases(shown.phrases) }),
    ],
    [
      `Repeat it: ${repeat}`,
      page instanceof Error ? `Couldn't write the page: ${page.message}` : `Page: ${page}`,
    ],
  ];
  const text = paragraphs
    .filter((lines) => lines.length > 0)
    .map((lines) => lines.join('\n'))
    .join('\n\n');
  const [mistake] = shown.audit.mistakes.entries().find(([, problem]) => problem === property) ?? [];
  // With the assertion as the cause, a test runner can show its diff.
  const cause = phrase?.id === 'world/check/threw' ? shown.thrown : mistake;
  return new SimulationFailure(
    text,
    { seed, property, page: page instanceof Error ? undefined : page },
    cause,
  );
}

/** The simulator blames a failure on any programming error in a handler, but the user may have accepted those. */
function withoutIntended({ verdict, audit }: Run): Run['verdict'] {
  if (verdict.status === 'pass' || verdict.explanation?.property !== 'exception in a handler') return verdict;
  const { explanation: _, ...unexplained } = verdict;
  return audit.mistakes.values().every((name) => audit.isIntended(name)) ? unexplained : verdict;
}

async function writePage(shown: Run, failure: Failure): Promise<string> {
  const { lab, test, seed, implementation, traceHash } = failure;
  // The hash keeps tests with the same name apart.
  const file = failureFileName(test.id.slice(0, MAX_NAME), traceHash.slice(0, 8)).replace(/json$/, 'html');
  const path = resolve('.lockstep/simulations', file);
  const facts = { lab, test, seed, implementation: implementation.name, layers: [], commands: [] };
  ignoreInGit(path);
  writeWhole(path, await renderRunPage(viewOf(shown, facts, failure)));
  return path;
}
