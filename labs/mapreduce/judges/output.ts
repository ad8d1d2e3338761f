import { outputPath } from '@lockstep/api';
import type { Judge, Sentence, Value, Violation } from '@lockstep/test-harness/suite';
import { quoted, wherePairsWent, whyMisplaced } from '../explain/causes.ts';
import type { FileChanged, JobPosted, Seen } from '../src/seen.ts';
import type { Watch } from '../src/watch.ts';
import { broken, say, type Property } from '../src/words.ts';
import { keyOf, Lacks } from './lacks.ts';
import { MappedRecords } from './mapped-records.ts';

/** How many characters of a line are shown, around the first wrong one. */
const SHOWN = 60;

/**
 * Checks each output as it's committed. If map and reduce are deterministic, it must match a sequential run byte for
 * byte. Otherwise it must be an output that some sequential run could produce (paper §3.3).
 */
export function output(watch: Watch): Judge<Seen> {
  let job: JobPosted | undefined;
  const lacks = new Lacks();
  const mapped = new MappedRecords();
  return {
    property: 'output' satisfies Property,
    finish: () => lacks.violation(job, mapped, watch),
    observe(seen) {
      if (seen.kind === 'job-posted') {
        job = seen;
        lacks.clear();
        mapped.clear();
      }
      if (seen.kind === 'mapping') mapped.add(seen);
      if (seen.kind === 'progressed' && seen.progress.state !== 'running')
        return lacks.violation(job, mapped, watch);
      if (seen.kind !== 'file-changed' || seen.how !== 'rename' || job === undefined) return undefined;
      const { path, content = '', by } = seen;
      const task = partOf(path, job);
      if (task === undefined) return broken('output/foreign', { path }, { node: by });
      const mixed = job.isTagged ? checkTags(seen) : undefined;
      if (mixed !== undefined) return mixed;
      const comparable = job.isTagged ? withoutTags : (text: string): string => text;
      const parts = job.expected.map(comparable);
      const [actual, expected] = [comparable(content), parts[task] ?? ''];
      if (expected === actual) return undefined;
      const elsewhere = misplaced(seen, job, parts, actual, watch);
      if (elsewhere !== undefined) return elsewhere;
      // Don't report missing lines yet. If they turn up in another output, we can give a more precise message.
      if (!job.isTagged && lacks.take(seen, expected)) return undefined;
      return (
        mapped.blame(job, seen, watch.interrupted) ??
        misplacedKey(seen, job, parts, actual, watch) ??
        repeatedKey(seen, actual, expected, watch) ??
        difference({ path, node: by }, actual, expected, watch)
      );
    },
  };
}

function partOf(path: string, { output: folder, reduceTasks }: JobPosted): number | undefined {
  for (let task = 0; task < reduceTasks; task++) if (outputPath(folder, task) === path) return task;
  return undefined;
}

/** Reports the first line that belongs in another output. */
function misplaced(
  { path, by }: FileChanged,
  { output: folder }: JobPosted,
  parts: readonly string[],
  actual: string,
  watch: Watch,
): Violation | undefined {
  const homes = new Map(
    parts.flatMap((text, task) => text.split('\n').map((line) => [line, outputPath(folder, task)])),
  );
  const lines = actual.split('\n');
  const at = lines.findIndex((line) => line !== '' && (homes.get(line) ?? path) !== path);
  const [line = '', home = ''] = [lines[at], homes.get(lines[at] ?? '')];
  if (at < 0) return undefined;
  const why = whyMisplaced(watch, watch.facts?.keyOf(line));
  return broken(
    'output/misplaced',
    { path, line: at + 1, given: line.slice(0, SHOWN), home, why },
    { node: by },
  );
}

/** Reports the first key that is in the wrong output file, compared with a sequential run. */
function misplacedKey(
  { path, by }: FileChanged,
  { output: folder }: JobPosted,
  parts: readonly string[],
  actual: string,
  watch: Watch,
): Violation | undefined {
  const homes = new Map<string, string>();
  for (const [task, text] of parts.entries())
    for (const key of countKeys(text).keys()) {
      // Skip this check if lines in two correct outputs start with the same word, because that word can't be the key.
      if (homes.has(key)) return undefined;
      homes.set(key, outputPath(folder, task));
    }
  const key = [...countKeys(actual).keys()].find((one) => (homes.get(one) ?? path) !== path);
  if (key === undefined) return undefined;
  return broken(
    'output/key misplaced',
    { path, key: key.slice(0, SHOWN), home: homes.get(key) ?? '', why: whyMisplaced(watch, key) },
    { node: by },
  );
}

/** Reports the first key that has several lines, although a sequential run writes one. */
function repeatedKey(
  { path, by }: FileChanged,
  actual: string,
  expected: string,
  watch: Watch,
): Violation | undefined {
  const wanted = countKeys(expected);
  const [word, count] =
    [...countKeys(actual)].find(([one, lines]) => lines > 1 && wanted.get(one) === 1) ?? [];
  if (word === undefined || count === undefined) return undefined;
  const right = expected.split('\n').find((line) => line !== '' && keyOf(line) === word) ?? '';
  const key = watch.facts?.keyOf(right) ?? word;
  // Some applications write several lines in one call. If reduce was called only once, it must have had wrong values.
  if (watch.reduced.get(key) === 1) return undefined;
  const isCopied = actual.split('\n').filter((line) => line === right).length > 1;
  const order = watch.facts?.app.compare === undefined ? [] : [say('own order', {})];
  const why = isCopied ? [say('shared file', {})] : [say('not grouped', {}), ...order];
  return broken('output/repeated key', { path, key: key.slice(0, SHOWN), count, why }, { node: by });
}

function countKeys(text: string): ReadonlyMap<string, number> {
  const counts = new Map<string, number>();
  for (const key of text
    .split('\n')
    .filter((line) => line !== '')
    .map(keyOf))
    counts.set(key, (counts.get(key) ?? 0) + 1);
  return counts;
}

/** Reports the first wrong line. */
function difference(
  file: { path: string; node: string },
  actual: string,
  expected: string,
  watch: Watch,
): Violation {
  const lines = actual.split('\n');
  const wanted = expected.split('\n');
  const at = wanted.findIndex((line, i) => lines[i] !== line);
  const line = at < 0 ? wanted.length : at;
  const [given = '', other = ''] = [lines[line], wanted[line]];
  let same = 0;
  while (same < given.length && given[same] === other[same]) same++;
  const from = Math.max(0, same - SHOWN / 2);
  const show = (text: string): Value => {
    const part = `${from > 0 ? '…' : ''}${text.slice(from, from + SHOWN)}${text.length > from + SHOWN ? '…' : ''}`;
    if (text === '') return say('nothing', {});
    return part.includes('"') ? `\`${part}\`` : `"${part}"`;
  };
  const found = { given: show(given), line: line + 1, wanted: show(other) };
  const counts = { lines: lines.length - 1, expected: wanted.length - 1 };
  const key = watch.facts?.keyOf(other);
  const hasCombiner = watch.facts?.app.combine !== undefined;
  const combiner = hasCombiner && key !== undefined ? [say('check the combiner', {})] : [];
  const isInOrder = actual !== '' && hasKeysInOrder(lines, wanted);
  const lost = isInOrder ? [...missingKeys(actual, expected), ...wherePairsWent(watch, file.path)] : [];
  const why = say('sentences', { parts: [...lost, ...combiner] });
  return broken(isInOrder ? 'output/other pairs' : 'output/differs', { ...file, ...found, ...counts, why });
}

function missingKeys(actual: string, expected: string): Sentence[] {
  const [present, all] = [countKeys(actual), [...countKeys(expected).keys()]];
  const missing = all.filter((key) => !present.has(key));
  return missing
    .slice(0, 1)
    .map((key) => say('keys missing', { count: missing.length, total: all.length, key: quoted(key) }));
}

/**
 * True if the lines contain only the expected keys, in the expected order. Then partitioning and sorting are not at
 * fault.
 */
function hasKeysInOrder(lines: readonly string[], wanted: readonly string[]): boolean {
  const keys = wanted.map(keyOf);
  let next = 0;
  return lines.every((line) => (next = keys.indexOf(keyOf(line), next) + 1) > 0);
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
      return broken('output/mixed', { path, record, file }, { node: by });
    }
    tags.set(name, tag);
  }
  return undefined;
}
