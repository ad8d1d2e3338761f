/* What MIT's handout allows in a MapReduce job. */
import type { Behaviors } from '@lockstep/test-harness/suite';
import { calls, field, type Run } from './shared.ts';

/** One worker's time on one task. */
interface Attempt {
  readonly job: number;
  readonly kind: unknown;
  readonly number: number;
  readonly maps: number;
  readonly reduces: number;
  readonly fromMs: number;
  readonly reportedMs: number;
  readonly deeds: readonly { readonly step: unknown; readonly subject: unknown; readonly atMs: number }[];
}

function attempts(run: Run): Attempt[] {
  const seen = (kind: string) => run.of('seen').filter((fact) => field(fact.seen, 'kind') === kind);
  const [jobs, deeds, asked, reports] = [
    seen('job'),
    seen('deed'),
    calls(run, /Assign/),
    calls(run, /Finish/),
  ];
  return asked.flatMap(({ node, atMs, reply }) => {
    const untilMs = asked.find((one) => one.node === node && one.atMs > atMs)?.atMs ?? Infinity;
    const isOwn = (one: { node: string; atMs: number }) =>
      one.node === node && one.atMs > atMs && one.atMs <= untilMs;
    const [kind, number, maps, reduces] = ['Kind', 'Number', 'Maps', 'Reduces'].map((name) =>
      field(reply?.value, name),
    );
    if (kind !== 'map' && kind !== 'reduce') return [];
    return {
      job: jobs.findLastIndex((job) => job.atMs <= atMs),
      kind,
      number: Number(number ?? 0),
      maps: Number(maps),
      reduces: Number(reduces),
      fromMs: atMs,
      reportedMs: reports.find(isOwn)?.atMs ?? Infinity,
      deeds: deeds.filter(isOwn).map((one) => ({
        step: field(one.seen, 'step'),
        subject: field(one.seen, 'subject'),
        atMs: one.atMs,
      })),
    };
  });
}

const crashOf = ({ deeds }: Attempt) => deeds.find(({ step }) => step === 'crash');
const timesOf = ({ deeds }: Attempt, kind: string) =>
  deeds.filter(({ step }) => step === kind).map(({ atMs }) => atMs);

function ofPhase(kind: 'map' | 'reduce'): Behaviors<unknown> {
  const count = (holds: (one: Attempt, rivals: Attempt[], job: Attempt[]) => unknown) => (run: Run) => {
    const all = attempts(run);
    return all.filter((one) => {
      const job = all.filter((other) => other.job === one.job && other !== one);
      const rivals = job.filter((other) => other.kind === kind && other.number === one.number);
      return one.kind === kind && Boolean(holds(one, rivals, job));
    });
  };
  // To open a file for reading changes nothing, so a crash there equals one at the next step.
  const steps = [kind === 'map' ? 'Map' : 'Reduce', 'create', 'write', 'rename', 'call'];
  return {
    ...Object.fromEntries(
      steps.flatMap((step) => [
        [`A ${kind} crashes at a step "${step}".`, count((one) => crashOf(one)?.subject === step)],
      ]),
    ),
    [`The first ${kind} crashes.`]: count((one) => one.number === 0 && crashOf(one)),
    [`The last ${kind} crashes.`]: count(
      (one) => one.number + 1 === (kind === 'map' ? one.maps : one.reduces) && crashOf(one),
    ),
    [`One ${kind} crashes twice.`]: count((one, rivals) => crashOf(one) && rivals.some(crashOf)),
    [`A late ${kind} is reported first.`]: count(
      (one, rivals) =>
        one.reportedMs - one.fromMs > 10_000 &&
        rivals.every((other) => other.reportedMs > one.reportedMs) &&
        one.reportedMs < Infinity,
    ),
    [`A ${kind} is reported twice.`]: count(
      (one, rivals) => one.reportedMs < Infinity && rivals.some((other) => other.reportedMs < one.reportedMs),
    ),
    [`A late ${kind} replaces finished files.`]: count((one, rivals) =>
      rivals.some((other) => timesOf(one, 'rename').some((atMs) => atMs > other.reportedMs)),
    ),
    [`A late ${kind} creates a file while the next attempt is writing.`]: count((one, rivals) =>
      rivals.some((other) => {
        const [fromMs = Infinity, toMs = 0] = [timesOf(other, 'create')[0], timesOf(other, 'rename').at(-1)];
        return (
          other.fromMs > one.fromMs && timesOf(one, 'create').some((atMs) => atMs > fromMs && atMs < toMs)
        );
      }),
    ),
  };
}

const behaviors: Behaviors<unknown> = {
  ...ofPhase('map'),
  ...ofPhase('reduce'),
  'A map is reported in the reduce phase.': (run) =>
    attempts(run).filter(
      (one, _, all) =>
        one.kind === 'map' &&
        one.reportedMs < Infinity &&
        all.some(({ job, kind, fromMs }) => job === one.job && kind === 'reduce' && fromMs < one.reportedMs),
    ),
  'A job has more inputs than reduces.': (run) => attempts(run).some(({ maps, reduces }) => maps > reduces),
  'A job has fewer inputs than reduces.': (run) => attempts(run).some(({ maps, reduces }) => maps < reduces),
  'A reduce gets no key.': (run) =>
    attempts(run).filter(
      (one) => one.kind === 'reduce' && one.reportedMs < Infinity && timesOf(one, 'Reduce').length === 0,
    ),
  'An input has no word.': ({ of }) =>
    of('seen')
      .flatMap(({ seen }) => Object.values(field(seen, 'inputs') ?? {}))
      .filter((text) => !/[a-z]/i.test(String(text))),
};

export default { behaviors };
