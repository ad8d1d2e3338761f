import { msg, type Text } from '@lockstep/sentences';
import {
  check,
  describeOperation,
  explain,
  register,
  renderPicture,
  startingAt,
  type Explanation,
  type Operation,
  type Scalar,
  type SomeModel,
  type Verdict,
} from '@lockstep/linearizability';
import { visibleText } from '@lockstep/test-harness/text';
import { basename } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { writeOutput } from '../system/write-output.ts';
import { EXIT, UsageError } from '../terminal/exit.ts';
import { localize, type Io } from '../terminal/io.ts';
import { requireEvidence, gapsIn } from './coverage.ts';
import { readHistory, type ReadOptions, type RecordedHistory } from './read-history.ts';

/** The format version of `lockstep check --json`. */
export const CHECK_VERSION = 'lockstep-check/1';

/** The options of `lockstep check`. */
export interface CheckOptions extends ReadOptions {
  readonly initial?: string;
  readonly limitMs?: number;
  readonly html?: string;
  /** Skip the picture if the history is linearizable. */
  readonly drawsViolationsOnly?: true;
  readonly json?: true;
}

type History = readonly Operation<unknown, unknown>[];

/** Limits the search to about a gigabyte of memory per key. Node allows that much by default. */
const MAX_CONFIGURATIONS = 10_000_000;
/** The terminal lists this many operations of a contradiction. */
const MAX_LISTED = 30;
/** An unknown outcome is never a pass. */
const STATUS = { linearizable: EXIT.ok, violated: EXIT.failed, unknown: EXIT.unknown } as const;

/** Checks a recorded history and prints the result. */
export async function checkHistory(io: Io, file: string, options: CheckOptions): Promise<number> {
  const recorded = await readHistory(file, options);
  const { reader, history } = recorded;
  const model = withInitial(recorded.model, options.initial);
  const skipped = reader.skippedFields.map((name) => JSON.stringify(name)).join(', ');
  if (skipped !== '') io.err(visibleText(localize(io, msg`${file}: skipped unknown fields: ${skipped}`)));
  requireEvidence(file, recorded);
  const began = performance.now();
  const time =
    options.limitMs === undefined ? {} : { now: () => performance.now(), deadline: began + options.limitMs };
  const verdict = check(model, history, { limit: { configurations: MAX_CONFIGURATIONS, ...time } });
  const milliseconds = performance.now() - began;
  const explanation =
    verdict.verdict === 'violated' ? explain(model, history, { verdict, isBrief: true }) : undefined;
  const picture = pictureFor(options, verdict);
  if (picture !== undefined) {
    const drawn = history.map((operation) => withShownTimes(reader, operation));
    draw(picture, file, model, drawn, verdict, explanation);
  }
  const found: Found = { ...recorded, file, model, verdict, explanation, milliseconds };
  if (options.json === true) io.out(JSON.stringify(describe(found), null, 2));
  else show(io, found, options);
  if (verdict.verdict === 'linearizable')
    for (const gap of gapsIn(recorded)) (options.json === true ? io.err : io.out)(localize(io, gap));
  return STATUS[verdict.verdict];
}

/** The path for the picture, if one should be drawn. */
function pictureFor({ html, drawsViolationsOnly }: CheckOptions, { verdict }: Verdict): string | undefined {
  return verdict === 'violated' || drawsViolationsOnly !== true ? html : undefined;
}

function withInitial(model: SomeModel, initial: string | undefined): SomeModel {
  if (initial === undefined) return model;
  if (!isRegister(model))
    throw new UsageError(msg`--initial is for registers, but the model is ${model.name}.`);
  return startingAt(model, parseScalar(initial)) as SomeModel;
}

/** Reads a JSON scalar or nil. Anything else is a string. */
function parseScalar(text: string): Scalar {
  try {
    const value = JSON.parse(text) as unknown;
    return typeof value === 'object' && value !== null ? text : (value as Scalar);
  } catch {
    return text === 'nil' ? null : text;
  }
}

function isRegister(model: SomeModel): model is SomeModel & typeof register {
  return model.step === register.step;
}

/** The picture shows the file's original times, rounded to numbers. */
function withShownTimes(reader: RecordedHistory['reader'], operation: History[number]): History[number] {
  const { call, ret } = operation;
  return {
    ...operation,
    call: Number(reader.timeOf(call)),
    ret: ret === undefined ? undefined : Number(reader.timeOf(ret)),
  };
}

function draw(
  html: string,
  file: string,
  model: SomeModel,
  history: History,
  verdict: Verdict,
  explanation: Explanation | undefined,
): void {
  writeOutput(html, renderPicture(model, history, { title: basename(file), verdict, explanation }));
}

interface Found extends RecordedHistory {
  readonly file: string;
  readonly verdict: Verdict;
  readonly explanation: Explanation | undefined;
  readonly milliseconds: number;
}

/** Returns the output of `--json`, which report.ts describes. */
function describe(found: Found): object {
  const { file, model, history, verdict, explanation, milliseconds } = found;
  return {
    version: CHECK_VERSION,
    file,
    model: model.name,
    operations: history.length,
    verdict: verdict.verdict,
    ...(verdict.verdict === 'unknown' ? { reached: verdict.reached } : {}),
    ...(verdict.verdict === 'violated' ? { partition: explanation?.partition ?? verdict.partition } : {}),
    ...(explanation === undefined
      ? {}
      : {
          sentence: explanation.sentence,
          contradiction: explanation.culprits.map((index) => describeOne(found, index)),
          isMinimal: isMinimal(explanation),
          failing: describeOne(found, explanation.failing),
          isEarliest: explanation.isEarliest,
          prefixLength: explanation.prefixLength,
        }),
    partitions: verdict.partitions,
    decidedFast: verdict.decidedFast,
    steps: verdict.steps,
    milliseconds: Math.round(milliseconds * 10) / 10,
  };
}

function isMinimal(explanation: Explanation): boolean {
  return explanation.hasConflict || explanation.isMinimal;
}

function describeOne({ model, reader, history }: Found, place: number): object {
  const operation = history[place];
  const index = reader.placeOf(place);
  if (operation === undefined) return { index };
  const { client, call, ret } = operation;
  return {
    index,
    client,
    operation: describeOperation(model, operation),
    call: reader.timeOf(call),
    ret: ret === undefined ? null : reader.timeOf(ret),
  };
}

function show(io: Io, found: Found, options: CheckOptions): void {
  const { file, model, reader, history, verdict, explanation, milliseconds } = found;
  const { bold, green, red, yellow, dim } = io.colors;
  const paint = { linearizable: green, violated: red, unknown: yellow }[verdict.verdict];
  const [operations, took] = [history.length, milliseconds.toFixed(1)];
  const size = localize(io, msg`${operations} operations, model ${model.name}, checked in ${took} ms`);
  io.out(`${bold(paint(verdict.verdict))}  ${file}: ${size}`);
  if (verdict.verdict === 'unknown') {
    const limit = verdict.reached === 'configurations' ? 'memory' : verdict.reached;
    io.out(
      localize(io, msg`The check hit its ${limit} limit after ${verdict.steps} steps. This is not a pass.`),
    );
  }
  if (verdict.verdict === 'violated' && explanation === undefined)
    io.out(
      localize(
        io,
        msg`The operations on ${visibleText(JSON.stringify(verdict.partition))} are not linearizable.`,
      ),
    );
  if (explanation !== undefined) {
    io.out(visibleText(localize(io, explanation.phrase)));
    const { failing, missed } = explanation;
    const cited = missed === undefined ? explanation.culprits : [failing, missed];
    if (cited.length > MAX_LISTED)
      io.out(
        dim(
          `  ${localize(io, msg`Showing the last ${MAX_LISTED} of ${cited.length} operations. --json lists all.`)}`,
        ),
      );
    for (const index of cited.slice(-MAX_LISTED)) {
      const operation = history[index];
      if (operation === undefined) continue;
      const { client, call, ret } = operation;
      const when = ret === undefined ? 'never returned' : `returned at ${reader.timeOf(ret)}`;
      const who = `client ${visibleText(String(client))}, called at ${reader.timeOf(call)}, ${when}`;
      io.out(`  ${visibleText(describeOperation(model, operation))}  ${dim(who)}`);
    }
    if (missed === undefined && !isMinimal(explanation))
      io.out(dim(localize(io, 'The search hit a limit, so some of these operations may be unnecessary.')));
    for (const hint of hintsFor(found, explanation, options)) io.out(dim(localize(io, hint)));
    io.out(localize(io, describePrefix(explanation, history.length)));
  }
  const picture = pictureFor(options, verdict);
  if (picture !== undefined) io.out(localize(io, msg`Picture: ${picture}`));
}

function describePrefix({ prefixLength, isEarliest }: Explanation, operations: number): Text {
  return isEarliest
    ? msg`The longest linearizable prefix has ${prefixLength} of ${operations} operations.`
    : msg`The longest linearizable prefix has at most ${prefixLength} of ${operations} operations.`;
}

/** Two conventions can make a correct register look broken. */
function hintsFor(
  { model, history, isFromJepsen }: Found,
  { phrase, failing }: Explanation,
  options: CheckOptions,
): string[] {
  if (!isRegister(model)) return [];
  if (phrase.id === 'history/never written' && options.initial === undefined)
    return ['If your registers start with another value, pass it with --initial.'];
  const isNil = isDeepStrictEqual(history[failing]?.output, { value: null });
  return isFromJepsen && isNil
    ? ['A read of nil means that the register is empty. Knossos accepts it in any state.']
    : [];
}
