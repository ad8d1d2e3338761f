import { MAX_SOURCE_CHARS } from '@lockstep/simulator/trace';

/** Adds the sources to a source map, unless they're too long. Failures then show them, so never pass a reference. */
export function mapWithSources(map: string, files: ReadonlyMap<string, string>): string {
  const parsed = JSON.parse(map) as { readonly sources: readonly string[] };
  const sourcesContent = parsed.sources.map((path) =>
    path.endsWith('.json') ? null : (files.get(path) ?? null),
  );
  return sourcesContent.join('').length > MAX_SOURCE_CHARS
    ? map
    : JSON.stringify({ ...parsed, sourcesContent });
}
