import type { UnstartedWorkFinder } from '@lockstep/test-harness/explain';
import type { MapReduceObservation } from '../src/seen.ts';
import { say } from './words.ts';

/** The tests that can't pass without backup tasks (§3.6). */
const NEED_BACKUPS = ['C/backup-tasks', 'C/stuck-record'];

/** Recognizes a coordinator that starts no backup tasks yet: no line and no key of the last job was begun twice. */
export const unbegun: UnstartedWorkFinder<unknown, MapReduceObservation> = () => {
  let begun: string[] = [];
  return {
    observe(observation) {
      if (observation.kind === 'job-posted') begun = [];
      if (observation.kind === 'mapping') begun.push(`${observation.path}\n${observation.line}`);
      if (observation.kind === 'reducing') begun.push(observation.key);
    },
    find({ test, violation }) {
      if (!NEED_BACKUPS.includes(test) || violation.kind === 'safety') return false;
      const hasRepeats = new Set(begun).size < begun.length;
      if (begun.length === 0 || hasRepeats) return false;
      return { sentence: say('no backups', {}), test: 'C/backup-tasks' };
    },
  };
};
