import { chooseLayers, type Layers } from '@lockstep/runner/browser';
import { runSimulation } from '@lockstep/simulator/browser';
import { headline, makeFailure } from '@lockstep/simulator/failure';
import { defineLab, type Lab, type Part, type RunResult } from '@lockstep/simulator/suite';
import type { RunView } from '@lockstep/viewer/run-view';
import { viewOf } from '@lockstep/viewer/view-of';
import { serve } from '../channel.ts';
import type { AskedRun, Code, Outcome, Stack } from '../formats.ts';
import { implementationOf } from './implementation.ts';
import { onConnect } from './platform.ts';
import { Watchdog } from './watchdog.ts';

/** The methods of a lab's worker. */
export interface LabWorker {
  /** Sets the code for all later runs. */
  load(stack: Stack): void;
  /** @param traced the same implementation, compiled to report its lines. */
  run(asked: AskedRun, record: boolean, traced?: Code): Outcome;
}

/** Handles requests to run a lab's tests, and any extra parts such as its demos. */
export function serveLab(own: Lab, ...further: readonly Part<unknown>[]): void {
  const lab = defineLab({ ...own, parts: [...own.parts, ...further] });
  onConnect(([calls, beats]) => {
    if (calls === undefined || beats === undefined) return;
    let loaded: ReturnType<typeof loadStack> | undefined;
    const outcomeOf = (row: RunResult): Outcome => describe(lab, row, loaded?.implementation.name ?? '');
    const watchdog = new Watchdog(
      (row) => answerNow({ ...outcomeOf(row), isFatal: true }),
      beats.postMessage.bind(beats, undefined, {}),
    );
    const answerNow = serve<LabWorker>(calls, {
      load: (stack) => void (loaded = loadStack(stack, watchdog)),
      run: (asked, record, traced) => {
        if (loaded === undefined) throw new Error('no code is loaded');
        const { test, seed, overrides, plan } = asked;
        const implementation =
          traced === undefined ? loaded.implementation : implementationOf(traced, 'traced', watchdog);
        const run = {
          lab,
          test,
          seed,
          plan,
          ...(overrides === undefined ? {} : { overrides }),
          implementation,
          ...watchdog.begin(asked),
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
): { implementation: ReturnType<typeof implementationOf>; layers: Layers; references: Layers } {
  const all = (codes: Readonly<Record<string, Code>>): Layers =>
    Object.fromEntries(Object.entries(codes).map(([id, code]) => [id, implementationOf(code, id, watchdog)]));
  const implementation = implementationOf(stack.implementation, 'submission', watchdog);
  return { implementation, layers: all(stack.layers), references: all(stack.references) };
}

function describe(lab: Lab, row: RunResult, name: string): Outcome {
  const { verdict, traceHash, reached } = row;
  const parts = [...lab.parts, ...(lab.firstSteps === undefined ? [] : [lab.firstSteps])];
  const test = parts.flatMap(({ tests }) => tests).find(({ id }) => id === row.test);
  const unreached = Object.entries(test?.situations ?? {})
    .filter(([situation, rule]) => rule === 'always' && !reached.includes(situation))
    .map(([situation]) => situation);
  const about = { id: row.test, title: test?.title ?? row.test, about: test?.about ?? '' };
  return {
    verdict,
    ...(verdict.status === 'fail' ? { headline: headline(verdict) } : {}),
    traceHash,
    unreached,
    bounds: row.bounds,
    ...(row.trace === undefined ? {} : { view: view(lab, row, about, name) }),
  };
}

function view({ id: lab, contract }: Lab, row: RunResult, test: RunView['test'], name: string): RunView {
  // The page needs only the causes of the failure, so leave the file paths and the Node version empty.
  const failure = makeFailure(row, {
    lab,
    contract,
    test,
    nodeMajor: 0,
    runIdentity: '',
    implementation: { name, hash: '' },
    source: { kind: 'folder' },
    layers: {},
    suites: [],
    overrides: {},
  });
  return viewOf(row, { lab, test, seed: row.seed, implementation: name, commands: [] }, failure);
}
