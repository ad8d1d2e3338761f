import { createHash } from 'node:crypto';
import type { ComponentChildren, VNode } from 'preact';
import { renderToString } from 'preact-render-to-string';
import { languageTag } from './language.ts';
import { STYLE } from './style.ts';

/** What a page may contain besides text. */
interface Contents {
  /** The page embeds other pages from its folder. */
  readonly hasFrames?: boolean;
  /** Our own script, which runs after the page loads. */
  readonly script?: string;
}

/** Renders a complete, self-contained HTML page. */
export function renderDocument(
  title: string,
  body: VNode,
  { hasFrames = false, script }: Contents = {},
): string {
  // A page opened from disk has no origin, so 'self' doesn't match the files next to it.
  const frames = hasFrames ? "; frame-src 'self' file:" : '';
  const hash = createHash('sha256')
    .update(script ?? '')
    .digest('base64');
  const scripts = script === undefined ? '' : `; script-src 'sha256-${hash}'`;
  return `<!doctype html>\n${renderToString(
    <Document title={title} policy={`default-src 'none'; style-src 'unsafe-inline'${frames}${scripts}`}>
      {body}
      {script !== undefined && <script type="module" dangerouslySetInnerHTML={{ __html: script }} />}
    </Document>,
  )}\n`;
}

function Document({
  title,
  policy,
  children,
}: {
  readonly title: string;
  readonly policy: string;
  readonly children: ComponentChildren;
}): VNode {
  return (
    <html lang={languageTag()}>
      <head>
        <meta charset="utf-8" />
        <meta name="viewport" content="width=device-width, initial-scale=1" />
        {/* Blocks all other scripts and resources, whatever a submission's text contains. */}
        <meta http-equiv="Content-Security-Policy" content={policy} />
        <title>{title}</title>
        <style dangerouslySetInnerHTML={{ __html: STYLE }} />
      </head>
      <body>{children}</body>
    </html>
  );
}
