/* Goes back from an exception or a panic to the last changes of the state that the failing line reads. */
import type { NodeId } from '@lockstep/api';
import type { Sentence } from '@lockstep/sentences';
import type { Evidence, FailedRun, Finding } from '../../suite/explainer.ts';
import { formatMs } from '../../text/index.ts';
import type { Stamp, Threw } from '../../trace/record.ts';
import { LineIndex } from '../../trace/source-lines.ts';
import { describeMessage, fateOf, methodOf } from '../calls.ts';
import { factsOf, messageAt, restartOf } from '../facts.ts';
import { isNested, quoteBriefly } from '../values.ts';
import { say } from '../words.ts';
import { fieldOf, fieldsReadAt } from './fields.ts';
import { describeNote } from './notes.ts';
import { noteAt, stepOf } from './step.ts';
import { FOLLOW } from './words.ts';

/** A handler may throw on purpose to reject a request, but not one of the language's own errors. */
const MISTAKE = /^(Type|Range|Reference|Syntax)Error\b/;

const TITLES = {
  handler: { title: 'exception in a handler' },
  call: { title: 'invalid call' },
  uncaught: { title: 'uncaught exception' },
};

/** How many changes of fields a report lists. */
const MAX_CHANGES = 4;

type Moment = Pick<Stamp, 'node' | 'atMs'>;

/** Reports the first unintended exception, or else the exception that ended the run, and what led to it. */
export function firstException(run: FailedRun<unknown>): Finding[] {
  const isMistake = ({ where, error }: Threw): boolean => where !== 'handler' || MISTAKE.test(error);
  const first = factsOf(run, 'threw').find(isMistake);
  if (first === undefined) {
    const { violation, endMs: atMs } = run;
    // A clerk's invalid result names no node, but it follows the last reply.
    const { kind, node = factsOf(run, 'returned').at(-1)?.node ?? '' } = violation;
    if (kind !== 'crash') return [];
    const stack = 'stack' in violation && typeof violation.stack === 'string' ? violation.stack : '';
    const rejection = stack === '' ? describeRejection(run, node) : undefined;
    return rejection === undefined ? leadUpTo(run, { node, atMs }, stack) : [{ evidence: [rejection] }];
  }
  const { node, where, method, error, reason } = first;
  const stack = first.stack();
  // The innermost frame is often a helper that got a bad argument.
  const frame = stack
    .split('\n', 2)
    .map((line) => line.trim())
    .join(', ');
  const place = frame === '' ? '' : say('place', { frame });
  const summary = reason
    ? say('threw/explained', { reason, place })
    : say(`threw/${where}`, { node, method, error, place });
  return [{ summary, wrong: { ...TITLES[where], at: first } }, ...leadUpTo(run, first, stack)];
}

function leadUpTo(run: FailedRun<unknown>, at: Moment, stack: string): Finding[] {
  const index = new LineIndex(run.lines);
  const frames = [...stack.matchAll(/([^\s():]{1,200}):(\d+)/g)].map(([, file = '', line]) =>
    index.idOf({ file, line: Number(line) }),
  );
  const names = [...new Set(frames.slice(0, 2).flatMap((line) => fieldsReadAt(index, line)))];
  const changes = names.flatMap((name) => lastChange(run, at, name, index) ?? []);
  return [{ evidence: [...changes.slice(0, MAX_CHANGES), describeTrigger(run, at)] }];
}

/** Shows a field's last change. For a list or a number, that is the last time it got smaller. */
function lastChange(
  run: FailedRun<unknown>,
  { node, atMs }: Moment,
  field: string,
  index: LineIndex,
): Evidence | Sentence | undefined {
  const bootMs = restartOf(run, node, 0, atMs)?.atMs ?? 0;
  const isSinceBoot = (where: NodeId, ms: number): boolean => where === node && ms >= bootMs && ms <= atMs;
  const own = (run.notes ?? []).filter(
    (one) =>
      isSinceBoot(one.node, one.atMs) && one.name?.includes(field) === true && fieldOf(one.name) === field,
  );
  const note = own.findLast(({ before, after }) => Number(after) < Number(before)) ?? own.at(-1);
  if (note !== undefined) {
    const { name = '', before, after } = note;
    const lines = note.stack.slice(0, 1).map((id) => ({ id, name: index.nameOf(id) }));
    const during = messageAt(run, node, note.atMs);
    if (before === undefined || after === undefined) return noteAt(note, describeNote(note, index));
    const { sentence } = stepOf(
      run,
      { ...note, event: 0, lines, during },
      FOLLOW.say('changed to', { node, name, before, after }),
    );
    return { at: during ?? note, sentence };
  }
  const [first, second] = (run.states ?? []).filter(
    ([, atUs, where, state, value]) =>
      isSinceBoot(where, atUs / 1000) &&
      value !== null &&
      state.startsWith('fields/') &&
      fieldOf(state) === field,
  );
  if (first?.[4] !== 'nil' || second !== undefined) return undefined;
  return FOLLOW.say('still nil', { node, name: first[3].slice('fields/'.length) });
}

/** The Host's errors have none of the student's frames, so this finds the call that has just failed. */
function describeRejection({ endMs, waits = [] }: FailedRun<unknown>, node: NodeId): Evidence | undefined {
  const wait = waits.findLast((one) => one.node === node && one.ended?.atMs === endMs);
  const { call, error, lines: [line] = [] } = wait ?? {};
  const hasFailed =
    call === undefined ? error !== undefined : fateOf(call) !== 'answered' || call.reply?.error !== undefined;
  if (wait === undefined || line === undefined || !hasFailed) return undefined;
  const name = call === undefined ? (wait.name ?? '') : methodOf(call);
  const sentence = say('just failed', { node, name, at: formatMs((call ?? wait).atMs), place: '' });
  return { at: { node, atMs: endMs }, line, sentence };
}

/** A service's command says more than the Raft message that happened to commit it. */
function describeTrigger(run: FailedRun<unknown>, { node, atMs }: Moment): Evidence | undefined {
  const entry = factsOf(run, 'applied').findLast((one) => one.node === node && one.atMs === atMs);
  if (entry !== undefined && isNested(entry.command)) {
    const { index, command } = entry;
    return noteAt(entry, say('just applied', { node, index, command: quoteBriefly(command) }));
  }
  const message = messageAt(run, node, atMs);
  return message && { at: message, sentence: describeMessage(message) };
}
