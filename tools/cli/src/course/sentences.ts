/** A sentence ends at a full stop outside of code. Comments stay, because they mark the text for the site. */
const SENTENCE = new RegExp(
  [
    /<!-- (?!site:)[^]*?-->|<!-- site:|-->/.source,
    /^\|.*\n?/.source,
    /(?:`[^`]*`|(?!<!--|-->)[^`])+?(?:[.?!]\s+|[。？！]|(?=<!--|-->)|$(?![^]))/.source,
  ].join('|'),
  'gm',
);

/** Removes the sentences and table rows of a Markdown text that match a pattern. Code blocks stay. */
export function withoutSentences(text: string, pattern: RegExp): string {
  const blocks = text.split(/(^```[^]*?^```$|\n\n+)/m);
  for (const [i, block] of blocks.entries()) {
    if (block.startsWith('```') || !pattern.test(block)) continue;
    const rest = block.replace(SENTENCE, (one) => (pattern.test(one) ? '' : one)).trim();
    const isEmpty = rest.replace(/<!-- (?!site:)[^]*?-->/g, '').trim() === '';
    blocks[i] = isEmpty ? '' : rest;
    if (isEmpty && i + 1 < blocks.length) blocks[i + 1] = '';
  }
  return blocks.join('');
}
