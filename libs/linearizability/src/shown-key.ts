/** Returns a key as an operation shows it. An empty key would be invisible, so it becomes `""`. */
export function shownKey(key: string): string {
  return key === '' ? '""' : key;
}

/** Formats an operation whose keys pass through `shorten` and {@link shownKey}. */
export function withKeys(
  format: (name: (key: string) => string) => string,
  shorten: (key: string) => string = String,
): string {
  return format((key) => shownKey(shorten(key)));
}
