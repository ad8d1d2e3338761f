import { chooseLayers, type Layers } from '@lockstep/runner/browser';
import { runSimulation } from '@lockstep/simulator/browser';
import { headline, makeFailure } from '@lockstep/simulator/failure';
import {
  avoidableSituations,
  defineLab,
  OWN_PART,
  type Lab,
  type Part,
  type RunResult,
} from '@lockstep/simulator/suite';
import { thinningFor } from '@lockstep/simulator/trace';
import type { RunView } from '@lockstep/viewer/run-view';
import { viewOf, localizedFailure } from '@lockstep/viewer/view-of';
import { serve } from '../channel.ts';
import type { RequestedRun, Code, Outcome, Stack, TestSummary } from '../formats.ts';
import { optionsFor, playgroundRunOf } from '../playground/play.ts';
import { implementationOf } from './implementation.ts';
import { loadOwnTests, type OwnTests } from './own-tests.ts';
import { onConnect } from './platform.ts';
import { Watchdog } from './watchdog.ts';

/** The methods of a lab's worker. */
export interface LabWorker {
  /** Sets the code for all later runs. */
  load(stack: Stack): void;
  /** @param traced the same implementation, compiled to report its lines. */
  run(asked: RequestedRun, record: boolean, traced?: Code): Outcome;
  /** Lists the student's own tests. */
  ownTests(): TestSummary[];
}

/** What the lab's `test` module exports, if it has one. */
let kit: object = {};

/** Sets the module that a student's own tests import. */
export function setTestKit(exports: object): void {
  kit = exports;
}

/** Handles requests to run a lab's tests, a student's own, the playground, and any extra parts such as the demos. */
export function serveLab(own: Lab, ...further: readonly Part<unknown>[]): void {
  let lab = defineLab({ ...own, parts: [...own.parts, ...further] });
  onConnect(([calls, beats]) => {
    if (calls === undefined || beats === undefined) return;
    let loaded: ReturnType<typeof loadStack> | undefined;
    let tests: Stack['tests'];
    let ownTests: OwnTests | undefined;
    let script: RequestedRun['script'];
    /** Why a layer that the run has asked for doesn't compile. The run then says nothing about this lab's code. */
    let unusable: string | undefined;
    const outcomeOf = (row: RunResult): Outcome => {
      if (unusable !== undefined) throw new Error(unusable);
      if (script === undefined) return describe(lab, row, loaded?.implementation.name ?? '');
      const { verdict, traceHash } = row;
      return { verdict, traceHash, unreached: [], take: playgroundRunOf(row, script) };
    };
    const watchdog = new Watchdog(
      (row) => answerNow({ ...outcomeOf(row), isFatal: true }),
      beats.postMessage.bind(beats, undefined, {}),
    );
    const loadTests = (): OwnTests | undefined => {
      if (typeof tests === 'string') throw new Error(tests);
      if (ownTests !== undefined || tests === undefined) return ownTests;
      const added = loadOwnTests(tests, kit, watchdog);
      lab = defineLab({ ...lab, parts: [...lab.parts, added.part] });
      return (ownTests = added);
    };
    const answerNow = serve<LabWorker>(calls, {
      load: (stack) => {
        loaded = loadStack(stack, watchdog, (reason) => (unusable = reason));
        ({ tests } = stack);
      },
      ownTests: () =>
        (loadTests()?.part.tests ?? []).map(({ id, title, about }) => ({
          id,
          title,
          about,
          points: 0,
          avoidable: [],
        })),
      run: (asked, record, traced) => {
        if (loaded === undefined) throw new Error('no code is loaded');
        const { test, seed, overrides, plan } = asked;
        ({ script } = asked);
        unusable = undefined;
        const { testFrames } = (test.split('/')[1] === OWN_PART && loadTests()) || {};
        const implementation =
          traced === undefined ? loaded.implementation : implementationOf(traced, 'traced', watchdog);
        const common = { implementation, ...watchdog.begin(asked) };
        if (script !== undefined)
          return outcomeOf(runSimulation({ ...optionsFor(own, script), ...common, layers: loaded.layers }));
        const run = {
          lab,
          test,
          seed,
          plan,
          ...(overrides && { overrides }),
          ...(testFrames && { testFrames }),
          ...(asked.known && thinningFor(asked.known.events ?? 0, asked.known.verdict)),
          ...common,
        };
        const { probe, chosen } = chooseLayers(lab, test, loaded);
        if (probe !== undefined) runSimulation({ ...run, ...probe });
        return outcomeOf(runSimulation({ ...run, layers: chosen(), record, inspect: record }));
      },
    });
  });
}

function loadStack(
  stack: Stack,
  watchdog: Watchdog,
  onUnusable: (reason: string) => void,
): { implementation: ReturnType<typeof implementationOf>; layers: Layers; references: Layers } {
  const all = (codes: Readonly<Record<string, Code>>): Layers =>
    Object.fromEntries(Object.entries(codes).map(([id, code]) => [id, implementationOf(code, id, watchdog)]));
  const implementation = implementationOf(stack.implementation, 'submission', watchdog);
  const broken = Object.entries(stack.brokenLayers ?? {}).map(([name, reason]) => {
    const instantiate = (): never => {
      onUnusable(reason);
      throw new Error(reason);
    };
    return [name, { name, instantiate, describeStack: String }] as const;
  });
  const layers = { ...all(stack.layers), ...Object.fromEntries(broken) };
  return { implementation, layers, references: all(stack.references) };
}

function describe(lab: Lab, row: RunResult, name: string): Outcome {
  const { verdict, traceHash, reached } = row;
  const parts = [...lab.parts, ...(lab.firstSteps === undefined ? [] : [lab.firstSteps])];
  const test = parts.flatMap(({ tests }) => tests).find(({ id }) => id === row.test);
  const avoidable = test === undefined ? [] : avoidableSituations(test);
  const unreached = Object.entries(test?.situations ?? {})
    .filter(
      ([situation, rule]) =>
        (rule === 'always' || avoidable.includes(situation)) && !reached.includes(situation),
    )
    .map(([situation]) => situation);
  const about = { id: row.test, title: test?.title ?? row.test, about: test?.about ?? '' };
  return {
    verdict,
    ...(verdict.status === 'fail' && {
      headline: String(headline(verdict)),
      events: row.counters.events,
      failure: localizedFailure(verdict, row.seed),
    }),
    traceHash,
    unreached,
    bounds: row.bounds,
    ...(row.trace === undefined ? {} : { view: view(lab, row, about, name) }),
  };
}

function view(
  { id: lab, contract, layers }: Lab,
  row: RunResult,
  test: RunView['test'],
  name: string,
): RunView {
  // The page needs only the causes of the failure, so leave the file paths and the Node version empty.
  const failure = makeFailure(row, {
    lab,
    contract,
    test,
    lockstepVersion: null,
    nodeMajor: 0,
    runIdentity: '',
    implementation: { name, hash: '' },
    source: { kind: row.lines === undefined ? 'reference' : 'folder' },
    layers: Object.fromEntries(layers.map((id) => [id, { name: id, hash: '' }])),
    suites: [],
    overrides: {},
  });
  return viewOf(row, { lab, test, seed: row.seed, implementation: name, commands: [], layers }, failure);
}
