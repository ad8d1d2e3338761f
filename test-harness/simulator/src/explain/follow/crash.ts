/*
 * Goes back from an exception or a panic to the last changes of the state that the failing line reads. If
 * `this.log[i].term` throws, the report shows the line that last shortened the log, and the message being handled.
 */
import type { NodeId } from '@lockstep/api';
import type { Sentence } from '@lockstep/sentences';
import type { Evidence, FailedRun, Finding } from '../../suite/explainer.ts';
import { formatMs } from '../../text/index.ts';
import type { CodeNote } from '../../trace/change-log.ts';
import type { Stamp, ThrownErrorFact, Wait } from '../../trace/record.ts';
import { LineIndex } from '../../trace/source-lines.ts';
import { describeMessage, messageOutcomeOf, methodOf } from '../calls.ts';
import { factsOf, messageAt, restartOf } from '../facts.ts';
import { isNested, quoteBriefly } from '../values.ts';
import { say } from '../words.ts';
import { fieldOf, fieldsReadAt } from './fields.ts';
import { describeNote } from './notes.ts';
import { noteAt, stepOf } from './step.ts';
import { FOLLOW } from './words.ts';

/** The errors that the language itself throws. */
const LANGUAGE_ERROR = /^(Type|Range|Reference|Syntax)Error\b/;

/** The file and the line of a frame in a stack trace. */
const FRAME = /([^\s():]{1,200}):(\d+)/g;

/** The innermost frame is often a helper that got a bad argument, so we look at its caller too. */
const MAX_FRAMES = 2;

/** How many changes of fields a report lists. */
const MAX_CHANGES = 4;

/** The names of a Go server's fields begin with this in a run's states. */
const FIELDS = 'fields/';

const TITLES = {
  handler: 'exception in a handler',
  call: 'invalid call',
  uncaught: 'uncaught exception',
};

type Moment = Pick<Stamp, 'node' | 'atMs'>;

/** The time from a node's last boot to its failure. Whatever it had in memory before that boot is gone. */
interface Uptime {
  readonly node: NodeId;
  readonly fromMs: number;
  readonly toMs: number;
}

/** Reports the first unintended exception, or else the exception that ended the run, and what led to it. */
export function firstException(run: FailedRun<unknown>): Finding[] {
  const exception = factsOf(run, 'threw').find(isUnintended);
  if (exception === undefined) return explainCrash(run);
  const stack = exception.stack();
  const summary = describeException(exception, stack);
  const wrong = { title: TITLES[exception.where], at: exception };
  return [{ summary, wrong }, leadUpTo(run, exception, stack)];
}

/** A handler may throw on purpose to reject a request, but not one of the language's own errors. */
function isUnintended({ where, error }: ThrownErrorFact): boolean {
  return where !== 'handler' || LANGUAGE_ERROR.test(String(error));
}

function describeException({ node, where, method, error, reason }: ThrownErrorFact, stack: string): Sentence {
  const frames = stack.split('\n', MAX_FRAMES).map((line) => line.trim());
  const frame = frames.join(', ');
  const place = frame === '' ? '' : say('place', { frame });
  if (reason) return say('threw/explained', { reason, place });
  return say(`threw/${where}`, { node, method, error, place });
}

/** The violation already names the exception that ended the run, so this adds only evidence. */
function explainCrash(run: FailedRun<unknown>): Finding[] {
  const { violation, endMs } = run;
  if (violation.kind !== 'crash') return [];
  // A clerk's invalid result names no node, but it follows the last reply.
  const lastReply = factsOf(run, 'returned').at(-1);
  const { node = lastReply?.node ?? '' } = violation;
  const stack = 'stack' in violation && typeof violation.stack === 'string' ? violation.stack : '';
  if (stack === '') {
    const rejection = describeRejection(run, node);
    if (rejection !== undefined) return [{ evidence: [rejection] }];
  }
  return [leadUpTo(run, { node, atMs: endMs }, stack)];
}

/** Shows the last changes of the fields that the failing lines read, and what the node was working on. */
function leadUpTo(run: FailedRun<unknown>, failure: Moment, stack: string): Finding {
  const index = new LineIndex(run.lines);
  const { node, atMs } = failure;
  const bootMs = restartOf(run, node, 0, atMs)?.atMs ?? 0;
  const uptime = { node, fromMs: bootMs, toMs: atMs };

  const changes: (Evidence | Sentence)[] = [];
  for (const field of fieldsReadBy(stack, index)) {
    const change = lastChange(run, uptime, field);
    const row = change ? describeChange(run, change, index) : describeStillNil(run, uptime, field);
    if (row !== undefined) changes.push(row);
  }
  return { evidence: [...changes.slice(0, MAX_CHANGES), describeTrigger(run, failure)] };
}

function fieldsReadBy(stack: string, index: LineIndex): Set<string> {
  const frames = stack.matchAll(FRAME).take(MAX_FRAMES).toArray();
  const lines = frames.map(([, file = '', line]) => index.idOf({ file, line: Number(line) }));
  return new Set(lines.flatMap((line) => fieldsReadAt(index, line)));
}

function isDuring({ node, fromMs, toMs }: Uptime, moment: Moment): boolean {
  return moment.node === node && moment.atMs >= fromMs && moment.atMs <= toMs;
}

/** Finds a field's last change. For a list or a number, that is the last time it got smaller. */
function lastChange({ notes = [] }: FailedRun<unknown>, uptime: Uptime, field: string): CodeNote | undefined {
  // `includes` is cheap, and spares most notes the parsing of their names.
  const isOfField = ({ name }: CodeNote): boolean =>
    name?.includes(field) === true && fieldOf(name) === field;
  const changes = notes.filter((note) => isDuring(uptime, note) && isOfField(note));
  const lastDecrease = changes.findLast(({ before, after }) => Number(after) < Number(before));
  return lastDecrease ?? changes.at(-1);
}

function describeChange(run: FailedRun<unknown>, change: CodeNote, index: LineIndex): Evidence {
  const { node, atMs, stack, name = '', before, after } = change;
  if (before === undefined || after === undefined) return noteAt(change, describeNote(change, index));
  const lines = stack.slice(0, 1).map((id) => ({ id, name: index.nameOf(id) }));
  const during = messageAt(run, node, atMs);
  const what = FOLLOW.say('changed to', { node, name, before, after });
  const { sentence } = stepOf(run, { ...change, event: 0, lines, during }, what);
  return { at: during ?? change, sentence };
}

/** A Go map or channel that the code forgot to make has no change to show. Its only recorded state is `nil`. */
function describeStillNil(run: FailedRun<unknown>, uptime: Uptime, field: string): Sentence | undefined {
  const { states = [] } = run;
  const [first, second] = states.filter(([, atUs, node, name, value]) => {
    if (value === null || !isDuring(uptime, { node, atMs: atUs / 1000 })) return false;
    return name.startsWith(FIELDS) && fieldOf(name) === field;
  });
  if (first === undefined || second !== undefined) return undefined;
  const [, , node, name, value] = first;
  if (value !== 'nil') return undefined;
  return FOLLOW.say('still nil', { node, name: name.slice(FIELDS.length) });
}

/** The Host's errors have none of the student's frames, so this finds the call that has just failed. */
function describeRejection({ endMs, waits = [] }: FailedRun<unknown>, node: NodeId): Evidence | undefined {
  const lastWait = waits.findLast((wait) => wait.node === node && wait.ended?.atMs === endMs);
  if (lastWait === undefined || !hasFailed(lastWait)) return undefined;
  const [line] = lastWait.lines;
  if (line === undefined) return undefined;
  const { call } = lastWait;
  const name = call === undefined ? (lastWait.name ?? '') : methodOf(call);
  const begunMs = (call ?? lastWait).atMs;
  const sentence = say('just failed', { node, name, at: formatMs(begunMs), place: '' });
  return { at: { node, atMs: endMs }, line, sentence };
}

function hasFailed({ call, error }: Wait): boolean {
  if (call === undefined) return error !== undefined;
  return messageOutcomeOf(call) !== 'answered' || call.reply?.error !== undefined;
}

/** Says what a node was working on when it failed. */
function describeTrigger(run: FailedRun<unknown>, { node, atMs }: Moment): Evidence | undefined {
  // A service's command says more than the Raft message that happened to commit it.
  const entry = factsOf(run, 'applied').findLast((fact) => fact.node === node && fact.atMs === atMs);
  if (entry !== undefined && isNested(entry.command)) {
    const { index, command } = entry;
    return noteAt(entry, say('just applied', { node, index, command: quoteBriefly(command) }));
  }
  const message = messageAt(run, node, atMs);
  if (message === undefined) return undefined;
  return { at: message, sentence: describeMessage(message) };
}
