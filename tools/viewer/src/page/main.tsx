import './polyfills.ts';
import type { PackedRun } from '../columns.ts';
import type { Overrides, Rerunner } from '../what-if.ts';
import { mount } from './mount.tsx';
import { say } from './words.ts';

/** The data embedded in the page. */
interface PageData {
  readonly run: PackedRun;
  readonly served?: { readonly token: string };
}

async function readData(): Promise<PageData> {
  const text = document.getElementById('data')?.textContent ?? '';
  const bytes = Uint8Array.from(atob(text), (char) => char.charCodeAt(0));
  const stream = new Blob([bytes]).stream().pipeThrough(new DecompressionStream('deflate-raw'));
  return (await new Response(stream).json()) as PageData;
}

/** Sends reruns to the server that served this page. */
function serverOf(token: string): Rerunner {
  const ask = async <T,>(path: string, overrides: Overrides): Promise<T> => {
    const response = await fetch(path, {
      method: 'POST',
      headers: { 'x-token': token, 'content-type': 'application/json' },
      body: JSON.stringify({ overrides }),
    }).catch((error: unknown) => {
      const advice = say('The server has stopped. To go on, run "lockstep view" with --serve again.');
      throw new Error(advice, { cause: error });
    });
    if (!response.ok) throw new Error(await response.text());
    return (await response.json()) as T;
  };
  return {
    run: (overrides) => ask('/run', overrides),
    save: (overrides) => ask('/save', overrides),
    memory: {
      read: () => (history.state as Overrides | null) ?? undefined,
      write: (overrides) => history.replaceState(overrides, ''),
    },
  };
}

async function start(): Promise<void> {
  const root = document.getElementById('page');
  if (root === null) return;
  try {
    const { run, served } = await readData();
    mount(root, run, served === undefined ? undefined : serverOf(served.token));
  } catch (error) {
    root.textContent = `This page cannot be shown: ${error instanceof Error ? error.message : String(error)}`;
  }
}

void start();
