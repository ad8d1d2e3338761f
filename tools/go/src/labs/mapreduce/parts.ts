/*
 * MIT's lab has another failure model than ours: files are shared, no message is lost, and the coordinator never fails.
 * So Go has its own tests. Part A has MIT's seven. Part B has the faults that its handout allows, but its tester lacks.
 */
import type { PartInfo } from '@lockstep/test-harness/runner';

const TESTS = {
  'A/word-count': {
    points: 10,
    title: 'Word count',
    about:
      'Three workers count the words of eight files. Together, the files mr-out-X must have the same lines ' +
      'as a sequential run, in any order.',
  },
  'A/indexer': {
    points: 10,
    title: 'Indexer',
    about:
      "Two workers list the files in which each word occurs. Map must get each file's name exactly as the " +
      'coordinator got it.',
  },
  'A/map-parallelism': {
    points: 7,
    title: 'Map tasks run in parallel',
    about: 'Each call of Map takes a second. Two workers must be inside Map at the same time.',
  },
  'A/reduce-parallelism': {
    points: 7,
    title: 'Reduce tasks run in parallel',
    about: 'Each call of Reduce takes a second. Two workers must be inside Reduce at the same time.',
  },
  'A/job-count': {
    points: 6,
    title: 'Nothing is done twice',
    about:
      'Each call of Map takes 2 to 5 s, and no worker fails. Map must run only once for each input. The ' +
      'job has one key, so nine reduce tasks are empty.',
  },
  'A/early-exit': {
    points: 8,
    title: 'No worker exits early',
    about:
      'Two calls of Reduce take 3 s. The output must be complete before any process exits, and Done() must ' +
      'then return true.',
  },
  'A/crash': {
    points: 12,
    title: 'Workers crash and restart',
    about:
      "Workers crash inside Map and Reduce, or take up to 10 s there. If a task isn't finished after 10 s, " +
      'the coordinator must give it to another worker.',
  },
  'B/hung-to-the-end': {
    points: 4,
    title: 'A worker hangs until the job is over',
    about:
      'One call of Map and one of Reduce return only after the coordinator has exited. The job must finish ' +
      'without them, and their workers must not spoil the output afterwards.',
  },
  'B/slow-only-worker': {
    points: 5,
    title: 'The only worker is late',
    about:
      'The only worker takes 16 s for a map, and again for a reduce. So it reports after the timeout, but ' +
      'before any other worker has the task. Later it crashes once.',
  },
  'B/reported-twice': {
    points: 4,
    title: 'A task is reported twice',
    about:
      'A task takes 16 s, so two workers finish it. Meanwhile, the workers of another task keep crashing. ' +
      'The second report must not count as another finished task.',
  },
  'B/late-map': {
    points: 5,
    title: 'A map finishes in the reduce phase',
    about:
      'A late worker finishes its map in the reduce phase, and then the other workers crash. Its report ' +
      'must not count for a reduce task.',
  },
  'B/late-reduce': {
    points: 3,
    title: 'A finished reduce runs again',
    about:
      'A worker gets a reduce task, but begins only after another worker has finished that task. The ' +
      'output must stay right.',
  },
  'B/file-crashes': {
    points: 4,
    title: 'Workers crash between file operations',
    about:
      'Workers crash before they create, write, rename or remove a file, and before they report. The next ' +
      'attempt must still find its input, and must not keep partial data.',
  },
  'B/late-map-crash': {
    points: 3,
    title: 'A late map worker crashes',
    about:
      'A late worker repeats a finished map in the reduce phase. If any of its file operations leaves a ' +
      'file incomplete, it crashes there. Write to a temporary file, and then rename it (paper §3.3).',
  },
  'B/late-reduce-crash': {
    points: 4,
    title: 'A late reduce worker crashes',
    about:
      'A late worker repeats a finished reduce. If any of its file operations leaves a file incomplete, it ' +
      'crashes there. Write to a temporary file, and then rename it (paper §3.3).',
  },
  'B/worlds': {
    points: 3,
    title: 'Random crashes and late workers',
    about:
      'The seed picks the workers that crash, or stop for 10 to 25 s, at a file operation, an RPC, Map or ' +
      'Reduce. The job must finish with the right output.',
  },
  'B/job-worlds': {
    points: 3,
    title: 'Jobs of other sizes',
    about:
      'In a job with one or two inputs, a worker crashes in every task. Another job has twelve inputs, one of ' +
      'them without a word, and two workers write the files of one task at the same time.',
  },
  'B/quiet-worlds': {
    points: 2,
    title: 'Jobs that must end without help',
    about:
      'Two of three workers crash, and no new worker replaces them. The last one must wait for their tasks, and ' +
      'finish the job alone.',
  },
};

/** The id of a test, without the lab's. */
export type TestName = keyof typeof TESTS;

/** The tests as data. scripts.ts has their scripts. */
export const PARTS: readonly PartInfo[] = Object.entries({ A: 'Running a job', B: 'Machine failures' }).map(
  ([id, title]) => ({
    id,
    title,
    tests: Object.entries(TESTS)
      .filter(([name]) => name.startsWith(id))
      .map(([name, test]) => ({ id: `mapreduce/${name}`, servers: 5, course: [], situations: {}, ...test })),
  }),
);
