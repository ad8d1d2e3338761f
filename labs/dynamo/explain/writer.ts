/* Follows a missing version back to the server that wrote it. */
import { contains, detailOf, factsOf, restartOf } from '@lockstep/test-harness/explain';
import type { FailedRun, Finding } from '@lockstep/test-harness/explain';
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
