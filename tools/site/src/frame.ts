/**
 * The site's only inline script. It runs in a sandboxed frame, which has no origin and therefore can't load our
 * files. The page sends it the program as text instead. The page's content security policy allows this script by its
 * hash.
 */
export const FRAME_SCRIPT = `onmessage = ({ data, ports, source }) => {
  if (source !== parent) return;
  onmessage = null;
  const url = URL.createObjectURL(new Blob([data.program], { type: 'text/javascript' }));
  if (data.inWorker) return (self.worker = new Worker(url)).postMessage(null, ports);
  const onload = () => dispatchEvent(new MessageEvent('connect', { ports: [...ports] }));
  document.head.append(Object.assign(document.createElement('script'), { src: url, onload }));
};`;

/** Blocks all requests. A worker inherits the policy of its frame. */
const POLICY = `default-src 'none'; script-src 'unsafe-inline' 'unsafe-eval' blob:; style-src 'unsafe-inline'`;

/** The document of a sandboxed frame. */
export const FRAME_HTML = `<!doctype html><meta http-equiv="Content-Security-Policy" content="${POLICY}">
<script>${FRAME_SCRIPT}</script>`;
