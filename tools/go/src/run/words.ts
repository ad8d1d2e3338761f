import { violations } from '@lockstep/test-harness/suite';

/** The sentences for failures that only Go solutions have. */
export const GO = violations('go', {
  'no crash/exit': '{node} crashed: {error}',
  'no deadlock/GetState': 'GetState() on {node} has been blocked for {seconds} s',
  'no deadlock/Start': 'Start() on {node} blocks, but it must return at once',
});

export const { broken } = GO;
