import { markup } from '@lockstep/simulator/text';
import { Marked, Renderer, type RendererObject } from 'marked';
import { existsSync, readFileSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import type { Action, Document } from '../formats.ts';

/** The context that is needed to render a document for the site. */
export interface Setting {
  /** The document's own route, such as `#/lab/raft`. */
  readonly route: string;
  /** The routes of other documents, keyed by the folder or file name that links use. */
  readonly routes: ReadonlyMap<string, string>;
  /** Returns the action for a command's button, if the site can run the command. */
  actionOf(command: string): Action | undefined;
  say(text: string): string;
}

/** Matches the page with a lab's limits in a link. Without the page's name, the link leads to that lab's handout. */
const LIMITS_PAGE = /\blimits(\.[\w-]+)?\.md/;

/** Reads a document. If it's a handout with a page of limits beside it, that page becomes its last section. */
function withLimits(path: string): string {
  const text = readFileSync(path, 'utf8');
  const page = join(dirname(path), basename(path).replace(/^README/, 'limits'));
  if (page === path || !existsSync(page)) return text;
  return `${text}\n${readFileSync(page, 'utf8').replace(/^#/gm, '##')}`;
}

/** Renders a handout or the course page. Links to pages that aren't on the site become plain text. */
export function renderDocument(path: string, { route, routes, actionOf, say }: Setting): Document {
  const actions: Action[] = [];
  const buttons = (text: string): string =>
    [...text.matchAll(/npx lockstep ([^\n]*?)(?: -->)?$/gm)]
      .flatMap(([, command = '']) => actionOf(command) ?? [])
      .map((action) => {
        const label = 'show' in action ? say('Show it here') : say('Run it here');
        const index = actions.push(action) - 1;
        return ` <button type="button" class="primary" data-action="${index}">${markup(label)}</button>`;
      })
      .join('');
  const renderer: RendererObject = {
    heading({ tokens, depth, text }) {
      // The same anchors as on GitHub.
      const anchor = text
        .toLowerCase()
        .replace(/[^\p{L}\p{M}\p{N}\p{Pc} -]/gu, '')
        .trim()
        .replaceAll(' ', '-');
      return `<h${depth} id="h-${anchor}">${this.parser.parseInline(tokens)}</h${depth}>`;
    },
    codespan: ({ text }) => `<code>${markup(text)}</code>${buttons(text)}`,
    code: ({ text, lang }) =>
      `<pre tabindex="0"><code>${markup(text)}</code></pre>${lang === 'sh' ? buttons(text) : ''}`,
    // The HTML comment above a sample of output contains the command that printed it.
    html: ({ text }) => (text.startsWith('<!--') ? buttons(text) : text),
    table(token) {
      return `<div class="table" tabindex="0">${Renderer.prototype.table.call(this, token)}</div>`;
    },
    image({ href, text }) {
      if (!/^[\w./-]+\.svg$/.test(href)) return markup(text);
      const data = readFileSync(join(dirname(path), href)).toString('base64');
      return `<img src="data:image/svg+xml;base64,${data}" alt="${markup(text)}">`;
    },
    link({ href, tokens }) {
      const label = this.parser.parseInline(tokens);
      if (/^https?:/.test(href))
        return `<a href="${markup(href)}" target="_blank" rel="noreferrer">${label}</a>`;
      const [file = '', anchor] = href.replace(LIMITS_PAGE, '').split('#');
      const contract = /(?:libs\/api\/src|\.lockstep-api)\/([\w.-]+\.ts)$/.exec(file)?.[1];
      if (contract !== undefined && route.startsWith('#/lab/'))
        return `<button type="button" class="link" data-contract="${contract}">${label}</button>`;
      const [, name = ''] = /([\w-]+)(?:\/README[\w.-]*\.md|\.md|\/)?$/.exec(file) ?? [];
      const target = file === '' ? route : file.includes('libs/') ? undefined : routes.get(name);
      return target === undefined
        ? label
        : `<a href="${markup(anchor === undefined ? target : `${target}/${anchor}`)}">${label}</a>`;
    },
  };
  return { html: new Marked({ renderer }).parse(withLimits(path), { async: false }), actions };
}
