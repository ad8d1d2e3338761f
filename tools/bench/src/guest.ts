/**
 * `nx run bench:guest` measures how fast the guest machine runs a compute-only program, and how long it takes to hash
 * the machine's state.
 */
import { parseArgs } from 'node:util';
import { createMachine, guestImage } from '@lockstep/guest-machine';
import { median, print } from './measure.ts';

// There are no options, so this refuses any argument.
parseArgs({});

const speeds = Array.from({ length: 5 }, () => {
  const machine = createMachine({ image: guestImage('compute') });
  const began = process.cpuUsage().user;
  while (machine.run(Number.MAX_SAFE_INTEGER).kind !== 'halt');
  return machine.instructionCount / (process.cpuUsage().user - began);
});
print(`${median(speeds).toFixed(1)} million instructions a second`);

const machine = createMachine({ image: guestImage('compute') });
const hashes = Array.from({ length: 400 }, () => {
  machine.run(machine.instructionCount + 10_000);
  const began = performance.now();
  machine.stateHash();
  return (performance.now() - began) * 1000;
});
print(`${median(hashes).toFixed(1)} µs to hash the state, 10,000 instructions after the previous hash`);
