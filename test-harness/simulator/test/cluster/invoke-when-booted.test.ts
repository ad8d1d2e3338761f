import { expect, test } from 'vitest';
import { invokeWhenBooted } from '../../src/cluster/index.ts';
import { runSimulation } from '../../src/node/index.ts';
import { toyRun, type ToyProgram } from '../world/toy.ts';

function bootingFor(ms: number): ToyProgram {
  return async (host) => {
    await host.clock.sleep(ms);
    return { name: host.id };
  };
}

test('a call to a node that is booting runs once the boot is over', async () => {
  let answer: unknown;
  const options = toyRun(bootingFor(200), async (world) => {
    answer = await invokeWhenBooted(world, 'n1', 'name', (driver) => driver['name']);
  });
  expect((await runSimulation(options)).verdict.status).toBe('pass');
  expect(answer).toBe('n1');
});

test('a boot that takes too long fails the run, and is no error of the harness', async () => {
  const options = toyRun(bootingFor(60_000), (world) => invokeWhenBooted(world, 'n1', 'nothing', () => {}));
  expect((await runSimulation(options)).verdict).toMatchObject({
    status: 'fail',
    kind: 'liveness',
    message: expect.stringContaining('n1 is still booting after 5000 ms') as string,
  });
});

test('a call to a node that has booted leaves the same trace as a plain call', async () => {
  const plain = toyRun(
    () => ({}),
    (world) => world.invoke('n1', 'nothing', () => {}),
  );
  const patient = toyRun(
    () => ({}),
    (world) => invokeWhenBooted(world, 'n1', 'nothing', () => {}),
  );
  expect((await runSimulation(patient)).traceHash).toBe((await runSimulation(plain)).traceHash);
});
