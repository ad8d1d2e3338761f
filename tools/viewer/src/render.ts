import { hasMark } from '@lockstep/files';
import { bundleOf, type Program } from '@lockstep/test-harness/runner';
import { markup } from '@lockstep/test-harness/text';
import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { deflateRawSync } from 'node:zlib';
import { pack } from './columns.ts';
import type { RunView } from './run-view.ts';
import { STYLE } from './style.ts';

/** The script that runs in the page. */
export const PAGE_PROGRAM: Program = {
  name: 'viewer-page',
  source: `import './tools/viewer/src/page/main.tsx';`,
  isForBrowsers: true,
};

/** The token that lets a served page request reruns. */
export interface ServedPage {
  /** The page sends it with each request, so other pages can't forge one. */
  readonly token: string;
}

let script: Promise<string> | undefined;

/** The script is loaded only once, because grading a class writes hundreds of pages. */
function pageScript(): Promise<string> {
  return (script ??= bundleOf(PAGE_PROGRAM).then((path) =>
    readFileSync(path, 'utf8')
      .replaceAll('</script', String.raw`<\/script`)
      .replaceAll('<!--', String.raw`<\!--`),
  ));
}

/** True for a file that {@link renderRunPage} has made. */
export function isRunPage(path: string): boolean {
  return hasMark(path, /^<!doctype html>[^]*<div id="page">.*\n<script type="text\/plain" id="data">/);
}

/** Renders a run as a single, self-contained HTML file. */
export async function renderRunPage(view: RunView, served?: ServedPage): Promise<string> {
  const program = await pageScript();
  const data = deflateRawSync(JSON.stringify({ run: pack(view), served })).toString('base64');
  const hash = createHash('sha256').update(program).digest('base64');
  // The policy allows only our own script and no external resources, whatever text the run contains.
  const connect = served === undefined ? '' : `; connect-src 'self'`;
  const policy = `default-src 'none'; script-src 'sha256-${hash}'; style-src 'unsafe-inline'${connect}`;
  const seed = (view.language?.words['seed {1}'] ?? 'seed {1}').replace('{1}', () => view.seed);
  return `<!doctype html>
<html lang="${markup(view.language?.tag ?? 'en')}">
<head>
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta http-equiv="Content-Security-Policy" content="${policy}">
<title>${markup(`${view.test.id}, ${seed}`)}</title>
<style>${STYLE}</style>
</head>
<body>
<div id="page"><p class="soft">Reading the run …</p><noscript>This page needs JavaScript.</noscript></div>
<script type="text/plain" id="data">${data}</script>
<script>${program}</script>
</body>
</html>
`;
}
