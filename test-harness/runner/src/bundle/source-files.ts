import type { SourceFile } from '@lockstep/simulator/trace';

/** Returns the files that a bundle's source map contains. A reference has none. */
export function sourceFilesOf(map: string): SourceFile[] {
  const { sources = [], sourcesContent = [] } = JSON.parse(map) as {
    sources?: string[];
    sourcesContent?: (string | null)[];
  };
  return sourcesContent.flatMap((text, i) => (text === null ? [] : [{ path: sources[i] ?? '', text }]));
}
