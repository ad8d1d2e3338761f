/*
 * A document is written for the terminal. Three kinds of HTML comments adapt it to the site:
 *
 * - `<!-- terminal -->…<!-- /terminal -->` leaves out the text in between.
 * - `<!-- terminal only -->` at the end of a paragraph or a list item leaves that out.
 * - `<!-- site: … -->` is text that only the site shows.
 */

// A passage ends before the next one begins. Otherwise each one that is never closed would cost a search to the end.
const SPAN = /<!-- terminal -->(?:(?!<!-- terminal -->)[^])*?<!-- \/terminal -->/g;
/** A course marks its points and dates, also in headings. */
const VALUE_MARKER = /<!--\/?value[^<>]*-->/g;
const BLOCK_END = '<!-- terminal only -->';
const SITE_ONLY = /<!-- site: ((?:(?!<!-- site: )[^])*?) -->/g;
/** A sample of output, with the comment that names its command. */
const SAMPLE = /<!-- npx lockstep ((?:(?!<!--).)*?) -->\n(```text\n[^]*?```)/g;
const LIST_ITEM = /^(?:[-*] |\d+\. )/;
/** A sentence ends at a full stop outside of code. A table's row counts as one sentence. */
const SENTENCE = /^\|.*\n?|(?:`[^`]*`|[^])+?(?:[.?!](?:\s+|$(?![^]))|[。？！]|\n\n|$(?![^]))/gm;

/** The row of a handout's first table that links to the lab's library and suite. */
const OUR_CODE_ROW = /^\|(?=.*\/libs\/[\w-]+\/README\.md\))(?=.*suite\/README\.md\)).*\n/m;

/** Removes a handout's links to our code. Neither the site nor a course has the library, which is a solution. */
export function withoutOurCode(handout: string): string {
  return handout.replace(OUR_CODE_ROW, '');
}

/** Removes the passages for the terminal that say how to start a watch. */
export function withoutWatchCommands(text: string): string {
  return text.replace(SPAN, (span) => (span.includes(' --watch') ? '' : span));
}

/** Returns the text of a document as the site shows it. */
export function siteText(document: string): string {
  const lines: string[] = [];
  for (const line of withoutOurCode(document.replace(/\r\n?/g, '\n'))
    .replace(SPAN, '')
    .replace(VALUE_MARKER, '')
    .split('\n')) {
    lines.push(line);
    if (!line.trimEnd().endsWith(BLOCK_END)) continue;
    const start = lines.findLastIndex((one, i) => LIST_ITEM.test(one) || (lines[i - 1] ?? '').trim() === '');
    lines.length = start;
  }
  return lines.join('\n').replace(SITE_ONLY, (_, text: string, at: number, all: string) => {
    // Chinese has no spaces between sentences.
    const needsSpace = /[!-~]/.test(all[at - 1] ?? '') && /^[\w*[`]/.test(text);
    return needsSpace ? ` ${text}` : text;
  });
}

/**
 * Removes the commands that this site can't replace with a button, each with its sentence. A course's site can't run
 * the demos, for example. A sample of output gives way to its command if the site can run that.
 *
 * @param canRun gets the words after `npx lockstep`.
 */
export function withRunnableCommands(text: string, canRun: (command: string) => boolean): string {
  const isKept = (sentence: string): boolean =>
    sentence.matchAll(/`npx (?:lockstep )?([^`]*)`/g).every(([, command = '']) => canRun(command));
  return text
    .replace(SAMPLE, (_, command: string, sample: string) =>
      canRun(command) ? `\`npx lockstep ${command}\`` : sample,
    )
    .replace(/^```sh\n(?:(?!^```)[^])*?^```$/gm, '')
    .split(/(^```(?:(?!^```)[^])*?^```$|\n\n+)/m)
    .map((block) =>
      block.startsWith('```') ? block : block.replace(SENTENCE, (one) => (isKept(one) ? one : '')),
    )
    .join('');
}

/** Lists the lines that the site shows although they're about the terminal, and markers that are misplaced. */
export function terminalLines(document: string): string[] {
  const misplaced = document.match(/^ *(?:- )?<!-- \/?terminal[^>]*-->.+$/gm) ?? [];
  const shown = siteText(document)
    .replace(SAMPLE, '')
    // The site has buttons for these.
    .replace(/`npx lockstep (?:demo \S|view \S+\/|test [^`]*--patch )[^`]*`/g, '')
    .split('\n')
    .filter((line) => /\bnpx |\bnpm |`--|\bterminal\b|终端/.test(line));
  return [...misplaced, ...shown];
}

/**
 * Lists the relative paths where a handout's limits may be, best first: beside it, or with a lab that it links to.
 *
 * @param name the document's file name, such as `README.zh-CN.md`.
 */
export function limitsPages(name: string, handout: string): string[] {
  if (!name.startsWith('README')) return [];
  const linked = handout.match(/(?<=\]\()\.\.\/[\w-]+\/limits(?:\.[\w-]+)?\.md/g) ?? [];
  return [name.replace('README', 'limits'), 'limits.md', ...linked];
}
