import type { Judge, Value } from '@lockstep/test-harness/suite';
import type { Seen } from '../src/seen.ts';
import { broken, say, type Property } from '../src/words.ts';

/** Map must get whole records, not ones that were cut at the end of a split or a block. */
export function validity(): Judge<Seen> {
  let records = new Map<string, ReadonlySet<string>>();
  return {
    property: 'whole records' satisfies Property,
    observe(seen, { node = '' }) {
      if (seen.kind === 'job-posted') {
        records = new Map(Object.entries(seen.records).map(([path, lines]) => [path, new Set(lines)]));
      }
      if (seen.kind !== 'mapping') return undefined;
      const lines = records.get(seen.path);
      if (lines === undefined) return broken('whole records/foreign', { path: seen.path }, { node });
      if (lines.has(seen.line)) return undefined;
      const values = {
        line: seen.line.slice(0, 60),
        path: seen.path,
        cause: blameCut(seen.line, [...lines]),
      };
      return broken('whole records/cut', values, { node });
    },
  };
}

/** If the text is part of a real line, says which part of the line is missing. */
function blameCut(piece: string, lines: readonly string[]): Value {
  if (piece === '') return say('cut to nothing', {});
  if (lines.includes(`\ufeff${piece}`)) return say('lost a byte order mark', {});
  if (lines.some((line) => line.trim() === piece.trim())) return say('trimmed', {});
  if (lines.some((line) => line.endsWith(piece))) return say('cut at the start', {});
  if (lines.some((line) => line.startsWith(piece))) return say('cut at the end', {});
  const whole = lines.find((line) => lacksMiddle(piece, line));
  return whole === undefined ? '' : say('cut in the middle', { length: whole.length, given: piece.length });
}

/** True if `piece` is `line` without one stretch of characters. */
function lacksMiddle(piece: string, line: string): boolean {
  if (piece.length >= line.length) return false;
  let same = 0;
  while (same < piece.length && piece[same] === line[same]) same++;
  return line.endsWith(piece.slice(same));
}
