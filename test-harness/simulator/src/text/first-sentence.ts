/** Returns a text's first sentence. A full stop inside quotes or brackets doesn't end it. */
export function firstSentence(text: string): string {
  for (const { 0: found, index } of text.matchAll(
    /"(?:[^"\\]|\\.)*"|\([^()]*\)|（[^（）]*）|\.(?= [^(])|。/g,
  ))
    if (found.length === 1) return text.slice(0, index + 1);
  return text;
}
