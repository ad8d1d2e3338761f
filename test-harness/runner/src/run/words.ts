import { violations } from '@lockstep/simulator/suite';

/** The sentences for runs that hung, or whose process died before it could report. */
export const RUNNER = violations('runner', {
  'yields control/silent': 'the process stopped responding',
  'yields control/event on node':
    "the code on {node} didn't return within {steps} steps or {seconds} s of CPU time",
  'yields control/event': "the code didn't return within {steps} steps or {seconds} s of CPU time",
  'yields control/run':
    "the code is too slow: the run didn't finish within {steps} steps or {seconds} s of CPU time",
  'bounded time/cpu': 'all runs together took more than {limit} s of CPU time',
  'bounded output/flood': 'the process produced too much output',
  'bounded memory/killed':
    'the process was killed from outside, probably because the machine ran out of memory',
  'bounded memory/full': 'the process ran out of memory ({limit} MiB)',
  'bounded stack/hidden':
    'the stack overflowed ({limit} MiB); the location is unknown if the code catches the error',
  'bounded stack/thrown': 'the stack overflowed: {error}',
  'no crash/exit': 'the process died with exit status {status}{words}',
  'no crash/signal': 'the process was killed by {signal}{words}',
  'not run': 'not run: {what}',
  'not run after others': 'not run: {why} ({what})',
  'endless/loop': 'this code loops forever or is too slow: it was stopped {place}',
  'endless/somewhere': 'this code loops forever or is too slow',
  'endless/death': 'this code crashed the process',
  'undeclared name':
    "`{name}` isn't declared in this file: check for a forgotten import, a missing `this.` or a typo",
});

export const { broken, say } = RUNNER;
