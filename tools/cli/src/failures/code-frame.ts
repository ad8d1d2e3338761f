import { msg, type Text, type Value } from '@lockstep/sentences';
import { formatMs } from '@lockstep/test-harness/text';
import {
  displayWidth,
  firstMistake,
  fit,
  isDeviceCall,
  LineIndex,
  propertyOf,
  visibleText,
  type Action,
  type Failure,
} from '@lockstep/test-harness/trace';
import { existsSync, readFileSync } from 'node:fs';
import { basename } from 'node:path';
import { codeFolders, findCitedFile, withPaths } from '../code/cited-files.ts';
import { rowColumns, localize, type Io } from '../terminal/io.ts';
import { shortPath } from '../terminal/shell.ts';

const MAX_CALLERS = 3;

/** After a long path, a row still shows this much of its code. */
const MIN_CODE_COLUMNS = 20;

/** The lines of a frame, relative to the marked one. A wrong condition usually comes before its effect. */
const OFFSETS = [-3, -2, -1, 0, 1];

/** The line that did the wrong thing. */
interface Culprit {
  readonly heading: Text;
  readonly line: number;
  readonly callers: readonly number[];
}

/** Returns the line that a report marks, if any. */
export function culpritOf(failure: Failure, index = new LineIndex(failure.lines)): Culprit | undefined {
  return wrongCall(failure, index) ?? throwingLine(failure, index);
}

/** Prints the line that did the wrong thing, with its surroundings and callers. Prints nothing if it isn't known. */
export function showCodeFrame(io: Io, failure: Failure): void {
  if (showTestLine(io, failure)) return;
  const index = new LineIndex(failure.lines);
  const culprit = culpritOf(failure, index);
  if (culprit === undefined) return;
  const { heading, line, callers } = culprit;
  const folders = codeFolders(failure);
  const placeOf = (id: number): string => visibleText(withPaths(index.nameOf(id), folders));
  io.out('');
  io.out(`  ${localize(io, heading)} ${io.colors.cyan(placeOf(line))}`);
  showAround(io, index, line);
  for (const id of callers.slice(0, MAX_CALLERS))
    io.out(withCode(io, `    ${localize(io, msg`called from ${placeOf(id)}`)}  `, index.textOf(id)));
}

/** Formats a line of code that has no heading. It starts with its path, or with its number if it has no path. */
export function quotedLine(io: Io, index: LineIndex, id: number, folders: readonly string[]): string {
  const { file, line } = index.placeOf(id);
  const path = findCitedFile(file, folders);
  if (path === undefined) return codeRow(io, index, id);
  return withCode(
    io,
    `      ${visibleText(shortPath(path))}:${line} ${io.ascii ? '|' : '│'} `,
    index.textOf(id),
  );
}

/** Shortens only the code to fit the screen, because a shortened path wouldn't open. */
function withCode(io: Io, place: string, code: string): string {
  const room = Math.max(MIN_CODE_COLUMNS, rowColumns(io) - displayWidth(place));
  return place + fit(visibleText(code.trim().replaceAll('\t', '  ')), room);
}

/** Prints the line at which a user's test failed, if the stack names one and its file is still there. */
function showTestLine(io: Io, { verdict, suites }: Failure): boolean {
  const [, name, line = ''] = /^at (.+\.ts):(\d+):\d+$/m.exec(verdict.stack ?? '') ?? [];
  if (name === undefined || verdict.kind === 'crash' || verdict.kind === 'hang') return false;
  const [file, another] = suites.filter((path) => basename(path) === name);
  if (file === undefined || another !== undefined || !existsSync(file)) return false;
  const path = shortPath(file);
  const index = new LineIndex({ steps: [], events: [], files: [{ path, text: readFileSync(file, 'utf8') }] });
  const id = index.idOf({ file: path, line: Number(line) });
  io.out('');
  io.out(`  ${localize(io, 'The test failed here:')} ${io.colors.cyan(visibleText(`${path}:${line}`))}`);
  showAround(io, index, id);
  return true;
}

/** Prints a marked line with a few lines around it. */
function showAround(io: Io, index: LineIndex, line: number): void {
  const ids = OFFSETS.map((offset) => line + offset).filter((id) => index.textOf(id).trim() !== '');
  const indent = Math.min(...ids.map((id) => index.textOf(id).search(/\S/)));
  for (const id of ids) {
    const row = codeRow(io, index, id, { indent, isMarked: id === line });
    io.out(id === line ? io.colors.bold(row) : io.colors.dim(row));
  }
}

/** Formats a line of code with its number, and without its first `indent` characters. */
export function codeRow(
  io: Io,
  index: LineIndex,
  id: number,
  { indent = index.textOf(id).search(/\S/), isMarked = false } = {},
): string {
  const code = visibleText(index.textOf(id).slice(indent).replaceAll('\t', '  '));
  const number = String(index.placeOf(id).line).padStart(5);
  const mark = isMarked ? '>' : ' ';
  return fit(`  ${mark}${number} ${io.ascii ? '|' : '│'} ${code}`, rowColumns(io));
}

function wrongCall({ verdict, trace }: Failure, index: LineIndex): Culprit | undefined {
  const events = trace?.events ?? [];
  const mistake = firstMistake(verdict);
  const { blame } = propertyOf(mistake ?? verdict);
  // An exception's sentence has its line, and what else that step did is beside the point.
  if (mistake === undefined ? blame !== true : mistake.property.includes('exception')) return undefined;
  const violation = events.findLast(({ kind }) => kind === 'violation');
  // A device detects a violation in a step of its own, when the call reaches it.
  const call = events.find((one) => one.sequence === violation?.parent && isDeviceCall(one));
  const event =
    mistake === undefined ? (call ?? violation) : events.find(({ sequence }) => sequence === mistake.event);
  if (event?.node === undefined) return undefined;
  const { sequence, kind, node, atUs } = event;
  const action =
    mistake === undefined || kind === 'send' ? index.actionOf(sequence) : index.mainActionOf(sequence);
  const line = index.lineOf(sequence);
  if (action === undefined || line === undefined) return undefined;
  // A request usually just reveals an earlier mistake.
  if (!(blame ?? (action.kind === 'reply' || action.kind === 'report'))) return undefined;
  const heading = headingOf(action, visibleText(node), formatMs(atUs / 1000));
  return { heading, line, callers: action.stack.slice(action.stack.indexOf(line) + 1) };
}

/** An error often comes from a helper, such as an assertion. Then only the caller says what was wrong. */
function throwingLine({ verdict }: Failure, index: LineIndex): Culprit | undefined {
  const mistake = firstMistake(verdict);
  const hasStack = verdict.kind === 'crash' || verdict.kind === 'hang';
  // After another kind of mistake, an exception only notices the damage.
  const own = hasStack && mistake === undefined ? verdict.stack : undefined;
  // A result that breaks the contract wasn't thrown. The lines in its evidence only passed it on, and may be right.
  const isThrown = mistake !== undefined || (hasStack && verdict.property !== 'contract');
  const stack = own ?? (isThrown ? framesIn(verdict.explanation?.phrase ?? []).at(0) : '') ?? '';
  // A line that isn't a frame ends the calls. It may name another goroutine's place.
  const calls = stack.split(/\n(?!\s*at )/).find((part) => /:\d/.test(part)) ?? '';
  const [line, caller] = [...calls.matchAll(/([^\s():]{1,200}):(\d+)/g)].map(([, file = '', number]) =>
    index.idOf({ file, line: Number(number) }),
  );
  if (line === undefined || index.textOf(line) === '') return undefined;
  // A hang's stack may list several goroutines, so its second place needn't be a caller.
  if (verdict.kind === 'hang') return { heading: 'The code was still running here:', line, callers: [] };
  const hasCaller = caller !== undefined && caller !== line && index.textOf(caller) !== '';
  return { heading: 'The error came from here:', line, callers: hasCaller ? [caller] : [] };
}

/** Returns the stacks in the sentence about an earlier exception. */
function framesIn(value: Value): string[] {
  if (typeof value !== 'object') return [];
  if (!('id' in value)) return value.flatMap(framesIn);
  const { frame } = value.values;
  return value.id === 'explain/place' && typeof frame === 'string'
    ? [frame]
    : framesIn(Object.values(value.values));
}

function headingOf({ kind }: Action, node: string, at: string): Text {
  switch (kind) {
    case 'reply':
      return msg`${node}'s handler at ${at} returned here:`;
    case 'send':
      return msg`At ${at}, ${node} sent a message here:`;
    case 'write':
      return msg`At ${at}, ${node} wrote to its disk here:`;
    case 'fired':
      return msg`${node}'s timer at ${at} was set here:`;
    default:
      return msg`At ${at}, ${node} ran this line:`;
  }
}
