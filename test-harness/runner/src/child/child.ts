/*
 * The run child is the only place where untrusted code is evaluated. It's bundled with a lab into one file. It
 * hardens the process, then answers requests one at a time until its input ends.
 */
import '../compartment/lockdown.ts';
import * as api from '@lockstep/api';
import {
  defineLab,
  takeDeclaredParts,
  withHeadroom,
  type Behaviors,
  type Lab,
  type Part,
  type Implementation,
  type RunOptions,
} from '@lockstep/simulator/suite';
import { makeImplementation } from '../compartment/compartment.ts';
import { CallStack, cut, cutPhrase } from '@lockstep/simulator/trace';
import { runSimulation } from '@lockstep/simulator/node';
import { PLACE_NAME, STOP_NAME } from '../compartment/inserted-text.ts';
import { DebuggerStop, CoverageRecorder } from './watchers.ts';
import { describeLab } from '../protocol/lab-description.ts';
import { dropPrivileges } from './drop-privileges.ts';
import { inputLines } from '../process/input-lines.ts';
import { lastEvents } from './last-events.ts';
import { chooseLayers, type Layers } from './layer-choice.ts';
import { ResultChannel } from './result-channel.ts';
import { printTestsTo } from './test-console.ts';
import { testFrames } from './test-frames.ts';
import { Watchdog, type Watch } from './watchdog.ts';
import type { RequestedRun } from '../protocol/job.ts';
import type { CodeRequest, DescribeRequest, RunRequest } from '../protocol/wire.ts';

/** See start-program.cjs. */
declare const module: { readonly compiled?: () => Buffer };

/** The exit status after an internal error. */
const FAILED = 70;

/** This runs before the lab's modules are evaluated, so errors in them are reported too. */
const privileged = dropPrivileges();
process.on('uncaughtException', exitWithError);

/** What to count in each run, if one of the suite files is such a list; see `checkBehaviors`. */
let behaviors: Behaviors | undefined;

function isListOfBehaviors(suite: unknown): suite is { readonly behaviors: Behaviors } {
  return typeof suite === 'object' && suite !== null && 'behaviors' in suite;
}

/** Serves requests for these labs, and exits the process when they end. */
export function serve(labs: readonly Lab[], suites: readonly unknown[]): void {
  behaviors = suites.find(isListOfBehaviors)?.behaviors;
  const further = [
    ...suites.filter((suite) => !isListOfBehaviors(suite)).flatMap(partsOf),
    ...takeDeclaredParts(),
  ];
  const whole = labs.map((lab) => defineLab({ ...lab, parts: mergeParts([...lab.parts, ...further]) }));
  // Start from a macrotask. A module's top level runs in a microtask, where the simulator can't drain the queue.
  setImmediate(() => void serveAll(whole).then(() => privileged.exit(0), exitWithError));
}

async function serveAll(labs: readonly Lab[]): Promise<void> {
  for (const line of inputLines()) {
    const request = JSON.parse(line) as RunRequest | DescribeRequest;
    const channel = new ResultChannel(request.token, privileged);
    const lab = request.kind === 'run' ? labs.find(({ id }) => id === request.lab) : labs[0];
    if (lab === undefined) throw new Error("this program doesn't contain the requested lab");
    if (request.kind === 'describe') await describe(lab, channel);
    else await runAll(lab, request, channel);
  }
}

function exitWithError(error: unknown): void {
  process.stderr.write(`${describeDefect(error)}\n`);
  privileged.exit(FAILED);
}

/** Returns the parts in a suite file's default export. */
function partsOf(suite: unknown): Part<unknown>[] {
  const parts = Array.isArray(suite) ? (suite as unknown[]) : [suite];
  for (const part of parts) {
    if (typeof part !== 'object' || part === null || !('tests' in part)) {
      throw new TypeError(
        'the default export of a suite file must be a part made by definePart, or an array of them',
      );
    }
  }
  return parts as Part<unknown>[];
}

/** Merges parts with the same id, since a suite may add tests to an existing part. */
function mergeParts(parts: readonly Part<unknown>[]): Part<unknown>[] {
  const merged = new Map<string, Part<unknown>>();
  for (const part of parts) {
    const known = merged.get(part.id);
    merged.set(part.id, known === undefined ? part : { ...known, tests: [...known.tests, ...part.tests] });
  }
  return [...merged.values()];
}

async function describe(lab: Lab, channel: ResultChannel): Promise<void> {
  channel.send({ kind: 'lab', lab: describeLab(lab) });
  channel.send({ kind: 'end' });
}

interface LoadedCode {
  readonly implementation: Implementation;
  readonly layers: Layers;
  readonly references: Layers;
}

/** The code from the previous request. The next request often uses the same code, and V8 has already optimized it. */
let known: ReadonlyMap<string, Implementation> = new Map();

/** Collects coverage of the implementation, but not of its lower layers. */
const places = new CoverageRecorder();

const watchdog = new Watchdog();

function loadCode(request: RunRequest, stop: DebuggerStop | undefined): LoadedCode {
  const isWatched = stop !== undefined;
  const loaded = new Map<string, Implementation>();
  const load = (code: CodeRequest, label: string, own?: CoverageRecorder): Implementation => {
    const key = [label, code.isOneForAll, code.lines?.enterName, code.name, code.map, code.js].join('\n');
    const implementation = (isWatched ? undefined : known.get(key)) ?? make(code, label, own);
    if (!isWatched) loaded.set(key, implementation);
    return implementation;
  };
  const make = (code: CodeRequest, label: string, own?: CoverageRecorder): Implementation => {
    const debug = stop === undefined ? {} : { debug: true, onLoaded: () => stop.codeLoaded() };
    // If the code is loaded once for all runs, leave its top-level statements out of the first run's coverage.
    const forAll = own !== undefined && code.isOneForAll ? { onLoaded: () => void own.take() } : {};
    const traced = code.lines && { name: code.lines.enterName, stack: new CallStack(code.lines) };
    const inserted = (describe: (error: unknown) => string): Record<string, (place: number) => unknown> => ({
      ...(code.stepName === undefined ? {} : { [code.stepName]: watchdog.counter.hook(describe) }),
      ...(stop === undefined ? {} : { [STOP_NAME]: () => stop.isDue() }),
      ...(own === undefined ? {} : { [PLACE_NAME]: own.caller() }),
      ...(traced === undefined ? {} : { [traced.name]: traced.stack.enter }),
    });
    const calls = (code.stepName ?? stop ?? own ?? traced) === undefined ? {} : { inserted };
    const made = makeImplementation(
      { ...code, hash: '' },
      {
        api,
        label,
        isOneForAll: code.isOneForAll,
        ...debug,
        ...forAll,
        ...calls,
      },
    );
    return traced === undefined ? made : { ...made, calls: traced.stack };
  };
  const loadAll = (codes: RunRequest['layers']): Layers =>
    Object.fromEntries(Object.entries(codes).map(([id, code]) => [id, load(code, `layer-${id}`)]));
  const all = {
    implementation: load(request.implementation, 'submission', request.tellPlaces ? places : undefined),
    layers: loadAll(request.layers),
    references: loadAll(request.references),
  };
  known = loaded;
  return all;
}

async function runAll(lab: Lab, request: RunRequest, channel: ResultChannel): Promise<void> {
  const compiled = request.sendsCompiled ? module.compiled?.() : undefined;
  if (compiled !== undefined) channel.send({ kind: 'compiled', data: compiled.toString('base64') });
  const stop = request.debug === undefined ? undefined : new DebuggerStop(request.debug);
  await stop?.ready();
  const { implementation, ...below } = loadCode(request, stop);
  // The parent repeats a suspect run, and then asks for the remaining runs again.
  const suspect = (run: number): void => {
    channel.send({ kind: 'suspect', run, cpuMs: channel.cpuMs(), eventCpuMs: 0 });
    channel.send({ kind: 'end' });
  };
  for (const [index, asked] of request.runs.entries()) {
    channel.send({ kind: 'start', run: index });
    const begun = channel.nowMs();
    try {
      const hooks = stop === undefined ? watchdog.begin(watchFor(request, index, channel)) : {};
      const run = { ...asked, lab, implementation, testFrames, ...hooks };
      const { probe, chosen } = chooseLayers(lab, asked.test, below);
      if (probe !== undefined) await runSimulation({ ...run, ...probe });
      // Discard the coverage of the probe, and of an earlier run that didn't finish.
      places.take();
      const options: RunOptions = {
        ...run,
        layers: chosen(),
        record: request.record,
        recordChoices: request.recordChoices,
        explore: request.explore,
        inspect: request.inspect,
        behaviors,
        onOwnTest: printTestsTo,
        ...(request.sendsRepeats === true && { onRepeat: repeatSender(asked, channel) }),
        ...(stop === undefined
          ? {}
          : {
              onNodeEvent: (node, atMs) => stop.nodeEvent(node, atMs),
              onInspect: () => stop.beginInspect(),
            }),
      };
      const result = await (asked.measuresHeadroom === true
        ? withHeadroom(() => runSimulation(options))
        : runSimulation(options));
      if (watchdog.isSuspect) return suspect(index);
      const { trace } = result;
      const sent = trace === undefined ? result : { ...result, trace: lastEvents(trace) };
      const told = request.tellPlaces ? { places: places.take() } : {};
      channel.send({
        kind: 'row',
        run: index,
        wallMs: channel.nowMs() - begun,
        cpuMs: channel.cpuMs(),
        result: sent,
        ...told,
      });
      if (request.untilFailure && result.verdict.status === 'fail') break;
    } catch (error) {
      if (watchdog.isSuspect) return suspect(index);
      channel.send({ kind: 'defect', run: index, message: describeDefect(error) });
    }
  }
  channel.send({ kind: 'end' });
}

function repeatSender(
  { test, seed }: RequestedRun,
  channel: ResultChannel,
): NonNullable<RunOptions['onRepeat']> {
  const beganMs = channel.cpuMs();
  return (what, { subject, isAdvice }) => {
    const sentence = { message: cut(String(what)), phrase: cutPhrase(what), subject: cut(subject) };
    channel.send({ kind: 'repeat', test, seed, ...sentence, isAdvice, runCpuMs: channel.cpuMs() - beganMs });
  };
}

/** Stopped code may have corrupted anything, so the process exits, and a new child does the remaining runs. */
function watchFor(
  { budget, isCounted, interruptMs }: RunRequest,
  run: number,
  channel: ResultChannel,
): Watch {
  return {
    budget,
    isCounted,
    interruptMs,
    beat: () => channel.beat(),
    onHang: (overrun, { trace, ...position }) => {
      const seen = trace === undefined ? {} : { trace: lastEvents(trace) };
      channel.send({ kind: 'hang', run, cpuMs: channel.cpuMs(), ...overrun, ...position, ...seen });
      return privileged.exit(0);
    },
    onInterrupt: (eventCpuMs) => {
      channel.send({ kind: 'suspect', run, cpuMs: channel.cpuMs(), eventCpuMs });
      return privileged.exit(0);
    },
  };
}

function describeDefect(error: unknown): string {
  if (!(error instanceof Error)) return 'something other than an error was thrown';
  return cut(`${error.message}\n${getStackString(error)}`);
}
