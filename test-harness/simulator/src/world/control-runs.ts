/* Tests a lab's suspicion about a failure: it repeats the run without the suspected cause. */
import type { FailedRun, Finding, Suspicion } from '../suite/explainer.ts';
import type { RunOptions, RunResult } from '../suite/run.ts';
import type { Lab } from '../suite/types.ts';

type Simulate = (options: RunOptions) => Promise<RunResult>;

/** Returns the lab that explains this failure. Its findings include the suspected cause if the failure needs that. */
export async function withConfirmedCause(
  options: RunOptions,
  run: FailedRun,
  simulate: Simulate,
): Promise<Lab> {
  const { lab } = options;
  const asked = ask(lab, run as FailedRun<never>);
  if (asked === undefined) return lab;
  const { findings, suspicion } = asked;
  const isConfirmed = suspicion !== undefined && (await passesWithout(suspicion, options, simulate));
  // A report has room for only the first findings.
  return { ...lab, explainers: [() => (isConfirmed ? [...suspicion.findings, ...findings] : findings)] };
}

/** The explainers must run first, because a lab may keep the state of only its latest run. */
function ask(
  { explainers = [], suspect }: Lab,
  run: FailedRun<never>,
): { readonly findings: readonly Finding[]; readonly suspicion: Suspicion | undefined } | undefined {
  if (suspect === undefined) return undefined;
  try {
    const findings = explainers.flatMap((explainer) => [...explainer(run)]);
    return { findings, suspicion: suspect(run, findings) };
  } catch {
    // A bug in an explainer must not cost the user the report, which asks it again and shows the error.
    return undefined;
  }
}

async function passesWithout(
  { controls }: Suspicion,
  options: RunOptions,
  simulate: Simulate,
): Promise<boolean> {
  const { lab, test, seed, implementation, layers = {}, overrides = {}, plan, guard, afterEvent } = options;
  const same = { lab, test, seed, implementation, layers, overrides, plan };
  const watched = { ...(guard && { guard }), ...(afterEvent && { afterEvent }) };
  for (const settings of controls) {
    const { verdict } = await simulate({ ...same, ...watched, settings });
    if (verdict.status !== 'pass') return false;
  }
  return true;
}
