import { buildReference, discoverLabs, runJob, type Row } from '@lockstep/test-harness/runner';
import { whyPath } from '@lockstep/test-harness/explain';
import { join } from 'node:path';
import { viewOf, type RunView } from '../src/index.ts';

/** A run in which a leader commits an entry from an earlier term, and another leader then overwrites it. */
const TEST = 'raft/E/figure-8-exact';
const BUG = 'figure-8-commit';

/** The page of a real failure of Raft. */
export async function sampleView(): Promise<RunView> {
  const view = await viewOfRun(TEST, BUG);
  if (view.failure === undefined) throw new Error('the bug has not shown');
  return view;
}

/** The page of a run of our Raft, with one of the catalogue's bugs or without. */
export async function viewOfRun(test: string, bug?: string): Promise<RunView> {
  const lab = (await discoverLabs()).find(({ id }) => id === 'raft');
  if (lab === undefined) throw new Error('there is no lab raft');
  const built = await buildReference(
    lab,
    bug === undefined ? undefined : join(lab.folder, 'bugs', `${bug}.json`),
  );
  if (!built.ok) throw new Error(String(built.message));
  const runs = [{ test, seed: '1' }];
  const rows: Row[] = [];
  const job = { lab, implementation: built.bundle, layers: {}, runs, record: true, inspect: true };
  await runJob(job, (row) => rows.push(row));
  const [row] = rows;
  if (row === undefined) throw new Error('there is no run');
  const facts = {
    lab: lab.id,
    test: { id: test, title: 'Figure 8', about: 'What a leader may commit.' },
    seed: '1',
    implementation: built.bundle.name,
    commands: [{ name: 'The same run again', command: 'npx lockstep replay failure.json' }],
  };
  const why = whyPath(row.trace ?? [], row.states ?? []);
  const { verdict } = row;
  return viewOf(row, facts, verdict.status === 'pass' ? undefined : { verdict, why });
}
