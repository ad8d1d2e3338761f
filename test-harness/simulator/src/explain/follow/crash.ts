/* Goes back from an exception or a panic to the last changes of the state that the failing line reads. */
import type { NodeId } from '@lockstep/api';
import type { Sentence } from '@lockstep/sentences';
import type { Evidence, FailedRun, Finding } from '../../suite/explainer.ts';
import { formatMs } from '../../text/index.ts';
import { cut, MAX_NAME } from '../../trace/bounded.ts';
import { groupBy } from '../../trace/group-by.ts';
import type { Stamp, Threw } from '../../trace/record.ts';
import { LineIndex } from '../../trace/source-lines.ts';
import { describeMessage, fateOf, methodOf } from '../calls.ts';
import { factsOf, messageAt, restartOf } from '../facts.ts';
import { isNested, quote } from '../values.ts';
import { say } from '../words.ts';
import { fieldsReadAt, removesFrom } from './fields.ts';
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

/** The report shows this many lines around the failing one anyway. */
const NEARBY_LINES = 4;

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
  const { node, where, method, error } = first;
  const stack = first.stack();
  // The innermost frame is often a helper that got a bad argument.
  const frame = stack
    .split('\n', 2)
    .map((line) => line.trim())
    .join(', ');
  const place = frame === '' ? '' : say('place', { frame });
  const summary = say(`threw/${where}`, { node, method, error, place });
  return [{ summary, wrong: { ...TITLES[where], at: first } }, ...leadUpTo(run, first, stack)];
}

function leadUpTo(run: FailedRun<unknown>, at: Moment, stack: string): Finding[] {
  const index = new LineIndex(run.lines);
  const frames = [...stack.matchAll(/([^\s():]{1,200}):(\d+)/g)].map(([, file = '', line]) =>
    index.idOf({ file, line: Number(line) }),
  );
  const names = [...new Set(frames.slice(0, 2).flatMap((line) => fieldsReadAt(index, line)))];
  const changes = names.flatMap((name) => {
    const shown = shownChanges(run, at, name);
    return shown.length > 0 ? shown : lastRemoval(run, index, { ...at, line: frames[0] ?? 0 }, name);
  });
  const evidence = [...changes.slice(0, MAX_CHANGES), describeTrigger(run, at)];
  return [{ evidence }];
}

/** Reads a field's last change from the node's visible state. For a list, that is the last time it got shorter. */
function shownChanges(
  run: FailedRun<unknown>,
  { node, atMs }: Moment,
  name: string,
): (Evidence | Sentence)[] {
  const bootMs = restartOf(run, node, 0, atMs)?.atMs ?? 0;
  const pattern = new RegExp(`^(?:fields|inspect)/(?:len\\()?(?:[\\w.]+\\.)?${name}\\)?$`);
  const own = (run.states ?? []).filter(
    ([, atUs, where, state, value]) =>
      where === node && value !== null && atUs / 1000 >= bootMs && atUs / 1000 <= atMs && pattern.test(state),
  );
  return groupBy(own, ([, , , state]) => state).flatMap((all): (Evidence | Sentence)[] => {
    const field = all[0][3].slice(all[0][3].indexOf('/') + 1);
    const shrunk = all.findLastIndex(([, , , , value], i) => Number(value) < Number(all[i - 1]?.[4]));
    const position = shrunk > 0 ? shrunk : all.length - 1;
    const [event, atUs, , , value] = all[position] ?? all[0];
    const [before, after] = [all[position - 1]?.[4], value].map((text) => cut(text ?? '', MAX_NAME));
    const values = { node, name: field, before: before ?? '', after: after ?? '' };
    if (position === 0) return value === 'nil' ? [FOLLOW.say('still nil', values)] : [];
    const at = { node, event, atMs: atUs / 1000, during: messageAt(run, node, atUs / 1000) };
    return [stepOf(run, at, FOLLOW.say('changed to', values))];
  });
}

/** Finds the last step that ran a line which removes something from a field. */
function lastRemoval(
  run: FailedRun<unknown>,
  index: LineIndex,
  { node, atMs, line }: Moment & { readonly line: number },
  name: string,
): Evidence[] {
  const bootMs = restartOf(run, node, 0, atMs)?.atMs ?? 0;
  const removes = new Map<number, boolean>();
  for (const { sequence: event, node: where, atUs } of (run.events ?? []).toReversed()) {
    const at = { node, event, atMs: atUs / 1000 };
    if (where !== node || at.atMs > atMs || at.atMs < bootMs) continue;
    const { ran = [], partly = [] } = index.stepOf(event) ?? {};
    for (const id of ran.toReversed()) {
      if (!removes.has(id)) removes.set(id, removesFrom(index.textOf(id), name));
      if (removes.get(id) !== true || partly.includes(id) || Math.abs(id - line) <= NEARBY_LINES) continue;
      const during = messageAt(run, node, at.atMs);
      const row = stepOf(run, { ...at, during }, FOLLOW.say('shrank', { node, name }));
      return [{ ...row, line: { id, name: index.nameOf(id) } }];
    }
  }
  return [];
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
    return noteAt(entry, say('just applied', { node, index, command: quote(command) }));
  }
  const message = messageAt(run, node, atMs);
  return message && { at: message, sentence: describeMessage(message) };
}
