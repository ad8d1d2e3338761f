/** Returns a key as an operation shows it. An empty key would be invisible, so it becomes `""`. */
export function shownKey(key: string): string {
  return key === '' ? '""' : key;
}

/** Returns the start of an operation's arguments. A history without keys has the empty key, which isn't shown. */
export function keyArgument(key: string): string {
  return key === '' ? '' : `${key}, `;
}
