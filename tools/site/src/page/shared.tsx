import type { RunView } from '@lockstep/viewer/run-view';
import type { VNode } from 'preact';
import type { SharedRun } from '../shared-run.ts';
import { loadFormats } from './assets.ts';
import { useLoaded } from './context.ts';
import { RunPane, Viewer, Waiting } from './run-pane.tsx';
import { say } from '@lockstep/viewer/page/words';

/** The page for a run from a link or a file. It never touches the reader's own work. */
export function SharedPage({ source }: { readonly source: string | File }): VNode {
  const { value, error } = useLoaded(() => read(source), []);
  if (value === undefined) return <Waiting error={error} />;
  if (!('version' in value))
    return (
      <main class="shared">
        <Viewer view={value} />
      </main>
    );
  const { lab, files, bug, layers, test, seed, overrides, plan, traceHash } = value;
  const below = Object.entries(layers ?? {}).flatMap(([id, own]) =>
    Object.entries(own).map(([path, text]) => [`${id}/${path}`, text]),
  );
  const sources = [...Object.entries(files ?? {}), ...below];
  return (
    <main class="shared">
      <RunPane
        wanted={{
          subject: { lab, files, bug, layers },
          runs: [{ test, seed, overrides, plan }],
          name: say('shared code'),
          traceHash,
        }}
      />
      {sources.length > 0 && (
        <aside tabIndex={0}>
          <p class="hint">
            {say("This code came with the run. It runs in a sandbox, and can't read or change your work.")}
          </p>
          {sources.map(([path, text = ''], i) => (
            <details open={i === 0}>
              <summary>{path}</summary>
              <pre class="numbered">
                {text.split('\n', 5000).map((line) => (
                  <span>
                    {line}
                    {'\n'}
                  </span>
                ))}
              </pre>
            </details>
          ))}
        </aside>
      )}
    </main>
  );
}

/** Reads a shared run, or the recording in a failure file from the command line. */
async function read(source: string | File): Promise<SharedRun | RunView> {
  const { parseFailure, parseLink, parseSharedRun, RUN_FILE_LIMITS, viewOfFile } = await loadFormats();
  const name = typeof source === 'string' ? say('This link') : source.name;
  const { mib } = RUN_FILE_LIMITS.size;
  if (typeof source !== 'string' && source.size > mib << 20)
    throw new Error(say('{1} is larger than {2} MiB, the limit for a run.', name, mib));
  const text = typeof source === 'string' ? source : await source.text();
  const shared = typeof source === 'string' ? parseLink(text, name) : parseSharedRun(text, name);
  return shared ?? viewOfFile(parseFailure(text, name));
}
