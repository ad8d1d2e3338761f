/** esbuild uses the last such comment, and doesn't look up a URL with an unknown scheme. */
const NO_SOURCE_MAP = '\n//# sourceMappingURL=none:';

/**
 * Stops esbuild from loading a module's source map. Otherwise it would open any file that a comment names, quote the
 * file in its errors, and trust the source names in the map.
 */
export function withoutSourceMap(text: string): string {
  return text + NO_SOURCE_MAP;
}
