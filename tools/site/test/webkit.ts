/* Puppeteer can't drive WebKit, so this is a small WebDriver client for WebKitGTK. */
import { spawn, type ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { createServer, type AddressInfo } from 'node:net';
import { vi } from 'vitest';
import { findBrowser } from '../../viewer/test/browser.ts';
import { PATIENCE_MS, WATCH_FOR_UPLOAD } from './tab.ts';

const POLLING = { timeout: PATIENCE_MS, interval: 200 };

/** A window of Safari's engine, with empty storage. */
export class WebKit {
  readonly #children: ChildProcess[] = [];
  #base = '';

  /** WebKitGTK has no headless mode, so this also starts a virtual display. */
  async start(): Promise<void> {
    const screen = spawn('Xvfb', ['-displayfd', '1', '-screen', '0', '1366x768x24'], {
      stdio: ['ignore', 'pipe', 'ignore'],
    });
    this.#children.push(screen);
    await once(screen, 'spawn');
    const env = {
      ...process.env,
      DISPLAY: `:${String(await once(screen.stdout, 'data')).trim()}`,
      WEBKIT_DISABLE_COMPOSITING_MODE: '1',
    };
    const port = await freePort();
    this.#children.push(spawn(findBrowser('webkit') ?? '', [`--port=${port}`], { env, stdio: 'ignore' }));
    this.#base = `http://127.0.0.1:${port}`;
    await vi.waitFor(() => fetch(`${this.#base}/status`), POLLING);
    const options = { args: ['--automation', '--geometry=1366x768'] };
    const alwaysMatch = { timeouts: { script: PATIENCE_MS }, 'webkitgtk:browserOptions': options };
    const { sessionId } = await this.send<{ sessionId: string }>('session', {
      capabilities: { alwaysMatch },
    });
    this.#base += `/session/${sessionId}`;
  }

  async close(): Promise<void> {
    await fetch(this.#base, { method: 'DELETE' }).catch(() => undefined);
    for (const child of this.#children) child.kill();
  }

  /** Sends a command of the WebDriver standard. */
  async send<T>(command: string, body: object): Promise<T> {
    const response = await fetch(`${this.#base}/${command}`, { method: 'POST', body: JSON.stringify(body) });
    const { value } = (await response.json()) as { value: T };
    if (!response.ok) throw new Error(`${command}: ${JSON.stringify(value)}`);
    return value;
  }

  evaluate(script: string): Promise<unknown> {
    return this.send('execute/sync', { script: 'return (0, eval)(arguments[0])', args: [script] });
  }

  /** Waits until the first element that matches contains `wanted`, and returns its text. */
  text(selector: string, wanted = ''): Promise<string> {
    return vi.waitFor(async () => {
      const text = String(
        await this.evaluate(`document.querySelector(${JSON.stringify(selector)}).innerText`),
      );
      if (!text.includes(wanted)) throw new Error(`${selector} doesn't say "${wanted}", but: ${text}`);
      return text;
    }, POLLING);
  }

  /** Clicks the first button whose label contains `label`. */
  async click(label: string): Promise<void> {
    await this.send(`element/${await this.#find(`//button[contains(., '${label}')]`)}/click`, {});
  }

  /** Opens files from the disk in a lab's page. */
  async upload(paths: readonly string[]): Promise<void> {
    await this.text('.cm-content');
    await this.evaluate(WATCH_FOR_UPLOAD);
    await this.send(`element/${await this.#find('//input[contains(@accept, "zip")]')}/value`, {
      text: paths.join('\n'),
    });
    await vi.waitUntil(() => this.evaluate('isOpened'), POLLING);
    await this.evaluate('lockstepWorkspaces.sync()');
  }

  async #find(value: string): Promise<string> {
    const found = await vi.waitFor(() => this.send<object>('element', { using: 'xpath', value }), POLLING);
    return String(Object.values(found)[0]);
  }
}

async function freePort(): Promise<number> {
  const server = createServer().listen(0, '127.0.0.1');
  await once(server, 'listening');
  const { port } = server.address() as AddressInfo;
  await once(server.close(), 'close');
  return port;
}
