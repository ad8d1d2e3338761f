/* Follows a missing version or addition back to the server that wrote it. */
import {
  contains,
  detailOf,
  factsOf,
  findPart,
  namedIn,
  noteAt,
  observationsOf,
  quote,
  restartOf,
} from '@lockstep/test-harness/explain';
import type { FailedRun, Finding } from '@lockstep/test-harness/explain';
import type { DynamoSeen } from '../src/seen.ts';
import type { Lost } from './leads.ts';
import { say } from './words.ts';

/** The start of a value that a test wrote. */
const VALUE = /^<v\d+-[^>]*>/;
const VERSION_CHARACTERS = 120;

/** A value in a disk entry, and what the entry stores right beside it. */
interface Version {
  readonly value: string;
  readonly label: string;
  readonly holder: unknown;
}

/** Finds the versions in a disk entry of any design. */
export function versionsIn(holder: unknown): Version[] {
  if (typeof holder !== 'object' || holder === null || ArrayBuffer.isView(holder)) return [];
  const fields: [unknown, unknown][] = holder instanceof Map ? [...holder] : Object.entries(holder);
  return fields.flatMap(([name, field]) => {
    const [value] = typeof field === 'string' ? (VALUE.exec(field) ?? []) : [];
    if (value === undefined) return versionsIn(field);
    const others = fields.filter(([, other]) => other !== field).map(([, other]) => other);
    // A map from dots to values has the dot in the name.
    const isDot = !Array.isArray(holder) && /\d/.test(String(name));
    return [{ value, holder, label: isDot ? String(name) : JSON.stringify(others, plain) }];
  });
}

function plain(_: string, value: unknown): unknown {
  if (value instanceof Map || value instanceof Set) return [...value];
  return typeof value === 'bigint' ? String(value) : value;
}

/** Finds another version of the key that the writer labelled in the same way. Either one may be the missing one. */
export function reusedDot(run: FailedRun, { key, text }: Lost): Finding | undefined {
  // An entry that isn't named after the key may hold other keys, which have dots of their own.
  if (key === '') return undefined;
  const versions = factsOf(run, 'wrote').flatMap((at) =>
    at.entries
      .filter(([name]) => name.endsWith(key))
      .flatMap(([name, content]) => versionsIn(content).map((version) => ({ ...version, name, at }))),
  );
  const own = versions.find(({ value, label, at }) => value === text && isDotOf(at.node, label));
  if (own === undefined) return undefined;
  const { node } = own.at;
  for (const other of versions) {
    if (
      other.at.node !== node ||
      other.name !== own.name ||
      other.label !== own.label ||
      other.value === text
    )
      continue;
    const [first, second] = other.at.atMs < own.at.atMs ? [other, own] : [own, other];
    // A server may reuse the dot of a discarded write that never left it.
    const sent =
      first.at.lostMs !== undefined && factsOf(run, 'sent').find((call) => contains(call.value, first.value));
    if (sent === undefined) continue;
    const restart = restartOf(run, node, first.at.atMs, second.at.atMs);
    return {
      summary: say('lost/same dot', { node, value: second.value, other: first.value }),
      evidence: [
        ...[first, second].map(({ at, holder }) => ({
          at,
          sentence: say('numbered', { node, content: detailOf(holder, VERSION_CHARACTERS) }),
        })),
        sent && { at: sent, sentence: say('sent early', { node, value: first.value }) },
        restart && { at: restart, sentence: say('booted', { node }) },
      ],
    };
  }
  return undefined;
}

/** A dot has a server's name and a number. */
function isDotOf(node: string, label: string): boolean {
  return label.includes(node) && /\d/.test(label.replaceAll(node, ''));
}

/** Finds a server that replaced its stored subtotal with the amount of a single addition. */
export function* forgottenSubtotal(run: FailedRun<DynamoSeen>): Iterable<Finding> {
  const counter = run.violation.property === 'counter' && namedIn(run.violation, 'key');
  const sums = new Map<string, number>();
  for (const { node, atMs, seen } of observationsOf(run, 'updating')) {
    if (seen.key !== counter || seen.update.kind !== 'add') continue;
    const [sum, { amount }] = [sums.get(node) ?? 0, seen.update];
    sums.set(node, sum + amount);
    const writes = factsOf(run, 'wrote')
      .filter((at) => at.node === node && at.lostMs === undefined)
      .flatMap((at) => at.entries.map(([name, content]) => ({ at, name, content })))
      .filter(({ name }) => name.endsWith(counter));
    // A correct subtotal, an unchanged entry or a counter of dots would look the same.
    if ([0, amount, amount - 1].includes(sum)) continue;
    const latest = new Map(writes.filter(({ at }) => at.atMs < atMs).map((one) => [one.name, one]));
    for (const old of latest.values()) {
      const next = writes.find(({ at, name }) => at.atMs >= atMs && name === old.name);
      const place = placeOf(sum, old.content);
      if (next === undefined || place === undefined || placeOf(amount, next.content) !== place) continue;
      // An entry that names another server may hold that server's subtotal in this place.
      if (run.servers.some((other) => other !== node && contains(next.content, other))) continue;
      const [boot, key] = [restartOf(run, node, old.at.atMs, atMs), quote(old.name)];
      const rows = [old, next].map(({ at, content }) => ({
        at,
        sentence: say('wrote', { node, key, content: quote(content) }),
      }));
      const evidence = [...rows, boot && noteAt(boot, say('booted', { node }))];
      return yield { summary: say('subtotal ignored', { node, key, sum, amount }), evidence };
    }
  }
}

function placeOf(number: number, content: unknown): string | undefined {
  return findPart(content, (part) => part === number)?.path.join();
}
