/** Abbreviates a packet's hex form to its first bytes. */
export function shortHex(text: string): string {
  return text.length <= 24 ? text : `${text.slice(0, 24)}…`;
}
