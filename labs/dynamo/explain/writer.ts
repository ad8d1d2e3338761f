/*
 * Finds a server that gave two versions the same dot, which is a server's name and a sequence number.
 *
 * For example, n1 numbers v1 as (n1, 1), crashes, forgets its counter, and numbers v2 as (n1, 1) too. The other
 * servers take v2 for a version that they already have, and discard it.
 */
import { contains, detailOf, factsOf, restartOf } from '@lockstep/test-harness/explain';
import type { Evidence, FailedRun, Finding, SentFact, DiskWriteFact } from '@lockstep/test-harness/explain';
import { describeBoot } from './disks.ts';
import type { Lost } from './leads.ts';
import { say } from './words.ts';

/** The start of a value that a test wrote. */
const VALUE = /^<v\d+-[^>]*>/;
const VERSION_CHARACTERS = 120;

/** A value in a disk entry. */
interface Version {
  readonly value: string;
  /** What the entry stores right beside the value, as text. In most designs, that is the dot. */
  readonly label: string;
  /** The object, array or map that contains the value. */
  readonly container: unknown;
}

/** A version, with the write that stored it. */
interface StoredVersion extends Version {
  readonly entryName: string;
  readonly write: DiskWriteFact;
}

/** Finds the versions in a disk entry of any design. */
export function versionsIn(container: unknown): Version[] {
  if (typeof container !== 'object' || container === null || ArrayBuffer.isView(container)) return [];
  const fields: [unknown, unknown][] = container instanceof Map ? [...container] : Object.entries(container);
  return fields.flatMap(([name, field]) => {
    const value = typeof field === 'string' ? VALUE.exec(field)?.[0] : undefined;
    if (value === undefined) return versionsIn(field);

    // A map from dots to values has the dot in the name.
    const isNamedByDot = !Array.isArray(container) && /\d/.test(String(name));
    if (isNamedByDot) return [{ value, container, label: String(name) }];
    const siblings = fields.map(([, sibling]) => sibling).filter((sibling) => sibling !== field);
    return [{ value, container, label: JSON.stringify(siblings, toJson) }];
  });
}

/** `JSON.stringify` would print every map and set as `{}`, and throw on a bigint. */
function toJson(_: string, value: unknown): unknown {
  if (value instanceof Map || value instanceof Set) return [...value];
  return typeof value === 'bigint' ? String(value) : value;
}

/** Finds another version of the key that the writer labelled in the same way. Either one may be the missing one. */
export function reusedDot(run: FailedRun, { key, text }: Lost): Finding | undefined {
  // An entry that isn't named after the key may hold other keys, which have dots of their own.
  if (key === '') return undefined;
  const versions = storedVersions(run, key);
  const missing = versions.find(({ value, label, write }) => value === text && isDotOf(write.node, label));
  if (missing === undefined) return undefined;

  for (const other of versions) {
    if (other.value === text || !hasSameDot(other, missing)) continue;
    const [first, second] = other.write.atMs < missing.write.atMs ? [other, missing] : [missing, other];
    if (first.write.lostMs === undefined) return describeReuse(run, first, second);

    // A crash discarded the first write. The server may reuse that dot, unless the version had already left it.
    const leak = factsOf(run, 'sent').find((call) => contains(call.value, first.value));
    if (leak !== undefined) return describeReuse(run, first, second, leak);
  }
  return undefined;
}

/** Returns every version that any server wrote to an entry that is named after a key. */
function storedVersions(run: FailedRun, key: string): StoredVersion[] {
  const stored: StoredVersion[] = [];
  for (const write of factsOf(run, 'wrote')) {
    for (const [entryName, content] of write.entries) {
      if (!entryName.endsWith(key)) continue;
      for (const version of versionsIn(content)) stored.push({ ...version, entryName, write });
    }
  }
  return stored;
}

function hasSameDot(a: StoredVersion, b: StoredVersion): boolean {
  return a.write.node === b.write.node && a.entryName === b.entryName && a.label === b.label;
}

function describeReuse(
  run: FailedRun,
  first: StoredVersion,
  second: StoredVersion,
  leak?: SentFact,
): Finding {
  const { node } = first.write;
  const restart = restartOf(run, node, first.write.atMs, second.write.atMs);
  return {
    summary: say('lost/same dot', { node, value: second.value, other: first.value }),
    evidence: [
      describeVersion(first),
      describeVersion(second),
      leak && { at: leak, sentence: say('sent early', { node, value: first.value }) },
      restart && describeBoot(restart),
    ],
  };
}

function describeVersion({ write, container }: StoredVersion): Evidence {
  const content = detailOf(container, VERSION_CHARACTERS);
  return { at: write, sentence: say('numbered', { node: write.node, content }) };
}

/** A dot has a server's name and a number. */
function isDotOf(node: string, label: string): boolean {
  return label.includes(node) && /\d/.test(label.replaceAll(node, ''));
}
