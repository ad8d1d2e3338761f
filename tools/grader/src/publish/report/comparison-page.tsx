import type { VNode } from 'preact';
import { renderDocument } from './document.tsx';

/** The contents of a comparison's page. */
export interface Comparison {
  /** Each figure has one value per entry of `runs`, in the same order. */
  readonly figures: readonly { readonly name: string; readonly values: readonly (number | undefined)[] }[];
  /** One run per algorithm, all with the same test and seed. */
  readonly runs: readonly { readonly title: string; readonly page: string }[];
  /** Describes what happens in these runs. */
  readonly about: string;
}

/** Renders a page that compares algorithms. It shows their costs on the same tasks, and a sample run of each. */
export function renderComparisonPage(comparison: Comparison): string {
  const title = `${comparison.runs.map((run) => run.title).join(', ')} compared`;
  return renderDocument(title, <Page title={title} {...comparison} />, { hasFrames: true });
}

function Page({ title, figures, runs, about }: Comparison & { readonly title: string }): VNode {
  return (
    <main>
      <h1>{title}</h1>
      <p>
        Every algorithm runs the same test with the same seeds, network and faults. The figures are medians. A
        call is a request and its reply. Times are in simulated milliseconds.
      </p>
      <table class="figures">
        <thead>
          <tr>
            <th />
            {runs.map((run) => (
              <th key={run.page}>{run.title}</th>
            ))}
          </tr>
        </thead>
        <tbody>
          {figures.map(({ name, values }) => (
            <tr key={name}>
              <th>{name}</th>
              {values.map((value, i) => (
                <td key={runs[i]?.page}>{value ?? '–'}</td>
              ))}
            </tr>
          ))}
        </tbody>
      </table>
      <h2>The same partition</h2>
      <p>{about}</p>
      {runs.map((run) => (
        <section key={run.page}>
          <h3>
            <a href={run.page}>What {run.title} does</a>
          </h3>
          <iframe src={run.page} title={`A run of ${run.title}`} sandbox="allow-scripts" />
        </section>
      ))}
    </main>
  );
}
