/* What a teacher runs. The classes take one short test, so their rows show the work around the runs. */
import { writeWhole } from '@lockstep/files';
import { REPO_ROOT } from '@lockstep/test-harness/runner';
import { zipSync } from 'fflate';
import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { startRedis } from '../../cluster/redis.ts';
import { copyFolder } from '../../copy-folder.ts';
import { quoted } from '../../measure.ts';
import type { Scenario, Trial } from '../trial.ts';

/** The first design fails the test, and the others pass it. */
const DESIGNS = ['any-answer', 'async-loops', 'figure-8', 'event-driven', 'ticks-and-messages'];

const SETTINGS = `version: lockstep-grading/1
seeds: 1
secret: none
roster: { file: roster.csv }
labs:
  raft:
    tests: [raft/A/initial-election]
`;

/** The same test, as an assignment that grades the tag `lab`. It isn't due yet, so no new commit is late. */
function settingsForTag(): string {
  const due = `${Temporal.Now.plainDateISO().add({ days: 2 }).toString()}T12:00Z`;
  const assignment = `{ lab: raft, tests: [raft/A/initial-election], due: ${due}, commit: { tag: lab } }`;
  return SETTINGS.replace(/^labs:[^]*/m, `assignments:\n  lab: ${assignment}\n`);
}

/** Writes the trial's students into `class`, with their roster and the settings. No two have the same code. */
function writeClass(trial: Trial, designs = DESIGNS): void {
  const roster = ['Student,ID,SIS User ID,SIS Login ID,Section,Lab (1)', '    Points Possible,,,,,100'];
  for (let n = 0; n < trial.size; n++) {
    const design = designs[n === 0 ? 0 : trial.random.integer(0, designs.length - 1)];
    const folder = `class/student${n}`;
    copyFolder(join(REPO_ROOT, `examples/submissions/raft/${design}`), join(trial.folder, folder));
    const code = readFileSync(join(trial.folder, folder, 'raft.ts'), 'utf8');
    trial.write(`${folder}/raft.ts`, `${code}\nexport const own${n} = ${trial.random.integer(0, 1e9)};\n`);
    roster.push(`"Name${n}, First${n}",${1_000 + n},u${n},student${n},A,`);
  }
  trial.write('roster.csv', `${roster.join('\n')}\n`);
  trial.write('grading.yaml', SETTINGS);
}

function grade(trial: Trial, ...args: readonly string[]): string[] {
  return trial.lockstep('grade', 'class', '--config', 'grading.yaml', '--out', 'results', ...args);
}

/** The scenarios of a teacher's commands. */
export const TEACHING: readonly Scenario[] = [
  {
    name: 'publish',
    async run(trial) {
      trial.write('grading.yaml', SETTINGS.replace(/^(roster|secret).*\n/gm, ''));
      const config = ['--config', 'grading.yaml'];
      await trial.time('`course`', trial.lockstep('course', 'course', ...config));
      await trial.time('`course --update`', trial.lockstep('course', 'course', ...config, '--update'));
      await trial.time('`autograder`', trial.lockstep('autograder', ...config));
    },
  },
  {
    name: 'grade',
    size: [10, 'students'],
    async run(trial) {
      const results = (...args: readonly string[]): string[] =>
        trial.lockstep('results', ...args, '--from', 'results');
      writeClass(trial);
      await trial.time('`--dry-run`', grade(trial, '--dry-run'));
      await trial.time('one test', grade(trial));
      await trial.time('again', grade(trial));
      await trial.time('one student again', grade(trial, '--student', 'student0'));
      await trial.time(
        '`export canvas`',
        results('export', 'canvas', '--roster', 'roster.csv', '--column', 'Lab (1)'),
      );
      await trial.time('`export pages`', results('export', 'pages', '--to', 'pages.zip'));
      await trial.time('`answer`', results('answer', '--student', 'student0'));
    },
  },
  {
    name: 'grade/git',
    size: [10, 'students'],
    needs: ['git'],
    async run(trial) {
      writeClass(trial);
      const git = 'git -C "$clone" -c user.name=student -c user.email=student@example.edu';
      await trial.prepare(
        `for clone in class/*; do ${git} init && ${git} add . && ${git} commit -m lab && ${git} tag lab; done`,
      );
      trial.write('grading.yaml', settingsForTag());
      await trial.time('a tag, `--dry-run`', grade(trial, '--assignment', 'lab', '--dry-run'));
      await trial.time('a tag, one test', grade(trial, '--assignment', 'lab'));
    },
  },
  {
    name: 'grade/archive',
    size: [10, 'students'],
    async run(trial) {
      writeClass(trial);
      const folder = join(trial.folder, 'class');
      const paths = globSync('*/*.ts', { cwd: folder });
      const files = Object.fromEntries(paths.map((path) => [path, readFileSync(join(folder, path))]));
      writeWhole(join(trial.folder, 'class.zip'), zipSync(files), { isScratch: true });
      await trial.time(
        '`--dry-run`',
        trial.lockstep('grade', 'class.zip', '--config', 'grading.yaml', '--dry-run'),
      );
    },
  },
  {
    name: 'queue',
    size: [2, 'students'],
    needs: ['redis-server'],
    async run(trial) {
      writeClass(trial);
      const redis = await startRedis(join(trial.folder, 'redis'));
      const queue = ['--queue', `redis://127.0.0.1:${redis.port}`];
      const worker = `${quoted(...trial.lockstep('worker', ...queue))} & worker=$!`;
      const line = `${worker}; ${quoted(...grade(trial, ...queue))}; status=$?; kill $worker; wait; (exit $status)`;
      await trial.time('`grade` and `worker`', line).finally(() => redis.stop());
      await trial.timePeer('`grade`', grade(trial, '--fresh'));
    },
  },
  {
    name: 'oral',
    size: [1, 'student'],
    async run(trial) {
      // Failing code gets no questions, and other designs would hide the growth.
      writeClass(trial, ['async-loops']);
      await trial.prepare(grade(trial));
      await trial.time(
        '`results oral`',
        trial.lockstep('results', 'oral', '--from', 'results', '--runs', 10),
      );
    },
  },
  {
    name: 'bugs',
    async run(trial) {
      const bug = ['--bug', 'any-log-wins', '--seeds', 1, '--general'];
      await trial.time('one bug', trial.lockstep('bugs', 'raft', ...bug));
    },
  },
  {
    name: 'mutants',
    size: [2, 'mutants'],
    async run(trial) {
      const command = trial.lockstep('mutants', 'raft', '--sample', trial.size, '--part', 'A', '--seeds', 1);
      // Part A may miss a mutant, and the command then exits with 1.
      await trial.time('part A', `${quoted(...command)}; [ $? -le 1 ]`);
    },
  },
];
