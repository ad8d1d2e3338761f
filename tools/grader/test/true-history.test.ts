/*
 * Draws what really happened in a class, and derives a platform's files from it, with the faults of real downloads.
 * A grade may be held, but a settled one must be the truth. `LOCKSTEP_SEEDS` sets the number of classes.
 */
import * as fc from 'fast-check';
import { rmSync } from 'node:fs';
import { expect, onTestFinished, test, vi } from 'vitest';
import type { GradingConfig, SubmissionResult } from '../src/index.ts';
import { ScriptedEngine, TOY, ToyClass } from './helpers.ts';

const [MINUTE, HOUR, DAY] = [60, 3600, 86_400];
/** All times are in seconds after the platform's deadline, which is 23:59 in New York. */
const msOf = (time: number): number => Date.parse('2026-12-10T23:59:00-05:00') + time * 1000;
const NOW = 9 * DAY;

/** Most faults show only near the end of a late day. */
const time = fc
  .tuple(
    fc.constantFrom(0, 0, DAY, 2 * DAY),
    fc.constantFrom(-5 * HOUR, -2 * HOUR, -MINUTE, 0, MINUTE, 2 * HOUR, 5 * HOUR),
    fc.nat(MINUTE - 1),
  )
  .map(([days, hours, seconds]) => days + hours + seconds);

const student = fc.record({
  first: fc.option(time, { nil: undefined, freq: 4 }),
  extraDays: fc.constantFrom(0, 0, 1),
  /** What happens between the two gradings. */
  later: fc.constantFrom(
    'nothing',
    'nothing',
    'joins',
    'uploads',
    'breaks it',
    'is left out of the download',
  ),
});

const history = fc.record({
  students: fc.array(student, { minLength: 6, maxLength: 6 }),
  /** The seconds that `due` has in the settings. The platform's due date has none. */
  dueSeconds: fc.constantFrom(0, 59),
  isHourly: fc.boolean(),
  /** How many hours the zone of the person who downloads the list is ahead of the course's. */
  ahead: fc.constantFrom(0, 0, 6, -3, 14),
});

type History = typeof history extends fc.Arbitrary<infer T> ? T : never;

/** A student, as the platform has them at one grading. */
interface State {
  readonly id: string;
  readonly extraDays: number;
  readonly upload?: { readonly time: number; readonly number: number; readonly builds: boolean };
  readonly isDownloaded: boolean;
}

function statesOf({ students }: History, isSecond: boolean): State[] {
  const all = students.flatMap(({ first, extraDays, later }, i): State[] => {
    if (later === 'joins' && !isSecond) return [];
    const isNew = isSecond && (later === 'uploads' || (later === 'breaks it' && first !== undefined));
    const at = isNew ? 4 * DAY + HOUR : first;
    const upload = { time: at ?? 0, number: 10 * i + Number(isNew), builds: !isNew || later === 'uploads' };
    const isDownloaded = !isSecond || later !== 'is left out of the download';
    return [{ id: `10${i}`, extraDays, isDownloaded, ...(at !== undefined && { upload }) }];
  });
  // A download is never empty.
  return [
    ...all,
    { id: '199', extraDays: 0, isDownloaded: true, upload: { time: -DAY, number: 99, builds: true } },
  ];
}

/** The seconds by which the platform counts the work as late. */
const lateBy = ({ upload, extraDays }: State): number => Math.max(0, (upload?.time ?? 0) - extraDays * DAY);

const clock = (at: number, ahead = 0): string =>
  new Date(msOf(at + (ahead - 5) * HOUR)).toISOString().slice(0, 19).replace('T', ' ');

/** Moodle writes the largest unit, and the next one. */
function inWords(seconds: number): string {
  const amounts = [seconds / DAY, (seconds / HOUR) % 24, (seconds / MINUTE) % 60, seconds % 60].map(
    Math.floor,
  );
  const largest = amounts.findIndex((amount) => amount > 0);
  const words = ['days', 'hours', 'mins', 'secs'].map((unit, i) =>
    amounts[i] ? `${amounts[i]} ${unit}` : '',
  );
  return words
    .slice(largest, largest + 2)
    .join(' ')
    .trim();
}

interface Platform {
  readonly pathOf: (state: State) => string;
  readonly header: string;
  readonly lineOf: (state: State, ahead: number) => string;
  readonly metadata?: (state: State) => string;
  /** The teacher's own line in the list of times, after the first download. */
  readonly typed: (state: State) => string;
  /** True if an extension is the platform's date, and not days after the date in the settings. */
  readonly listsExtensions?: true;
}

const PLATFORMS: Record<string, Platform> = {
  Moodle: {
    pathOf: ({ id }) => `N${id}_${id}_assignsubmission_file/toy.ts`,
    header: 'id,Identifier,Full name,Status,Last modified (submission)',
    lineOf(state, ahead) {
      const { id, upload, extraDays } = state;
      const inMinutes = (at: number): string => clock(at, ahead).slice(0, -3);
      const status = [
        upload === undefined ? 'No submission' : 'Submitted for grading',
        ...(lateBy(state) > 0 ? [`${inWords(lateBy(state))} late`] : []),
        ...(extraDays > 0 ? [`Extension granted until: ${inMinutes(extraDays * DAY)}`] : []),
      ];
      return `${id},Participant ${id},N${id},${status.join(' - ')},${upload ? inMinutes(upload.time) : '-'}`;
    },
    typed: () => ',',
    listsExtensions: true,
  },
  Canvas: {
    pathOf: (state) => `n${lateBy(state) > 0 ? '_LATE' : ''}_${state.id}_${state.upload?.number}_toy.ts`,
    header: 'id,Status',
    lineOf: ({ id }) => `${id},Enrolled`,
    typed: (state) => `${lateBy(state) > 0 ? clock(state.upload?.time ?? 0) : ''},${state.extraDays || ''}`,
  },
  Gradescope: {
    pathOf: ({ upload }) => `submission_${upload?.number}/toy.ts`,
    metadata: ({ id, upload }) =>
      `submission_${upload?.number}:\n  :submitters:\n  - :sid: '${id}'\n` +
      `  :created_at: ${clock(upload?.time ?? 0, 5)}.000000000 Z\n`,
    header: 'SID,Status,Lateness (H:M:S)',
    lineOf(state) {
      const late = lateBy(state);
      const rest = new Date(late * 1000).toISOString().slice(14, 19);
      return state.upload
        ? `${state.id},Ungraded,${Math.floor(late / HOUR)}:${rest}`
        : `${state.id},Missing,`;
    },
    // The teacher doesn't know which extensions were granted there.
    typed: () => ',',
  },
};

/** The points of work that builds. This shares no code with the grader. */
function truthOf(state: State, { dueSeconds, isHourly }: History, { listsExtensions }: Platform): number {
  const late = Math.max(0, lateBy(state) - (listsExtensions && state.extraDays > 0 ? 0 : dueSeconds));
  const penalty = isHourly ? Math.ceil(late / HOUR) / 2 : 10 * Math.ceil(late / DAY);
  return (15 * (100 - penalty)) / 100;
}

function download(toy: ToyClass, platform: Platform, states: readonly State[], ahead: number): void {
  rmSync(toy.in('class'), { recursive: true });
  const present = states.filter(({ upload, isDownloaded }) => upload !== undefined && isDownloaded);
  for (const one of present)
    toy.write(`class/${platform.pathOf(one)}`, one.upload?.builds ? `// ${one.upload.number}` : 'broken');
  if (platform.metadata) toy.write('class/submission_metadata.yml', present.map(platform.metadata).join(''));
  toy.write('list.csv', [platform.header, ...states.map((one) => platform.lineOf(one, ahead))].join('\n'));
}

function makeEngine(): ScriptedEngine {
  const engine = new ScriptedEngine([TOY], () => 'pass');
  engine.buildSources = ({ name, files }) => {
    const hash = [...files.values()].join();
    return Promise.resolve(
      hash === 'broken'
        ? { ok: false, code: 'syntax', message: 'toy.ts:1:1: Expected ";".' }
        : { ok: true, bundle: { name, hash, js: '', map: '' } },
    );
  };
  return engine;
}

test.for(Object.entries(PLATFORMS))(
  'on %s, no settled grade differs from the truth',
  async ([, platform]) => {
    vi.useFakeTimers({ toFake: ['Date'], now: msOf(NOW) });
    onTestFinished(() => void vi.useRealTimers());
    const seen = new Set<string>();
    const property = fc.property(history, async (drawn) => {
      const toy = new ToyClass();
      const [before, after] = [statesOf(drawn, false), statesOf(drawn, true)];
      const typed = after.map(
        (one) => `${one.id},${platform.typed(before.find(({ id }) => id === one.id) ?? one)}`,
      );
      const missing: string[] = [];
      const settled = new Set<string>();
      for (const states of [before, after]) {
        download(toy, platform, states, drawn.ahead);
        const lines = typed.filter((line) => states.some(({ id }) => line.startsWith(id)));
        toy.write('times.csv', ['id,handed in,extra days', ...lines].join('\n'));
        const config: Partial<GradingConfig> = {
          seeds: 1,
          roster: { file: ['list.csv', 'times.csv'] },
          late: {
            due: clock(drawn.dueSeconds),
            zone: 'America/New_York',
            ...(drawn.isHourly && { penaltyPerHour: 0.5 }),
          },
          accept: { missing: [...missing] },
        };
        const { submissions } = (await toy.grade({ config, engine: makeEngine() })).results;
        for (const state of states) {
          const { id, upload } = state;
          const row = submissions.find(({ students }) => students?.[0]?.id === id) as SubmissionResult;
          seen.add(row.holds?.[0]?.reason ?? (row.late ? 'late' : `${row.points} points`));
          if (row.status !== 'graded') continue;
          const isDecided = upload === undefined ? missing.includes(id) : upload.builds || !settled.has(id);
          const truth = upload?.builds === true ? truthOf(state, drawn, platform) : 0;
          expect([id, isDecided, row.points]).toEqual([id, true, Math.round(truth * 100 + 1e-6) / 100]);
          if (row.points > 0) settled.add(id);
        }
        // The teacher confirms those who really have no work.
        missing.push(...states.filter(({ upload }) => upload === undefined).map(({ id }) => id));
      }
    });
    await fc.assert(property, {
      seed: 1,
      endOnFailure: true,
      numRuns: Number(process.env['LOCKSTEP_SEEDS'] ?? 10),
    });
    expect([...seen]).toEqual(
      expect.arrayContaining(['15 points', '0 points', 'late', 'missing', 'broken-upload']),
    );
  },
);
