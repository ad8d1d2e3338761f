import type { Host } from '@lockstep/api';
import { openFileStore } from '@lockstep/host';
import { coordinator } from '@lockstep/mapreduce';
import { expect, it } from 'vitest';
import { toJob, toSharedFiles, type JobSpec } from '../src/job-spec.ts';
import { JobFolder } from './support/job-folder.ts';

const folder = new JobFolder();

interface Service {
  next(args: object, caller: { from: string }): Promise<{ assignment: { task: number; attempt: string } }>;
}

/** Returns the finished map tasks after a worker has done one, and has then been silent for `ms` of virtual time. */
async function keptAfterSilence(ms: number, settings: Pick<JobSpec, 'code'> = {}): Promise<number> {
  const spec: JobSpec = {
    app: { path: '', digest: '' },
    options: {},
    sample: [],
    inputs: ['a', 'b'].map((name) => ({
      name,
      path: folder.write(name, 'x\n'),
      bytes: 2,
      mtimeMs: 0,
      ctimeMs: 0,
    })),
    reduceTasks: 1,
    out: folder.in('.'),
    ...settings,
  };
  let now = 0;
  let wake = (): void => undefined;
  let serve: (service: Service) => void = () => undefined;
  const served = new Promise<Service>((resolve) => (serve = resolve));
  const host = {
    clock: {
      now: () => now,
      after: () => ({ cancel: () => undefined }),
      sleep: () => new Promise<void>((resolve) => (wake = resolve)),
    },
    random: { integer: () => 1 },
    log: { info: () => undefined },
    serve: (service: Service) => serve(service),
  } as unknown as Host;
  const running = await coordinator(host, toJob(spec), { shared: openFileStore(toSharedFiles(spec)) });
  const service = await served;
  const next = (turn: number, report?: object) =>
    service.next({ incarnation: 'w1-1', turn, report }, { from: 'w1' });
  const { task, attempt } = (await next(1)).assignment;
  await next(2, { kind: 'mapped', task, attempt, file: 'map', runs: [], counters: {}, skipped: 0 });
  now += ms;
  wake();
  await new Promise((resolve) => setImmediate(resolve));
  return running.progress().map.done;
}

it('a worker keeps its map output while one record takes seconds', async () => {
  expect(await keptAfterSilence(15_000)).toBe(1);
});

it('a worker that stays silent loses it', async () => {
  expect(await keptAfterSilence(21_000)).toBe(0);
});

it("a student's coordinator keeps the contract's timeout", async () => {
  expect(await keptAfterSilence(3_000, { code: { path: '', digest: '' } })).toBe(0);
});
