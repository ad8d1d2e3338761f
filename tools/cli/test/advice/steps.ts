/* What a teacher does, in words that are short enough for a table. */
import type { Job } from '@lockstep/test-harness/runner';
import { strToU8, zipSync } from 'fflate';
import { mkdirSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { dirname } from 'node:path';
import { expect } from 'vitest';
import { Clone } from '../../../grader/test/clone.ts';
import type { Outcome } from '../../../grader/test/helpers.ts';
import { patchYaml } from '../../../grader/test/patch-yaml.ts';
import type { Teacher } from './teacher.ts';

/** Texts by their paths. */
export type Files = Readonly<Record<string, string>>;
/** Files to write, an action, or several steps. */
export type Step = Files | ((teacher: Teacher) => unknown) | Step[];
/** A part of a stop's message, the steps that lead to it, and the steps that its message asks for. */
export type Stop = readonly [says: string, mistake: Step, remedy: Step];
/** Returns the outcome of a run of a student's code, or nothing if the run passes. */
export type Script = (run: Job['runs'][number], name: string) => Exclude<Outcome, 'test-throws'> | undefined;
/** What the teacher types. A pattern stands for the text that it matches in the last message. */
type Typed = string | RegExp;

/** Grades the first assignment. */
export const GRADE = 'grade class --config grading.yaml --jobs 1 --assignment lab3a';
/** Grades the second. */
export const GRADE_B = GRADE.replace('lab3a', 'lab3b');
/** Grades without assignments. */
export const GRADE_LABS = 'grade class --config grading.yaml --jobs 1';
/** A time before the first deadline. */
export const PUNCTUAL = '2020-10-01 11:00';
/** The first deadline, as settings. */
export const DUE = 'due: 2020-10-01 12:00, zone: UTC';

/** The files that each test starts with. They meet no doubt. */
export const CLASS: Files = {
  'grading.yaml': `version: lockstep-grading/1
seeds: 1
roster: { file: roster.csv }
late: { zone: UTC, deductedBy: lockstep }
assignments:
  lab3a: { lab: raft, parts: [A], points: 10, due: 2020-10-01 12:00, roster: { file: a.csv }, overrides: appeals.csv }
  lab3b: { lab: raft, parts: [B], points: 10, due: 2020-10-08 12:00, roster: { file: b.csv } }
`,
  'roster.csv': 'id,name\nann,Ann Ames\nbob,Bo Berg\n',
  'a.csv': `id,handed in,extra days\nann,${PUNCTUAL},\nbob,${PUNCTUAL},\n`,
  'b.csv': 'id,handed in\nann,2020-10-08 11:00\nbob,2020-10-08 11:00\n',
  'appeals.csv': 'student,test,points,reason\n',
  'class/ann/raft.ts': codeOf('ann'),
  'class/bob/raft.ts': codeOf('bob'),
};

/** A file with one hidden test. */
export const HIDDEN = {
  'hidden.ts':
    "import { test } from '@lockstep/lab-raft/test';\ntest('easy', { points: 1 }, (c) => c.sleep(1));",
};

/** Code that differs for each author. */
export function codeOf(author: string): string {
  return `export default '${author}';\n`;
}

/** Replaces the first occurrence of a text in a file. */
export function edit(path: string, from: string | RegExp, to: Typed): Step {
  return (teacher) => {
    expect(teacher.read(path)).toMatch(from);
    teacher.write({ [path]: teacher.read(path).replace(from, teacher.copy(to)) });
  };
}

/** Adds lines to a file. */
export function add(path: string, ...lines: string[]): Step {
  return edit(path, /$/, `${lines.join('\n')}\n`);
}

/** Deletes files or folders. */
export function remove(...paths: string[]): Step {
  return paths.map((path) => (teacher) => rmSync(teacher.in(path), { recursive: true }));
}

/** Renames a file or folder. */
export function move(from: string, to: string): Step {
  return (teacher) => {
    mkdirSync(dirname(teacher.in(to)), { recursive: true });
    renameSync(teacher.in(from), teacher.in(to));
  };
}

/** Writes a file that isn't UTF-8. */
export function bytes(path: string, content: Uint8Array): Step {
  return (teacher) => writeFileSync(teacher.in(path), content);
}

/** Packs files. */
export function zipOf(files: Files): Buffer {
  const entries = Object.entries(files).map(([name, text]) => [name, strToU8(text)] as const);
  return Buffer.from(zipSync(Object.fromEntries(entries), { level: 0 }));
}

/** Adds YAML to the settings, at the top or under these keys. `null` removes a setting. */
export function set(yaml: Typed, ...keys: string[]): Step {
  return (teacher) =>
    teacher.write({ 'grading.yaml': patchYaml(teacher.read('grading.yaml'), teacher.copy(yaml), keys) });
}

/** Adds YAML to the settings of lab3a. */
export function own(yaml: Typed): Step {
  return set(yaml, 'assignments', 'lab3a');
}

/** Grades part A of Raft without assignments, due dates or lists of times, and with these settings. */
export function withoutAssignments(yaml = ''): Step {
  return [
    set(
      'assignments: null, late: null, overrides: appeals.csv, labs: { raft: { tests: [raft/A/*], weight: 10 } }',
    ),
    set(yaml),
    move('a.csv', 'old/a.csv'),
    remove('b.csv'),
    wants(GRADE_LABS),
  ];
}

/** Like {@link withoutAssignments}, for a class that hands in two labs. */
export function withTwoLabs(yaml = ''): Step {
  return [
    withoutAssignments('labs: { kv: { tests: [kv/A/*], weight: 20 } }'),
    set(yaml),
    { 'class/ann/kv.ts': codeOf('ann'), 'class/bob/kv.ts': codeOf('bob') },
  ];
}

/** Chooses the command that has to get through. */
export function wants(line: string): Step {
  return (teacher) => Object.assign(teacher, { command: line, flags: '' });
}

/** Replaces the flags that follow that command. */
export function flags(...texts: Typed[]): Step {
  return (teacher) => (teacher.flags = texts.map((text) => teacher.copy(text)).join(' '));
}

/** Grades another path than `class`. */
export function from(path: Typed): Step {
  return (teacher) => (teacher.command = teacher.command.replace(/ \S+/, ` ${teacher.copy(path)}`));
}

/** Decides how runs end from now on. */
export function scripted(script: Script): Step {
  return (teacher) => (teacher.script = script);
}

/** Runs a command, which must succeed. */
export function runs(line: Typed): Step {
  return (teacher) => teacher.succeeds(teacher.copy(line));
}

/** Runs the chosen command, which must succeed. */
export const once: Step = (teacher) => teacher.succeeds();

/** The advice has led to another stop, which asks a question of its own. */
export function isAsked(says: string): Step {
  return (teacher) => teacher.isStopped(says);
}

/** A stop for a wrong value in a file, which the teacher corrects. */
export function slip(says: string, path: string, right: string, wrong: string): Stop {
  return [says, edit(path, right, wrong), edit(path, wrong, right)];
}

/** Turns the submissions into Git clones, each with one commit from before the first deadline. */
export const inGit: Step = (teacher) => {
  for (const id of ['ann', 'bob'])
    new Clone(teacher.in(`class/${id}`)).commit('2020-10-01T10:00Z', { 'raft.ts': codeOf(id) });
};

/** Two further students hand in, who have the same name. */
export const namesakes: Step = [
  add('roster.csv', 'elin,Eva Lin', 'elin2,Eva Lin'),
  add('a.csv', `elin,${PUNCTUAL},`, `elin2,${PUNCTUAL},`),
  { 'class/elin/raft.ts': codeOf('elin'), 'class/elin2/raft.ts': codeOf('elin2') },
];

/** Ann and Bo hand in together. */
export const asTeam: Step = [
  { 'roster.csv': 'id,name,group\nann,Ann Ames,red\nbob,Bo Berg,red\n' },
  move('class/ann', 'class/red'),
  remove('class/bob'),
];
