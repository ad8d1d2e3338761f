/* The tests of the server and the clerk. Those with one clerk know each result, so they fail at the first wrong one. */
import { broken as brokenInGo } from '../../../run/words.ts';
import { MAYBE, type Result } from '../clerks.ts';
import { describe, type Call } from './clients.ts';
import type { Loss, Script, Stage } from './run.ts';
import { broken, say } from './words.ts';

const [OK, NO_KEY] = [{ Err: 'OK' }, { Err: 'ErrNoKey' }];
/** An operation may have several RPCs, such as one that acknowledges the result. */
const LOSSES: readonly Loss[] = [0, 1, 2].flatMap((skip) => [
  { of: 'request', skip } as const,
  { of: 'reply', skip } as const,
]);
/** A server pauses before each `Lock` at most once in 100 ms. */
const REST_MS = 110;
/** The longest delay of labrpc's unreliable network. */
const RETRY_MS = 26;

/** An outage is limited by time and not by attempts, because a clerk may back off. */
const OUTAGE_MS = 5000;
/** How many clerks write between a request and its retry. */
const CROWD = 150;

/** Calls each method, with each of its outcomes. */
export const basic: Script = async ({ clients, token }) => {
  const clerk = await clients.clerk();
  const latest = say('latest write', {});
  for (const key of ['k0', 'k1']) {
    const get: Call = { clerk, op: 'get', key };
    const [first, second] = [token(), token()];
    if (clients.run.year.hasVersions) {
      const put = (version: number, value = token()): Call => ({ clerk, op: 'put-if', key, value, version });
      await clients.expect(put(1), [NO_KEY], say('no key', {}));
      await clients.expect(get, [NO_KEY], say('no key', {}));
      for (const [version, Value] of [first, '', second].entries()) {
        await clients.expect(put(version, Value), [OK], say('at version', { version }));
        await clients.expect(get, [{ Value, Version: version + 1 }], latest);
        for (const other of [version, version + 2])
          await clients.expect(
            put(other),
            [{ Err: 'ErrVersion' }],
            say('at version', { version: version + 1 }),
          );
      }
      continue;
    }
    await clients.expect(get, [{ Value: '' }], say('no key', {}));
    await clients.expect({ clerk, op: 'append', key, value: first }, [{ Value: '' }], say('old value', {}));
    await clients.expect(
      { clerk, op: 'append', key, value: second },
      [{ Value: first }],
      say('old value', {}),
    );
    await clients.expect(get, [{ Value: first + second }], latest);
    for (const value of ['', token()]) {
      await clients.call({ clerk, op: 'put', key, value });
      await clients.expect(get, [{ Value: value }], latest);
    }
  }
};

/** Loses each message of one clerk's operations in turn, and then random messages of five clerks. */
export const unreliable: Script = async (stage) => {
  const { clients, token } = stage;
  const { hasVersions } = clients.run.year;
  const clerk = await clients.clerk();
  const key = 'k';
  const get: Call = { clerk, op: 'get', key };
  let Value = '';
  let hasDoubted = false;
  for (const [version, loss] of LOSSES.entries()) {
    const value = token();
    const why = say(`lost ${loss.of}`, {});
    const errors = loss.of === 'reply' ? [{ Err: MAYBE }, OK] : [OK, { Err: MAYBE }];
    const { Err } = await clients.losing(loss, () =>
      hasVersions
        ? clients.expect({ clerk, op: 'put-if', key, value, version }, errors, why)
        : clients.expect({ clerk, op: 'append', key, value }, [{ Value }], why),
    );
    hasDoubted ||= Err === MAYBE;
    Value = hasVersions ? value : Value + value;
    const entry = [{ Value, Version: hasVersions ? version + 1 : 0 }];
    await clients.expect(get, entry, say('after a loss', {}));
    await clients.losing(loss, () => clients.expect(get, entry, say('lost read', {})));
  }
  if (hasVersions && !hasDoubted) await clients.fail(broken('wrong result/no doubt', {}));
  if (!hasVersions) for (const op of ['put', 'append'] as const) await overtakeRetry(stage, op);
  await stage.loseMessages();
  await race(stage, await clients.clerks(5), { keys: 2, writes: 20, overwrites: true });
};

/** Loses all requests or all replies for a while. The retries must not change the results of later calls either. */
export const outages: Script = async (stage) => {
  const { clients, token } = stage;
  const { hasVersions } = clients.run.year;
  const [clerk, key] = [await clients.clerk(), 'outage'];
  let Value = '';
  for (const [version, of] of (['request', 'reply'] as const).entries()) {
    const [value, why] = [token(), say(`lost ${of}`, {})];
    const during = async (call: Call, ...results: Partial<Result>[]): Promise<void> => {
      const outage = clients.losing({ of, isOutage: true }, () => clients.sleep(OUTAGE_MS));
      await Promise.all([
        outage,
        clients.expect(call, results, call.op === 'get' ? say('lost read', {}) : why),
      ]);
    };
    const put = { clerk, op: 'put-if', key, value, version } as const;
    if (version === 0) await during({ clerk, op: 'get', key }, hasVersions ? NO_KEY : { Value });
    if (hasVersions) await during(put, of === 'reply' ? { Err: MAYBE } : OK, OK, { Err: MAYBE });
    else await during({ clerk, op: 'append', key, value }, { Value });
    Value = hasVersions ? value : Value + value;
    const now = say('at version', { version: version + 1 });
    if (hasVersions) await clients.expect({ ...put, value: token() }, [{ Err: 'ErrVersion' }], now);
    await during({ clerk, op: 'get', key }, { Value });
  }
  if (!hasVersions) await overtakeRetry(stage, 'append', await clients.clerks(CROWD));
};

/** Another clerk overwrites the key between a write and its retry. Each clerk of a crowd writes a key of its own. */
async function overtakeRetry(
  { clients, token }: Stage,
  op: 'put' | 'append',
  crowd: readonly number[] = [],
): Promise<void> {
  const [clerk, other] = [await clients.clerk(), await clients.clerk()];
  const key = 'k';
  const old = token();
  const value = token();
  const later = token();
  const get: Call = { clerk: other, op: 'get', key };
  await clients.call({ clerk: other, op: 'put', key, value: old });
  await clients.sleep(RETRY_MS);
  const why = say('overtaken', {});
  const write = clients.losing({ of: 'reply', delayMs: RETRY_MS }, () =>
    clients.expect({ clerk, op, key, value }, [op === 'put' ? OK : { Value: old }], why),
  );
  await clients.sleep(RETRY_MS / 2);
  const hasTakenEffect = (await clients.call(get)).Value.endsWith(value);
  if (hasTakenEffect) await clients.call({ clerk: other, op: 'put', key, value: later });
  await Promise.all([write, ...crowd.map((one) => clients.call({ clerk: one, op, key: `k${one}`, value }))]);
  if (hasTakenEffect) await clients.expect(get, [{ Value: later }], why);
}

/** Five clerks write one key on an unreliable network. */
export const oneKey: Script = async (stage) => {
  await stage.loseMessages();
  await race(stage, await stage.clients.clerks(5), { keys: 1, writes: 15, overwrites: false });
};

/** Many clerks write at the same moment, again and again. */
export const concurrent: Script = async (stage) => {
  const { clients, random } = stage;
  const clerks = await clients.clerks(4 + random.below(7));
  const keys = 1 + random.below(2);
  for (let round = 0; round < 12; round++) {
    await race(stage, clerks, { keys, writes: 2, overwrites: round % 4 === 3 });
    await clients.sleep(REST_MS);
  }
};

interface Race {
  readonly keys: number;
  readonly writes: number;
  /** Up to 2024, whether some writes are Puts. */
  readonly overwrites: boolean;
}

async function race(
  { clients, random, token }: Stage,
  clerks: readonly number[],
  options: Race,
): Promise<void> {
  const write = async (clerk: number, key: string): Promise<void> => {
    const get: Call = { clerk, op: 'get', key };
    if (!clients.run.year.hasVersions) {
      const op = options.overwrites && random.below(4) === 0 ? 'put' : 'append';
      await clients.call({ clerk, op, key, value: token() });
      return void (random.below(2) === 0 && (await clients.call(get)));
    }
    const current = async (): Promise<number> => {
      const { Version, Err } = await clients.call(get);
      return Err === 'OK' ? Version : 0;
    };
    const put = { clerk, op: 'put-if', key, value: token(), version: await current() } as const;
    if ((await clients.call(put)).Err !== MAYBE) return;
    const values = { node: clients.context.host.id, operation: describe(put), found: await current() };
    if (values.found <= put.version) await clients.fail(brokenInGo('contract/ErrMaybe', values));
  };
  await Promise.all(
    clerks.map(async (clerk) => {
      for (let i = 0; i < options.writes; i++) await write(clerk, `k${random.below(options.keys)}`);
    }),
  );
  for (const [i, clerk] of clerks.slice(0, options.keys).entries())
    await clients.call({ clerk, op: 'get', key: `k${i}` });
}
