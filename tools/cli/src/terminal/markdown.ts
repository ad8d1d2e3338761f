/* Formats a passage of a handout for the terminal: paragraphs, lists, tables and samples. */
import { displayWidth, wrap } from '@lockstep/test-harness/trace';
import { join } from 'node:path';
import { stripVTControlCharacters } from 'node:util';
import type { Io } from './io.ts';
import { shortPath } from './shell.ts';
import { renderTable, type Column } from './table.ts';

const FENCED = /^```.*\n([^]*?)\n```$/m;
const ITEM = /^ *(?:[-*]|\d+\.) /;
const BEFORE_ITEM = /\n(?= *(?:[-*]|\d+\.) )/;
/** Chinese has no space where a line of the source ends. */
const BREAK_IN_CHINESE = /(?<=[\u3000-\uffef])\n *(?=[\u3000-\uffef])/g;

/** Turns Markdown into blocks of plain text that fit the terminal. Links are relative to `folder`. */
export function plainBlocks(io: Io, markdown: string, folder: string): string[] {
  const pieces = markdown
    .replace(/\r\n?/g, '\n')
    .replace(/<!--[^]*?-->/g, '')
    .split(FENCED);
  return pieces.flatMap((piece, i) => {
    const isSample = i % 2 === 1;
    return isSample ? piece.replace(/^(?=.)/gm, '  ') : proseBlocks(io, piece, folder);
  });
}

function proseBlocks(io: Io, prose: string, folder: string): string[] {
  return plainText(prose, folder)
    .split(/\n\s*\n/)
    .map((block) => block.trim())
    .filter((block) => block !== '')
    .map((block) => (block.startsWith('|') ? tableOf(io, block) : paragraphOf(io, block)));
}

/** Removes emphasis, and puts each link's target after its label. */
function plainText(prose: string, folder: string): string {
  return prose
    .replace(/(`[^`]*`)|(?<!^ *)\*+|\*+(?! )/gm, (_, code: string | undefined) => code ?? '')
    .replace(/\[([^\]]*)\]\(([^)#]*)[^)]*\)/g, (_, label: string, file: string) =>
      file === '' ? label : `${label} (${file.includes(':') ? file : shortPath(join(folder, file))})`,
    );
}

/** Wraps a paragraph, or each item of a list. */
function paragraphOf(io: Io, block: string): string {
  return block
    .split(BEFORE_ITEM)
    .map((item) => {
      const [bullet = ''] = ITEM.exec(item) ?? [];
      const text = item.slice(bullet.length).replace(BREAK_IN_CHINESE, '').replace(/\s+/g, ' ');
      return bullet + wrap(text, io.columns - bullet.length).join(`\n${' '.repeat(bullet.length)}`);
    })
    .join('\n');
}

/** A table that is too wide becomes a list, with an item for each row. */
function tableOf(io: Io, block: string): string {
  const [titles = [], rules = [], ...rows] = block.split('\n').map(cellsOf);
  const columns = titles.map((title, i): Column => ({
    title,
    align: /^-+:$/.test(rules[i] ?? '') ? 'right' : 'left',
  }));
  const table = renderTable(io, columns, rows);
  const fits = stripVTControlCharacters(table)
    .split('\n')
    .every((line) => displayWidth(line) <= io.columns);
  if (fits) return table;
  const items = rows.map(
    (row) => `- ${row.map((cell, i) => (titles[i] ? `${titles[i]}: ${cell}` : cell)).join(' | ')}`,
  );
  return paragraphOf(io, items.join('\n'));
}

function cellsOf(row: string): string[] {
  return row
    .split(/(?<!\\)\|/)
    .slice(1, -1)
    .map((cell) => cell.trim());
}
