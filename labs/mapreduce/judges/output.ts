import { outputPath } from '@lockstep/api';
import type { Judge, Violation } from '@lockstep/test-harness/suite';
import type { FileChanged, JobPosted, MapReduceObservation } from '../src/seen.ts';
import { quoted } from '../src/text.ts';
import { broken, type Property } from '../src/words.ts';

/** How many characters of two long lines are shown before the first wrong one. */
const CONTEXT = 30;

/**
 * Checks each output as it's committed. If map and reduce are deterministic, it must match a sequential run byte for
 * byte. Otherwise it must be an output that some sequential run could produce (paper §3.3).
 */
export function output(): Judge<MapReduceObservation> {
  let job: JobPosted | undefined;
  /** The first output that only lacks lines. They may still turn up in another output, which says more. */
  let incomplete: Violation | undefined;
  return {
    property: 'output' satisfies Property,
    finish: () => incomplete,
    observe(observation) {
      if (observation.kind === 'job-posted') {
        job = observation;
        incomplete = undefined;
      }
      if (observation.kind === 'progressed' && observation.progress.state !== 'running') return incomplete;
      if (observation.kind !== 'file-changed' || observation.how !== 'rename' || job === undefined)
        return undefined;
      const { path, content = '', by } = observation;
      const { output: folder } = job;
      const task = job.expected.findIndex((_, i) => outputPath(folder, i) === path);
      if (task < 0) return broken('output/foreign', { path }, { node: by });
      const mixed = job.isTagged ? checkTags(observation) : undefined;
      if (mixed !== undefined) return mixed;
      const comparable = job.isTagged ? withoutTags : (text: string): string => text;
      const parts = job.expected.map(comparable);
      const [actual, expected] = [comparable(content), parts[task] ?? ''];
      if (expected === actual) return undefined;
      const elsewhere = misplaced(observation, job, parts, actual);
      if (elsewhere !== undefined) return elsewhere;
      const missing = job.isTagged ? undefined : missingLines(observation, expected);
      incomplete ??= missing;
      return missing === undefined ? difference(observation, actual, expected) : undefined;
    },
  };
}

/** Reports the first line that belongs in another output. */
function misplaced(
  { path, by }: FileChanged,
  job: JobPosted,
  parts: readonly string[],
  actual: string,
): Violation | undefined {
  const homes = new Map(
    parts.flatMap((text, task) => text.split('\n').map((line) => [line, outputPath(job.output, task)])),
  );
  const line = linesOf(actual).find((one) => (homes.get(one) ?? path) !== path);
  if (line === undefined) return undefined;
  const lead = { kind: 'output', path, line, fault: 'misplaced' };
  const values = { path, line: quoted(line), home: homes.get(line) ?? '' };
  return broken('output/wrong file', values, { node: by, lead });
}

/** Reports an output whose only fault is that it lacks lines. */
function missingLines({ path, by, content = '' }: FileChanged, expected: string): Violation | undefined {
  const [lines, wanted] = [linesOf(content), linesOf(expected)];
  const present = new Set(lines);
  if (wanted.filter((line) => present.has(line)).join('\n') !== lines.join('\n')) return undefined;
  const missing = wanted.filter((line) => !present.has(line));
  const [line = ''] = missing;
  const values = { path, line: quoted(line), count: missing.length, total: wanted.length };
  return broken('output/lacks', values, { node: by, lead: { kind: 'output', path, line } });
}

/** Reports the first wrong line. */
function difference({ path, by }: FileChanged, actual: string, expected: string): Violation {
  const [lines, wanted] = [actual.split('\n'), expected.split('\n')];
  const at = [...wanted, undefined].findIndex((line, i) => lines[i] !== line);
  const [given = '', other = ''] = [lines[at], wanted[at]];
  let same = 0;
  while (same < given.length && given[same] === other[same]) same++;
  const show = (text: string): string => quoted(same > CONTEXT ? `…${text.slice(same - CONTEXT)}` : text);
  const lead = { kind: 'output', path, line: other || given };
  const values = { path, number: at + 1, given: show(given), wanted: show(other) };
  return broken('output/wrong line', values, { node: by, lead });
}

function linesOf(text: string): string[] {
  return text.split('\n').filter((line) => line !== '');
}

/** Strips the tag from lines of the form `key file record tag`, and sorts each key's lines. */
function withoutTags(text: string): string {
  const runs: { readonly key: string; readonly lines: string[] }[] = [];
  for (const line of text.split('\n')) {
    const untagged = line.split(' ').slice(0, 3);
    const [key = ''] = untagged;
    const last = runs.at(-1);
    if (last?.key === key) last.lines.push(untagged.join(' '));
    else runs.push({ key, lines: [untagged.join(' ')] });
  }
  return runs.map(({ lines }) => lines.sort().join('\n')).join('\n');
}

/** All lines from one record must come from the same execution of map. */
function checkTags({ path, content = '', by }: FileChanged): Violation | undefined {
  const tags = new Map<string, string>();
  for (const line of content.split('\n')) {
    const [, file = '', record = '', tag = ''] = line.split(' ');
    const name = `${record} of ${file}`;
    const known = tags.get(name);
    if (known !== undefined && known !== tag) {
      const lead = { kind: 'output', path, line, fault: 'mixed' };
      return broken('output/mixed', { path, record, file }, { node: by, lead });
    }
    tags.set(name, tag);
  }
  return undefined;
}
