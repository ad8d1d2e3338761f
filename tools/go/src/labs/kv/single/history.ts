import type { KvObservation } from '@lockstep/lab-kv/seen';
import { kv, type KvInput, type KvOutput, type Model } from '@lockstep/linearizability';
import { linearizable, type HistoryEvent } from '@lockstep/test-harness/judges';
import type { Judge } from '@lockstep/test-harness/suite';
import { quoted, type Result } from '../clerks.ts';
import type { Call } from './clients.ts';
import type { SingleRun } from './run.ts';

/** What `Clients` adds to the observation of a result. */
export interface CallWithResult {
  readonly call: Call;
  readonly result: Result;
}

/** In 2024, `Append` returns the value from before it. */
const withOldValues: Model<string, KvInput, KvOutput> = {
  name: 'kv with old values',
  initial: '',
  step: (state, input, output) =>
    input.op === 'append' && (output ?? state) !== state ? undefined : kv.step(state, input, output),
  partition: ({ key }) => key,
  observes: ({ op }) => op === 'get',
  describe: (input, output) =>
    String(kv.describe?.(input, output)) +
    (input.op === 'append' && typeof output === 'string' ? ` = ${quoted(output)}` : ''),
};

/** Returns the judge of what `Append` returns. */
export function oldValues(run: SingleRun): Judge<KvObservation> {
  return linearizable(withOldValues, (seen: KvObservation): HistoryEvent<KvInput, KvOutput> | undefined => {
    if (run.year.hasVersions) return undefined;
    if (seen.kind === 'called') return { ...seen, kind: 'call', input: seen.input as KvInput };
    if (seen.kind !== 'returned') return undefined;
    const { call, result } = seen as KvObservation & CallWithResult;
    return { kind: 'return', id: seen.id, output: call.op === 'put' || result.Value };
  });
}
