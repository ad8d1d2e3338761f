import { sentences } from '@lockstep/test-harness/explain';

/** The texts of this lab's picture. */
export const MAPREDUCE_PICTURE = sentences('mapreduce-picture', {
  maps: 'map {done}/{total}',
  reduces: 'reduce {done}/{total}',
  coordinator: 'coordinator',
  running: 'running',
  succeeded: 'succeeded',
  failed: 'failed',
  'no job': 'no job',
  shared: 'shared file system',
  idle: 'idle',
  fetching: 'fetching',
  finished: 'finished',
  'map task': '{task}: {path}, from byte {offset}. Attempts: {attempts}.',
  'reduce task': '{task}: {path}. Attempts: {attempts}.',
  'is running': '{task}: running',
  'has ended': '{task}: ran to its end',
  'was cut short': "{task}: didn't run to its end",
  'mapped here': '{node} has mapped all of {task}',
  writes: 'last write: {path}',
  'new job': 'New job',
  'starts a job': 'All machines start again, with a new job.',
  slow: 'Slow down',
  slows: '{node} becomes ten times slower.',
  starts: '{node} starts {task}.',
  'starts again': '{node} starts {task} again. This is attempt {count}.',
  ends: '{node} finishes {task}.',
  'ends again': '{node} finishes {task}, which {first} has already finished.',
  fetches: '{node} fetches from {from}.',
  commits: '{node} commits {path}.',
  'job has succeeded': 'The job has succeeded. Press "New job" to run another.',
  'job has failed': 'The job has failed.',
});

/** Creates one of these texts. */
export const { say } = MAPREDUCE_PICTURE;
