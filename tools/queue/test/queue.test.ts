import { toJson, type Engine } from '@lockstep/runs';
import { spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { findSubmissions, gradeClass, type GradeOptions } from '@lockstep/grader';
import type { Job } from '@lockstep/test-harness/runner';
import { UnrecoverableError, Worker } from 'bullmq';
import { Redis } from 'ioredis';
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, test } from 'vitest';
import { makeLab, makeTest, makeToyGrading, ScriptedEngine, type Script } from '../../grader/test/helpers.ts';
import { localIdentity, queueOf, type Identity } from '../src/identity.ts';
import { queuedEngine, work, type WorkOptions } from '../src/index.ts';
import { connect } from '../src/redis.ts';
import { RedisServer } from './redis-server.ts';

const TESTS = [makeTest('toy/A/one', 10), makeTest('toy/A/two', 5, { split: { atLeast: 1, of: 2 } })];
const LAB = { ...makeLab(TESTS), searched: [makeTest('toy/search/worlds', 0)] };
const SEARCH = { labs: { toy: { search: { runs: 30 } } } };
const NAMES = ['ann', 'broken', 'cem', 'dot'];
/** Some runs fail, some hang, and some miss their situation, which makes the grader run the reference. */
const mixed: Script = ({ name, seed }) => {
  if (name === 'cem') return seed.startsWith('a') ? 'fail' : 'hang';
  return name === 'dot' ? 'pass' : { reached: ['split'] };
};
/** Short intervals, so that new and dead workers are noticed quickly. */
const QUICK = { stalledMs: 100, beatMs: 50 };
const HAS_REDIS = spawnSync('redis-server', ['--version']).status === 0;
const WHY_NOT = HAS_REDIS ? '' : ' (left out: redis-server is not installed)';

// oxlint-disable-next-line no-restricted-properties -- not every machine has redis-server; .ci/run installs it
describe.runIf(HAS_REDIS)(`runs that are sent to workers through a queue${WHY_NOT}`, () => {
  let server: RedisServer;
  let folder = '';
  let identity: Identity;
  let expected = '';
  let stop = new AbortController();
  const working: Promise<void>[] = [];
  const notes: string[] = [];

  beforeAll(async () => {
    server = await RedisServer.start();
    folder = mkdtempSync(join(tmpdir(), 'lockstep-queue-'));
    for (const name of NAMES) {
      mkdirSync(join(folder, name));
      writeFileSync(join(folder, name, 'toy.ts'), '');
    }
    const engine = new ScriptedEngine([LAB], mixed);
    identity = await localIdentity(engine, [LAB]);
    expected = await grade(engine, { jobs: 2 });
  });

  afterAll(async () => {
    await server.stop();
    rmSync(folder, { recursive: true, force: true });
  });

  beforeEach(() => {
    stop = new AbortController();
    notes.length = 0;
  });

  afterEach(async () => {
    stop.abort();
    await Promise.all(working.splice(0));
  });

  async function grade(engine: Engine, options: GradeOptions, path = folder): Promise<string> {
    const { submissions } = await findSubmissions(engine, [path], [LAB], [LAB]);
    const { results } = await gradeClass(
      engine,
      [LAB],
      submissions,
      await makeToyGrading([LAB], SEARCH),
      options,
    );
    return toJson(results);
  }

  /** Grades through the queue. The local engine runs whatever the workers can't. */
  async function gradeByQueue(own = new ScriptedEngine([LAB], mixed), path = folder): Promise<string> {
    const onNote = (note: string): void => void notes.push(note);
    const queued = await queuedEngine(own, { url: server.url, labs: [LAB], onNote, beatMs: QUICK.beatMs });
    try {
      return await grade(queued, { jobs: 2, watchJobs: (onChange) => queued.watchJobs(onChange) }, path);
    } finally {
      await queued.close();
    }
  }

  /** Starts a worker in this process. @returns its promise and its engine. */
  function startWorker(
    engine: Engine = new ScriptedEngine([LAB], mixed),
    options: Partial<WorkOptions> = {},
  ): Promise<void> {
    const { signal } = stop;
    const all = { url: server.url, labs: [LAB], jobs: 2, signal, identity, onNote: () => undefined };
    const done = work(engine, { ...all, ...QUICK, ...options });
    working.push(done.catch(() => undefined));
    return done;
  }

  /** A worker that calls the function at the start of each job. */
  function engineThat(onJob: (job: Job) => Promise<void>): ScriptedEngine {
    const engine = new ScriptedEngine([LAB], mixed);
    const runJob = engine.runJob.bind(engine);
    engine.runJob = async (job, onRow, options) => {
      await onJob(job);
      return runJob(job, onRow, options);
    };
    return engine;
  }

  test('give the same results as a local grading, and leave nothing in Redis', async () => {
    const engines = [1, 2].map(() => new ScriptedEngine([LAB], mixed));
    for (const engine of engines) void startWorker(engine);
    const own = new ScriptedEngine([LAB], mixed);
    expect(await gradeByQueue(own)).toBe(expected);
    expect(own.jobs).toEqual([]);
    expect(engines.flatMap(({ jobs }) => jobs).length).toBeGreaterThan(NAMES.length);
    const redis = new Redis(server.url);
    const jobs = `lockstep:runs-*:${'[0-9a-f]'.repeat(64)}`;
    expect([await redis.keys('lockstep:text:result-*'), await redis.keys(jobs)]).toEqual([[], []]);
    redis.disconnect();
  });

  test('a broken test stops no worker, and is reported as in a local grading', async () => {
    const faulty = (): ScriptedEngine => {
      const engine = new ScriptedEngine([LAB], mixed);
      engine.runJob = () => Promise.resolve({ rows: [], internalError: 'the harness failed', isOfRun: true });
      return engine;
    };
    const working = startWorker(faulty(), { jobs: 1 });
    expect(await gradeByQueue()).toBe(await grade(faulty(), { jobs: 2 }));
    stop.abort();
    await expect(working).resolves.toBeUndefined();
  });

  /** A worker that takes jobs and dies without a trace. */
  class DeadlyMachine {
    readonly #redis = new Redis(server.url, { maxRetriesPerRequest: null });
    readonly #worker = new Worker(queueOf(identity), null, {
      connection: this.#redis,
      prefix: 'lockstep',
      lockDuration: 50,
      stalledInterval: 50,
      maxStalledCount: 2,
    });

    /** Dies on this many jobs. @returns how many it took. */
    async take(most: number): Promise<number> {
      await this.#worker.startStalledCheckTimer();
      for (let taken = 0; ;) {
        const job = await this.#worker.getNextJob('token');
        if (this.#worker.closing !== undefined) return taken;
        // BullMQ fails a job that has stalled too often without starting it.
        const { deferredFailure } = job ?? {};
        if (deferredFailure !== undefined)
          await job?.moveToFailed(new UnrecoverableError(deferredFailure), 'token').catch(() => undefined);
        else if (job !== undefined && ++taken === most) return taken;
      }
    }

    async close(): Promise<void> {
      await this.#worker.close(true);
      this.#redis.disconnect();
    }
  }

  test('are made by another worker when one dies', async () => {
    const deadly = new DeadlyMachine();
    const own = new ScriptedEngine([LAB], mixed);
    const results = gradeByQueue(own);
    expect(await deadly.take(1)).toBe(1);
    await deadly.close();
    void startWorker();
    expect(await results).toBe(expected);
    expect(own.jobs).toEqual([]);
  });

  test('go back to the queue when a worker is interrupted', async () => {
    const interrupt = new AbortController();
    const leaving = startWorker(
      engineThat(async () => interrupt.abort()),
      { signal: interrupt.signal },
    );
    const own = new ScriptedEngine([LAB], mixed);
    const results = gradeByQueue(own);
    await leaving;
    void startWorker();
    expect(await results).toBe(expected);
    expect(own.jobs).toEqual([]);
  });

  test('are abandoned by a worker that is interrupted while Redis is down', async () => {
    const away = await RedisServer.start();
    const interrupt = new AbortController();
    const engine = engineThat(async () => {
      await away.stop();
      interrupt.abort();
    });
    const leaving = startWorker(engine, { url: away.url, signal: interrupt.signal });
    const queued = await queuedEngine(new ScriptedEngine([LAB], mixed), {
      url: away.url,
      labs: [LAB],
      onNote: () => undefined,
    });
    const stopped = new AbortController();
    const results = grade(queued, { jobs: 1, signal: stopped.signal });
    await leaving;
    stopped.abort();
    await results;
    await queued.close();
  });

  test('are not awaited by a worker that loses Redis as soon as it is ready, and is interrupted', async () => {
    const away = await RedisServer.start();
    const interrupt = new AbortController();
    const onReady = (): void => void away.stop().then(() => interrupt.abort());
    const leaving = startWorker(undefined, { url: away.url, signal: interrupt.signal, onReady });
    await expect(leaving).resolves.toBeUndefined();
  });

  test('are refused by a worker whose second connection fails', async () => {
    const full = await RedisServer.start({ maxclients: '1' });
    await expect(startWorker(undefined, { url: full.url })).rejects.toThrow('cannot be used');
    await full.stop();
  });

  test('are shared by two gradings of the same class, and neither waits long for the other', async () => {
    void startWorker();
    const results = await Promise.all([gradeByQueue(), gradeByQueue()]);
    expect(results).toEqual([expected, expected]);
  });

  test('are made by the grader when they kill every worker', async () => {
    const deadly = new DeadlyMachine();
    const taken = deadly.take(Infinity);
    const own = new ScriptedEngine([LAB], mixed);
    const dot = join(folder, 'dot');
    expect(await gradeByQueue(own, dot)).toBe(
      await grade(new ScriptedEngine([LAB], mixed), { jobs: 1 }, dot),
    );
    await deadly.close();
    expect(await taken).toBe(3 * own.jobs.length);
  });

  test('survive a restart of Redis', async () => {
    let jobs = 0;
    const engine = engineThat(async () => {
      if (++jobs === 3) await server.restart();
    });
    void startWorker(engine);
    expect(await gradeByQueue()).toBe(expected);
    expect(jobs).toBeGreaterThan(3);
    expect(notes.join('\n')).toMatch(/Lost the connection.*\n.*Reconnected/);
  });

  test('are not sent to an incompatible machine, and both sides report it', async () => {
    const told = new Promise<string>((resolve) => {
      const other = { ...identity, nodeMajor: 18, processor: 'pdp11' };
      const engine = engineThat(() => Promise.reject(new Error('it has got a job')));
      void startWorker(engine, { identity: other, onNote: resolve });
    });
    const fitting = engineThat(async () => void (await told));
    void startWorker(fitting);
    expect(await gradeByQueue()).toBe(expected);
    const { nodeMajor, processor } = identity;
    const difference = `it has Node 18, not Node ${nodeMajor}; processor pdp11, not processor ${processor}.`;
    expect(await told).toContain(difference);
    expect(notes.join('\n')).toContain(difference);
  });

  test('go to other workers when a machine is broken', async () => {
    const engine = new ScriptedEngine([LAB], mixed);
    engine.runJob = () => Promise.resolve({ rows: [], internalError: 'the disk is full' });
    const broken = startWorker(engine, { jobs: 1 });
    const results = gradeByQueue();
    await expect(broken).rejects.toThrow(
      '3 jobs in a row could not be run on this machine: the disk is full',
    );
    void startWorker();
    expect(await results).toBe(expected);
  });

  test.for(['redis://:50%@127.0.0.1', 'redis://:a/b@127.0.0.1', 'redis://:a#b@127.0.0.1'])(
    'are refused for the address %s, with another way to pass the password',
    async (url) => {
      await expect(startWorker(undefined, { url })).rejects.toThrow('LOCKSTEP_QUEUE_PASSWORD');
    },
  );

  test('need the right password, which may contain any character', async () => {
    const locked = await RedisServer.start({ requirepass: 'a/b#c%d?@' });
    const withPassword = (password: string): string => locked.url.replace('//', `//:${password}@`);
    await expect(startWorker(undefined, { url: withPassword('a%2Fb') })).rejects.toThrow(
      'the password is wrong',
    );
    const queued = await queuedEngine(new ScriptedEngine([LAB], mixed), {
      url: withPassword(encodeURIComponent('a/b#c%d?@')),
      labs: [LAB],
      onNote: () => undefined,
    });
    await queued.close();
    await locked.stop();
  });

  describe.for([
    ['is full', 'maxmemory', '1', 'its memory is full'],
    ['is read-only', 'min-replicas-to-write', '1', 'it is read-only'],
  ] as const)('end with the reason if Redis %s', ([, setting, value, reason]) => {
    const options = { labs: [LAB], onNote: () => undefined, beatMs: QUICK.beatMs };

    test('at the start, and leave no connection open', async ({ onTestFinished }) => {
      const refusing = await RedisServer.start({ [setting]: value });
      const { url } = refusing;
      const admin = new Redis(url);
      onTestFinished(() => refusing.stop().finally(() => admin.disconnect()));
      await expect(queuedEngine(new ScriptedEngine([LAB], mixed), { ...options, url })).rejects.toThrow(
        reason,
      );
      await expect(startWorker(undefined, { url })).rejects.toThrow(reason);
      await expect.poll(() => admin.info('clients'), { timeout: 30_000 }).toMatch(/^connected_clients:1\s/m);
    });

    test('while a worker has a job', async ({ onTestFinished }) => {
      const refusing = await RedisServer.start();
      const { url } = refusing;
      const admin = new Redis(url);
      onTestFinished(() => refusing.stop().finally(() => admin.disconnect()));
      const queued = await queuedEngine(new ScriptedEngine([LAB], mixed), { ...options, url });
      const worker = startWorker(
        engineThat(async () => void (await admin.config('SET', setting, value))),
        { url },
      );
      await grade(queued, { jobs: 2, signal: queued.refused });
      await queued.close();
      expect(() => queued.refused.throwIfAborted()).toThrow(reason);
      await expect(worker).rejects.toThrow(reason);
    });
  });

  describe('are not sent to a Redis', () => {
    const tell = (note: string): void => void notes.push(note);
    let admin: Redis;
    beforeAll(async () => {
      admin = new Redis(server.url);
      await admin.acl('SETUSER', 'tenant', 'on', '>rent', '~*', '&*', '+@all', '-config');
    });
    afterAll(() => admin.disconnect());

    test.for([
      ['maxmemory-policy', 'allkeys-lru', 'noeviction'],
      ['appendonly', 'no', 'yes'],
      ['appendfsync', 'no', 'everysec'],
    ] as const)('whose %s is %s, even if only INFO shows it', async ([name, value, safe]) => {
      const tenant = connect(server.url.replace('//', '//tenant:rent@'), tell);
      (await tenant).disconnect();
      expect(notes).toEqual([expect.stringContaining('set appendfsync to everysec or always')]);
      await admin.config('SET', name, value);
      try {
        const refusal = `Set ${name} to ${safe}`;
        await expect(connect(server.url, tell)).rejects.toThrow(refusal);
        if (name === 'appendfsync') return;
        await expect(connect(server.url.replace('//', '//tenant:rent@'), tell)).rejects.toThrow(refusal);
      } finally {
        await admin.config('SET', name, safe);
      }
    });
  });
});
