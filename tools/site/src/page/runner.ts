import { messageOf, remote, type Remote } from '../channel.ts';
import type { Compiler } from '../compiler/main.ts';
import { isOwnTestFile, type Files } from '@lockstep/handouts/files';
import { mayImportModule } from '@lockstep/runner/modules';
import {
  MODULES_ASSET,
  referenceAsset,
  type RequestedRun,
  type Code,
  type LabSummary,
  type Outcome,
  type Stack,
  type TestSummary,
} from '../formats.ts';
import { WorkClock } from '../work-clock.ts';
import type { LabWorker } from '../worker/run.ts';
import { hasAsset, loadJson, loadText, urlOf } from './assets.ts';
import { startSandbox, type Sandbox } from './sandbox.ts';
import { say } from '@lockstep/viewer/page/words';

/** The code to run. It's either a student's files or our reference, optionally with a bug. */
export interface CodeUnderTest {
  readonly lab: string;
  readonly files?: Files | undefined;
  readonly bug?: string | undefined;
  /** The student's own code for lower layers. */
  readonly layers?: Readonly<Record<string, Files>> | undefined;
}

/**
 * A worker is terminated after this many ms of CPU time without a heartbeat. It sends heartbeats as long as its code
 * takes steps.
 */
const SILENCE_MS = 20_000;

let compiler: Promise<Remote<Compiler>> | undefined;

/** The compiler's worker, which starts on first use. */
export function loadCompiler(): Promise<Remote<Compiler>> {
  const start = async (): Promise<Remote<Compiler>> => {
    // A worker that can't load its script doesn't report the reason, so fetch the script first.
    await loadText('compiler.js').catch((error: unknown) => {
      compiler = undefined;
      throw error;
    });
    const { port1, port2 } = new MessageChannel();
    new Worker(urlOf('compiler.js')).postMessage(null, [port2]);
    return remote<Compiler>(port1);
  };
  return (compiler ??= start());
}

/** Most code imports no module, and then doesn't wait for their sources. */
async function loadModulesFor({ files = {}, layers = {} }: CodeUnderTest): Promise<void> {
  if (![files, ...Object.values(layers)].flatMap((own) => Object.values(own)).some(mayImportModule)) return;
  const [loaded, sources] = await Promise.all([loadCompiler(), loadJson<Files>(MODULES_ASSET)]);
  await loaded.useModules(sources);
}

/** Compiles or loads the subject's code and its lower layers. Rejects with a message for the user. */
export async function stackOf(
  subject: CodeUnderTest,
  labs: readonly LabSummary[],
  name: string,
): Promise<Stack> {
  const labOf = (id: string): LabSummary => {
    const lab = labs.find((one) => one.id === id);
    if (lab === undefined) throw new Error(say("This site doesn't have {1}.", id));
    return lab;
  };
  const codeOf = async (id: string, files: Files | undefined): Promise<Code> =>
    files === undefined
      ? loadJson(referenceAsset(id))
      : (await loadCompiler()).compile(name, files, labOf(labOf(subject.lab).standIns?.[id] ?? id).entry);
  await loadModulesFor(subject);
  const layers: Record<string, Code> = {};
  const references: Record<string, Code> = {};
  const brokenLayers: Record<string, string> = {};
  for (const id of labOf(subject.lab).layers) {
    const own = subject.layers?.[id];
    // Some tests need no lower layer, such as those of a single server.
    const code = await (own === undefined ? codeOf(id, own) : codeOf(id, own).catch(messageOf));
    if (typeof code !== 'string') layers[id] = code;
    else
      brokenLayers[id] = say('Your {1} does not compile. {2}', labOf(subject.lab).standIns?.[id] ?? id, code);
    if (own !== undefined && hasAsset(referenceAsset(id))) references[id] = await codeOf(id, undefined);
  }
  const { files = {} } = subject;
  const tests = Object.keys(files).some(isOwnTestFile)
    ? { tests: await (await loadCompiler()).compileTests(name, files, subject.lab).catch(messageOf) }
    : {};
  if (subject.bug === undefined)
    return {
      implementation: await codeOf(subject.lab, subject.files),
      layers,
      brokenLayers,
      references,
      ...tests,
    };
  const faulty = await loadJson<Omit<Stack, 'references'>>(referenceAsset(subject.lab, subject.bug));
  return { implementation: faulty.implementation, layers: { ...layers, ...faulty.layers }, references };
}

/**
 * Runs an implementation in a sandbox, one run at a time. If a run kills the worker, the next run starts a new one.
 */
export class Runner {
  readonly #program: string;
  readonly #stack: Stack;
  #sandbox: Sandbox | undefined;
  #worker: Remote<LabWorker> | undefined;
  #queue: Promise<unknown> = Promise.resolve();
  #abort: (error: Error) => void = () => undefined;
  /** Runs only while the worker is silent. */
  #silence: WorkClock | undefined;
  #isClosed = false;
  #traced: Promise<Code> | undefined;

  constructor(lab: string, stack: Stack, program = `lab-${lab}.js`) {
    this.#program = program;
    this.#stack = stack;
  }

  /** Rejects if the worker stops responding, or if the runner is closed during the run. */
  run(asked: RequestedRun, record: boolean, traced?: Code): Promise<Outcome> {
    return this.#enqueue(asked.test, async (worker) => {
      const outcome = await worker.run(asked, record, traced);
      if (outcome.isFatal === true) this.#discard();
      return outcome;
    });
  }

  /** Lists the student's own tests. */
  ownTests(): Promise<TestSummary[]> {
    return this.#enqueue(say('Your own tests'), (worker) => worker.ownTests());
  }

  /** Records a run with the student's lines, unless the run hangs or the inserted calls change it. */
  async recordWithLines(asked: RequestedRun, unrecorded?: Outcome): Promise<Outcome> {
    const { name, files, entry } = this.#stack.implementation;
    if (files === undefined) return this.run(asked, true);
    this.#traced ??= loadCompiler().then((loaded) => loaded.compile(name, files, entry, true));
    const [plain, code] = await Promise.all([unrecorded ?? this.run(asked, false), this.#traced]);
    const traced =
      plain.isFatal === true ? undefined : await this.run({ ...asked, known: plain }, true, code);
    return traced?.traceHash === plain.traceHash ? traced : this.run(asked, true);
  }

  close(): void {
    this.#isClosed = true;
    this.#end(say('Stopped.'));
  }

  [Symbol.dispose](): void {
    this.close();
  }

  #enqueue<T>(name: string, ask: (worker: Remote<LabWorker>) => Promise<T>): Promise<T> {
    const running = this.#queue.then(() => this.#askNow(name, ask));
    this.#queue = running.catch(() => undefined);
    return running;
  }

  async #askNow<T>(name: string, ask: (worker: Remote<LabWorker>) => Promise<T>): Promise<T> {
    const program = await loadText(this.#program);
    if (this.#isClosed) throw new Error(say('Stopped.'));
    this.#silence = undefined;
    const watch = setInterval(() => {
      this.#silence ??= new WorkClock(() => performance.now());
      if (this.#silence.read() < SILENCE_MS) return;
      this.#end(
        say(
          '{1} stopped responding. The code may be stuck in a regular expression, or have run out of memory.',
          name,
        ),
      );
    }, 1000);
    try {
      const aborted = new Promise<never>((_, reject) => (this.#abort = reject));
      return await Promise.race([ask((this.#worker ??= this.#start(program))), aborted]);
    } finally {
      clearInterval(watch);
    }
  }

  #start(program: string): Remote<LabWorker> {
    this.#sandbox = startSandbox(program);
    const [calls, beats] = this.#sandbox.ports;
    beats.onmessage = () => (this.#silence = undefined);
    const worker = remote<LabWorker>(calls);
    worker.load(this.#stack).catch((error: Error) => this.#end(error.message));
    return worker;
  }

  #discard(): void {
    this.#sandbox?.close();
    this.#worker = undefined;
  }

  #end(reason: string): void {
    this.#discard();
    this.#abort(new Error(reason));
  }
}
