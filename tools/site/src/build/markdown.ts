import { readLimited } from '@lockstep/files';
import { tokensOf } from '@lockstep/handouts/markdown';
import { HANDOUT_LIMIT } from '@lockstep/handouts/steps';
import { REPO_ROOT } from '@lockstep/runner';
import { markup } from '@lockstep/simulator/text';
import { Marked, Renderer, type RendererObject } from 'marked';
import { existsSync, readFileSync } from 'node:fs';
import { basename, dirname, join, relative } from 'node:path';
import { API_FOLDER, type Files } from '@lockstep/handouts/files';
import { ARGUMENT_ANCHOR } from '@lockstep/handouts/course';
import { helpAsset, LIMITS_ANCHOR, type Action, type Document } from '../formats.ts';
import { withoutLibraryLinks } from '@lockstep/handouts/design';
import { limitsPages, siteText, withRunnableCommands } from '@lockstep/handouts/site-text';
import { pasteAfter } from './pastes.ts';

/** The context that is needed to render a document for the site. */
export interface Setting {
  /** The document's own route, such as `#/lab/raft`. */
  readonly route: string;
  /** The routes of other documents, keyed by the folder or file name that links use. */
  readonly routes: ReadonlyMap<string, string>;
  /** Returns the action for a command's button, if the site can run the command. */
  actionOf(command: string): Action | undefined;
  translate(text: string): string;
  /** Reports whether the site has a lab's mistakes or its solution. */
  hasAsset?(name: string): boolean;
}

/** Where a link leads: to an address of the site, or to a file in the editor. */
export type Target =
  | { readonly route: string }
  | { readonly file: string; readonly line?: number | undefined };

/** The context of a text within a lab's page. */
export interface LabSetting extends Setting {
  readonly starter?: Files;
  /** Adds the file at this path to the lab's page. A source file opens where it declares `name`. */
  include?(path: string, name?: string): Target | undefined;
}

/** A link to the manual's section on lessons, in each language. On the site, it opens a lesson. */
const LESSONS_LINK = /(?:^|\/)site\.md#(?:lessons|导览)$/;

/** Matches the page with a lab's limits in a link. Without the page's name, the link leads to that lab's handout. */
const LIMITS_PAGE = /\blimits(\.[\w-]+)?\.md/;

function textOf(document: string): string {
  return readLimited(document, HANDOUT_LIMIT).toString();
}

/** Returns the path of a handout's page of limits, relative to the handout. */
export function findLimits(path: string): string | undefined {
  return limitsPages(basename(path), textOf(path)).find((page) => existsSync(join(dirname(path), page)));
}

/** Reads a document as the site shows it. A handout's page of limits becomes its last section. */
export function readDocument(path: string, setting: Setting): string {
  let text = withoutLibraryLinks(textOf(path), (file) => existsSync(join(dirname(path), file)));
  const page = findLimits(path);
  if (page !== undefined) {
    const limits = textOf(join(dirname(path), page))
      .replace(/^\uFEFF?#/gm, '##')
      .replaceAll('](README', `](${dirname(page)}/README`);
    text = `${text.replaceAll(`](${page}`, '](limits.md')}\n${limits}`;
  }
  return withRunnableCommands(siteText(text), (command) => setting.actionOf(command) !== undefined);
}

/** Renders a whole document, such as the course page. */
export function renderDocument(path: string, setting: Setting): Document {
  return renderText(readDocument(path, setting), path, setting);
}

/** Returns the anchor that GitHub gives a heading. */
export function anchorOf(heading: string): string {
  return heading
    .toLowerCase()
    .replace(/[^\p{L}\p{M}\p{N}\p{Pc} -]/gu, '')
    .trim()
    .replaceAll(' ', '-');
}

/** Renders some of the document at `path`. Links to pages that aren't on the site become plain text. */
export function renderText(
  text: string,
  path: string,
  setting: LabSetting,
  actions: Action[] = [],
): Document {
  let lastParagraph = '';
  const renderer: RendererObject = {
    heading({ tokens, depth, text: title }) {
      return `<h${depth} id="h-${anchorOf(title)}">${this.parser.parseInline(tokens)}</h${depth}>`;
    },
    paragraph(token) {
      lastParagraph = token.raw;
      return false;
    },
    codespan: ({ text: code }) => codeSpan(code, setting, actions),
    code({ text: code, lang }) {
      if (lang !== 'ts') return `<pre tabindex="0"><code>${markup(code)}</code></pre>`;
      const paste = pasteAfter(lastParagraph, `${code}\n`, setting.starter ?? {});
      lastParagraph = '';
      return sample(code, setting, paste && [actions.push({ paste }) - 1, paste.path]);
    },
    html: ({ text: html }) => html.replace(/<!--[^]*?-->/g, ''),
    table(token) {
      return `<div class="table" tabindex="0">${Renderer.prototype.table.call(this, token)}</div>`;
    },
    image({ href, text: alt }) {
      if (!/^[\w./-]+\.svg$/.test(href)) return markup(alt);
      const data = readFileSync(join(dirname(path), href)).toString('base64');
      return `<img src="data:image/svg+xml;base64,${data}" alt="${markup(alt)}">`;
    },
    link({ href, title, tokens, text: name }) {
      // A button can't hold another button.
      const label = this.parser.parseInline(tokens).replace(/<\/?button[^>]*>/g, '');
      if (/^https?:/.test(href))
        return `<a href="${markup(href)}" target="_blank" rel="noreferrer">${label}</a>`;
      if (LESSONS_LINK.test(href)) return linked(label, lessonOf(title, setting));
      return linked(label, targetOf(href, name.replaceAll('`', ''), path, setting));
    },
  };
  const marked = new Marked({ renderer });
  return { html: marked.parser(tokensOf(text, marked)), actions };
}

/** A link's title may name a scene, such as `course/7`. Otherwise the link opens the document's own lesson. */
function lessonOf(scene: string | null | undefined, { route }: Setting): Target {
  return { route: scene ? `#/lesson/${scene}` : route.replace(/^#\/(lab\/)?/, '#/lesson/') };
}

function linked(label: string, target: Target | undefined): string {
  if (target === undefined) return label;
  if ('route' in target) return `<a href="${markup(target.route)}">${label}</a>`;
  const line = target.line === undefined ? '' : ` data-line="${target.line}"`;
  return `<button type="button" class="link" data-file="${markup(target.file)}"${line}>${label}</button>`;
}

/** A command becomes a button, and the name of a starter's file opens that file. */
function codeSpan(code: string, setting: LabSetting, actions: Action[]): string {
  const { translate, starter = {} } = setting;
  const [, command] = /^(?:npx lockstep |(?=demo ))(.*)/.exec(code) ?? [];
  const action = command === undefined ? undefined : setting.actionOf(command);
  if (action !== undefined) {
    const [, demo] = /^demo (\S+)/.exec(command ?? '') ?? [];
    const plain = 'show' in action ? translate('Show it here') : translate('Run it here');
    const label = demo === undefined ? plain : translate('demo {1}').replace('{1}', demo);
    return `<button type="button" class="play" data-action="${actions.push(action) - 1}">${markup(label)}</button>`;
  }
  const name = code.replace(/^work\/[\w-]+\//, '');
  if (Object.hasOwn(starter, name)) return linked(`<code>${markup(name)}</code>`, { file: name });
  return `<code>${markup(code)}</code>`;
}

/** A sample of TypeScript, with its buttons. */
function sample(
  code: string,
  { translate }: Setting,
  paste?: readonly [action: number, path: string],
): string {
  const action = paste === undefined ? '' : ` data-action="${paste[0]}"`;
  const button = (job: string, label: string): string =>
    `<button type="button" data-do="${job}"${action}>${markup(label)}</button>`;
  const buttons =
    paste === undefined
      ? [button('copy', translate('Copy'))]
      : [
          button('find', translate('Show where')),
          button('copy', translate('Copy')),
          button('paste', translate('Paste it for me')),
        ];
  const indent = /^ */.exec(code)?.[0] ?? '';
  const shown = code.replace(new RegExp(`^${indent}`, 'gm'), '');
  return (
    `<figure class="sample"><figcaption><span>${markup(paste?.[1] ?? '')}</span>${buttons.join('')}</figcaption>` +
    `<pre tabindex="0"><code data-indent="${indent.length}">${markup(shown)}</code></pre></figure>`
  );
}

function targetOf(href: string, label: string, path: string, setting: LabSetting): Target | undefined {
  const { route, routes } = setting;
  const [file = '', anchor = LIMITS_PAGE.test(href) ? LIMITS_ANCHOR : undefined] = href
    .replace(LIMITS_PAGE, '')
    .split('#');
  const contract = /(?:libs\/api\/src|\.lockstep-api)\/([\w.-]+\.ts)$/.exec(file)?.[1];
  if (contract !== undefined && route.startsWith('#/lab/')) return { file: `${API_FOLDER}/${contract}` };
  const whole = join(dirname(path), file).replaceAll('\\', '/');
  const inProject = projectPath(whole);
  const [, buggy, solved] =
    /\/(?:labs\/([\w-]+)\/bugs|libs\/([\w-]+))\/README[\w.-]*\.md$/.exec(inProject) ?? [];
  const [kind, lab = ''] =
    buggy === undefined ? (['solution', solved] as const) : (['mistakes', buggy] as const);
  const argument = anchor === ARGUMENT_ANCHOR ? setting.include?.(whole) : undefined;
  if (argument !== undefined) return { route: `${route}/${ARGUMENT_ANCHOR}` };
  if (routes.has(lab))
    return setting.hasAsset?.(helpAsset(kind, lab)) === true ? { route: `#/lab/${lab}/${kind}` } : undefined;
  const [, name = ''] = /(?:^|\/)([\w-]+)(?:\/README[\w.-]*\.md|\.md|\/)?$/.exec(file) ?? [];
  const page = file === '' || file.startsWith('./README') ? route : routes.get(name);
  if (page !== undefined) return { route: anchor === undefined ? page : `${page}/${anchor}` };
  // Another lab's handout has a page of its own, or none.
  return /\/labs\/[\w-]+\/(README[\w.-]*\.md)?$/.test(inProject)
    ? undefined
    : setting.include?.(whole, label);
}

/** Returns a path such as `/libs/raft/README.md`. The folders above Lockstep may have the same names as its own. */
export function projectPath(path: string): string {
  return `/${relative(REPO_ROOT, path).replaceAll('\\', '/')}`;
}
