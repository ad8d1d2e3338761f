/*
 * The run child: the one place where foreign code is evaluated. The program that a lab's runs need is bundled into one
 * file, which hardens the process, then answers one request after the other, until there are no more.
 */
import '../compartment/lockdown.ts';
import * as api from '@lockstep/api';
import {
  defineLab,
  type Lab,
  type Part,
  type Implementation,
  type RunOptions,
} from '@lockstep/simulator/suite';
import { makeImplementation } from '../compartment/compartment.ts';
import { cut } from '@lockstep/simulator/trace';
import { runSimulation } from '@lockstep/simulator/node';
import { LOOP_NAME, PLACE_NAME, STOP_NAME } from '../compartment/inserted-text.ts';
import { DebuggerStop, LoopFinder, PlaceKeeper } from './watchers.ts';
import { describeLab } from '../protocol/lab-description.ts';
import { dropPrivileges } from './drop-privileges.ts';
import { inputLines } from '../process/input-lines.ts';
import { lastEvents } from './last-events.ts';
import { layersFor, type Layers } from './layer-choice.ts';
import { ResultChannel } from './result-channel.ts';
import { Watchdog } from './watchdog.ts';
import type { CodeRequest, DescribeRequest, RunRequest } from '../protocol/wire.ts';

/** See start-program.cjs. */
declare const module: { readonly compiled?: () => Buffer };

/** Exit status of a child that could not do its work. */
const FAILED = 70;

/** Enough events for a server to boot and start the layer below it. */
const PROBE_EVENTS = 500;

/** Taken before the lab's own modules are evaluated: what they throw is reported, too. */
const privileged = dropPrivileges();
process.on('uncaughtException', dieOf);

/** Serves requests for these labs; never returns to the caller's module. */
export function serve(labs: readonly Lab[], suites: readonly unknown[]): void {
  const further = suites.flatMap(partsOf);
  const whole = labs.map((lab) => defineLab({ ...lab, parts: mergeParts([...lab.parts, ...further]) }));
  // From a macrotask: module top level is a microtask, where the simulation can't be driven.
  setImmediate(() => void serveAll(whole).then(() => privileged.exit(0), dieOf));
}

async function serveAll(labs: readonly Lab[]): Promise<void> {
  for (const line of inputLines()) {
    const request = JSON.parse(line) as RunRequest | DescribeRequest;
    const channel = new ResultChannel(request.token, privileged);
    const lab = request.kind === 'run' ? labs.find(({ id }) => id === request.lab) : labs[0];
    if (lab === undefined) throw new Error('the lab that is asked for is not in this program');
    if (request.kind === 'describe') await describe(lab, channel);
    else if (!(await runAll(lab, request, channel))) return;
  }
}

function dieOf(error: unknown): void {
  process.stderr.write(`${describeDefect(error)}\n`);
  privileged.exit(FAILED);
}

/** A suite file's default export: one part, or several. */
function partsOf(suite: unknown): Part<unknown>[] {
  const parts = Array.isArray(suite) ? (suite as unknown[]) : [suite];
  for (const part of parts) {
    if (typeof part !== 'object' || part === null || !('tests' in part)) {
      throw new TypeError(
        'a suite file exports, as its default, a part made by definePart, or an array of them',
      );
    }
  }
  return parts as Part<unknown>[];
}

/** A suite may add tests to a part that the lab has already. */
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

/** The watchers of code while it runs. */
interface Watchers {
  readonly loops: LoopFinder | undefined;
  readonly stop: DebuggerStop | undefined;
}

interface LoadedCode {
  readonly implementation: Implementation;
  readonly layers: Layers;
  readonly references: Layers;
}

/** Code of the request before: often the next one has the same, of which the engine has learned much by then. */
let known: ReadonlyMap<string, Implementation> = new Map();

/** Looks at the implementation alone, in the code of all requests that want its places. */
const places = new PlaceKeeper();

function loadCode(request: RunRequest, { loops, stop }: Watchers): LoadedCode {
  const isWatched = loops !== undefined || stop !== undefined;
  const loaded = new Map<string, Implementation>();
  const load = (code: CodeRequest, label: string, own?: PlaceKeeper): Implementation => {
    const key = [label, request.isOneForAll, code.name, code.map, code.js].join('\n');
    const implementation = (isWatched ? undefined : known.get(key)) ?? make(code, label, own);
    if (!isWatched) loaded.set(key, implementation);
    return implementation;
  };
  const make = (code: CodeRequest, label: string, own?: PlaceKeeper): Implementation => {
    const debug = stop === undefined ? {} : { debug: true, onLoaded: () => stop.codeLoaded() };
    // What one run has evaluated for all says nothing of that run.
    const forAll = own !== undefined && request.isOneForAll ? { onLoaded: () => void own.take() } : {};
    const inserted = (describe: (error: unknown) => string): Record<string, (place: number) => unknown> => ({
      ...(loops === undefined ? {} : { [LOOP_NAME]: loops.caller(describe) }),
      ...(stop === undefined ? {} : { [STOP_NAME]: () => stop.isDue() }),
      ...(own === undefined ? {} : { [PLACE_NAME]: own.caller() }),
    });
    const calls = loops === undefined && stop === undefined && own === undefined ? {} : { inserted };
    return makeImplementation(
      { ...code, hash: '' },
      {
        api,
        label,
        isOneForAll: request.isOneForAll,
        ...debug,
        ...forAll,
        ...calls,
      },
    );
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

/** False if the child must not go on: after a hang its state is not to be trusted. */
async function runAll(lab: Lab, request: RunRequest, channel: ResultChannel): Promise<boolean> {
  const compiled = request.sendsCompiled ? module.compiled?.() : undefined;
  if (compiled !== undefined) channel.send({ kind: 'compiled', data: compiled.toString('base64') });
  const stop = request.debug === undefined ? undefined : new DebuggerStop(request.debug);
  await stop?.ready();
  const loops = request.tellLoops ? new LoopFinder() : undefined;
  const { implementation, ...below } = loadCode(request, { loops, stop });
  const watchdog = new Watchdog(request.debug === undefined ? request.sliceMs : undefined, channel, loops);
  for (const [index, asked] of request.runs.entries()) {
    channel.send({ kind: 'start', run: index });
    const begun = channel.nowMs();
    try {
      const guard: RunOptions['guard'] = (slice, position) => watchdog.run(slice, position);
      const run = { ...asked, lab, implementation, guard };
      const layers = await layersFor(lab, asked.test, below, (probed) =>
        runSimulation({ ...run, layers: probed, maxEvents: PROBE_EVENTS }),
      );
      // Discard the coverage of the probe, and of an earlier run that didn't finish.
      places.take();
      const result = await runSimulation({
        ...run,
        layers,
        record: request.record,
        recordChoices: request.recordChoices,
        explore: request.explore,
        inspect: request.inspect,
        ...(stop === undefined
          ? {}
          : {
              onNodeEvent: (node, atMs) => stop.nodeEvent(node, atMs),
              onNodeLook: () => stop.nodeLook(),
            }),
      });
      const { trace } = result;
      const sent = trace === undefined ? result : { ...result, trace: lastEvents(trace) };
      const told = request.tellPlaces ? { places: places.take() } : {};
      channel.send({ kind: 'row', run: index, wallMs: channel.nowMs() - begun, result: sent, ...told });
      if (request.untilFailure && result.verdict.status === 'fail') break;
    } catch (error) {
      if (watchdog.bittenAt !== undefined) {
        // The interrupted code may have left anything behind: the rest is for another child.
        const { trace, ...hang } = watchdog.bittenAt;
        const seen = trace === undefined ? {} : { trace: lastEvents(trace) };
        channel.send({ kind: 'hang', run: index, ...hang, ...seen });
        return false;
      }
      channel.send({ kind: 'defect', run: index, message: describeDefect(error) });
    }
  }
  channel.send({ kind: 'end' });
  return true;
}

function describeDefect(error: unknown): string {
  if (!(error instanceof Error)) return 'something other than an error was thrown';
  return cut(`${error.message}\n${getStackString(error)}`);
}
