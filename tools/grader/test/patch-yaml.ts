/* Edits settings as a teacher does who pastes a line into them. */
import { parse, stringify } from 'yaml';

function isMap(value: unknown): value is Record<string, unknown> {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}

function merged(base: unknown, patch: unknown): unknown {
  if (!isMap(base) || !isMap(patch)) return patch;
  const changed = Object.entries(patch).map(([key, value]) => [key, merged(base[key], value)] as const);
  const all = Object.entries({ ...base, ...Object.fromEntries(changed) });
  return Object.fromEntries(all.filter(([, value]) => value !== null));
}

/** Merges entries such as `seeds: 2, credit: share` into a document, under these keys. `null` removes an entry. */
export function patchYaml(document: string, entries: string, keys: readonly string[]): string {
  const typed: unknown = parse(`{ ${entries} }`);
  const patch = keys.reduceRight((inner, key) => ({ [key]: inner }), typed);
  return stringify(merged(parse(document), patch));
}
