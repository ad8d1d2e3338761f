/** Returns a key as an operation shows it. An empty key would be invisible, so it becomes `""`. */
export function shownKey(key: string): string {
  return key === '' ? '""' : key;
}
