import type { KvClerk, KvEntry } from '@lockstep/api';
import type { StoreInput, StoreOutput } from '@lockstep/linearizability';
import { say } from '../suite/words.ts';
import { refused } from '../boot/contract-errors.ts';

/** Runs an operation, and reports its call and result to the judges. */
export type Record = <Output extends StoreOutput>(
  input: StoreInput,
  ask: () => Promise<Output>,
) => Promise<Output>;

/** Wraps an implementation's clerk, to validate and record its results. */
export class RecordedClerk implements KvClerk {
  readonly #clerk: KvClerk;
  readonly #record: Record;

  constructor(clerk: KvClerk, record: Record) {
    this.#clerk = clerk;
    this.#record = record;
  }

  get(key: string): Promise<KvEntry> {
    return this.#record({ op: 'get', key }, async () => readEntry(await this.#clerk.get(key), 'get'));
  }

  put(key: string, value: string): Promise<number> {
    return this.#record({ op: 'put', key, value }, async () =>
      readVersion(await this.#clerk.put(key, value), 'put'),
    );
  }

  append(key: string, value: string): Promise<number> {
    return this.#record({ op: 'append', key, value }, async () =>
      readVersion(await this.#clerk.append(key, value), 'append'),
    );
  }

  async putIf(key: string, value: string, version: number): Promise<number | undefined> {
    const output = await this.#record<number | false>({ op: 'put-if', key, value, version }, async () => {
      const answer: unknown = await this.#clerk.putIf(key, value, version);
      return answer === undefined ? false : readVersion(answer, 'putIf');
    });
    return output === false ? undefined : output;
  }
}

/** Validates the result of a write. */
export function readVersion(answer: unknown, operation: string): number {
  if (Number.isSafeInteger(answer) && (answer as number) >= 1) return answer as number;
  throw refused(
    say('contract/version', {
      operation,
      given: typeof answer === 'number' ? String(answer) : typeof answer,
    }),
  );
}

/** Validates a result that should be a value and a version. */
export function readEntry(answer: unknown, operation: string): KvEntry {
  const { value, version } = (
    typeof answer === 'object' && answer !== null ? answer : {}
  ) as Partial<KvEntry>;
  const isVersion = Number.isSafeInteger(version) && (version ?? -1) >= 0;
  if (typeof value === 'string' && version !== undefined && isVersion) return { value, version };
  throw refused(say('contract/entry', { operation }));
}
