/* The mistakes that a teacher makes with an assignment's files. Each lasts until a hold or a stop names its remedy. */
import type { PlatformName } from './platforms.ts';

interface Description {
  /** The advice that makes the teacher notice the slip. */
  readonly advice: RegExp;
  /** The slip shows only in comparison with a grading of this assignment, or of the other one. */
  readonly follows?: 'this' | 'other';
  /** Elsewhere the slip is impossible, or no file shows it. */
  readonly platforms?: readonly PlatformName[];
}

const DATE = /Correct the (date|year)|Check the time/;
const DUE_DATE = /Correct the (date|year)|Check .*`due`|correct the settings|colleague/;

const ALL = {
  "a colleague's old settings": { advice: /correct the settings|colleague/, follows: 'this' },
  "a colleague's empty list of overrides": { advice: /colleague/, follows: 'this' },
  'a new list with the old submissions': {
    advice: /Download the submissions|Put the work/,
    follows: 'this',
    platforms: ['moodle', 'gradescope', 'classroom50'],
  },
  "last week's submissions": {
    advice: /Download (the submissions|those of)|another week's/,
    follows: 'other',
  },
  "another assignment's list": {
    advice: /this assignment|today's copy/,
    follows: 'other',
    platforms: ['moodle', 'gradescope'],
  },
  'a quiz in place of the column': { advice: /--column/, platforms: ['canvas', 'blackboard', 'brightspace'] },
  'a time in the last year': { advice: DATE },
  'a time in the next year': { advice: DATE },
  'a due date in the last year': { advice: DUE_DATE },
  'a due date in the next year': { advice: DUE_DATE },
} satisfies Record<string, Description>;

export type Slip = keyof typeof ALL;
export const SLIPS: Readonly<Record<Slip, Description>> = ALL;
