import { readSolution } from '@lockstep/cli/labs/stored';
import { workedSteps } from '@lockstep/handouts/worked-solution';
import { stepsOf } from '@lockstep/handouts/steps';
import { discoverLabs, type LabInfo } from '@lockstep/test-harness/runner';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { checkSamples, type Sample } from './handout-samples.ts';

/** For each type, the variables that a sample may use without declaring them. `Api` stands for `@lockstep/api`. */
type Variables = Readonly<Record<string, string>>;

const IN_EVERY_LAB: Variables = {
  'Api.Host': 'host',
  'typeof Api.RpcError': 'RpcError',
  '(error: unknown) => undefined': 'ignoreRpcError',
  string: 'key',
  unknown: 'error',
};

const IN_A_LOG: Variables = {
  number: 'index term currentTerm promised acceptedEpoch',
  '() => void': 'onTimeout',
  any: 'args peer entry snapshot changes accepted leader transaction',
};

/** `any` is for what readers design themselves, such as their messages. The API's objects have their real types. */
const IN_LAB: Readonly<Record<string, Variables>> = {
  raft: IN_A_LOG,
  paxos: IN_A_LOG,
  zab: IN_A_LOG,
  mapreduce: {
    'Api.Job': 'job',
    'Api.FileStore': 'shared local',
    'Api.Application<Api.Json>': 'app',
    'Api.Json': 'value',
    'Api.Json[]': 'values',
    string: 'path output source worker coordinator',
    number: 'start end reduceTasks r buffered timeoutMs',
    any: 'task args makeTaskIdle',
  },
  'primary-backup': {
    'Api.VirtualMachine': 'machine',
    'Api.ReplicaDevices': 'devices',
    'Api.ReplicaOptions': 'options',
    'Api.Exit': 'exit',
    'Api.Input': 'input',
    'Api.Input[]': 'inbox',
    'Api.Timer | undefined': 'timer',
    '(input: Api.Input) => void': 'interrupt',
    '(request: Api.DiskRequest) => Promise<void>': 'execute',
    string: 'backup',
    number: 'first count pauseMs executed epoch',
    any: 'entries peer args onReply',
  },
  kv: {
    'Api.KvDeps': 'deps',
    'Api.StartRaft': 'startRaft',
    string: 'server',
    number: 'version',
    any: 'operation args message state',
  },
  shardkv: {
    'Api.StartRaft': 'startRaft',
    'Required<Api.ShardClerk>': 'clerk',
    'Api.ShardConfiguration': 'configuration current',
    'typeof Api.NO_GROUP': 'NO_GROUP',
    string: 'server',
    number: 'number',
    'string[]': 'servers',
    any: 'command sendShard',
  },
  reshard: { 'Api.ReshardPlace': 'place', 'Api.ShardDeps': 'deps', 'Api.ShardOptions': 'options' },
  dynamo: {
    'Api.DynamoOptions': 'options',
    'Required<Api.Dynamo>': 'store',
    'string[]': 'peers values',
    string: 'peer',
    any: 'written news state context states journal tombstone forget',
  },
};

const APPLY = 'readonly apply!: (message: unknown) => void;';
const WRITTEN = 'written: Promise<void> = Promise.resolve();';

/** What a step's text tells the reader to add for its sample, if the worked solution puts that elsewhere. */
const ADDED_BY_READER: Readonly<Record<string, string>> = {
  'mapreduce step 8': 'runTask!: (task: unknown) => Promise<unknown>;',
  'kv step 2.3': "id: string = '';",
  'kv step 5': APPLY,
  'shardkv step 1.2': APPLY,
  'reshard step 1': "import type { Command } from './rpc.ts';",
  'paxos step 8': WRITTEN,
  'zab step 8a': WRITTEN,
};

function parametersOf(...tables: Variables[]): string {
  const typed = tables.flatMap((table) => Object.entries(table));
  const parameters = typed.flatMap(([type, names]) => names.split(' ').map((name) => `${name}: ${type}`));
  return parameters.join(', ').replaceAll('Api.', "import('@lockstep/api').");
}

/** Lists the samples of the graded steps. first-steps.test.ts pastes and runs those of the first steps. */
function samplesOf(lab: LabInfo): Sample[] {
  const solutions = workedSteps(readSolution(lab.folder));
  const parts = lab.firstSteps === undefined ? lab.parts : [lab.firstSteps, ...lab.parts];
  const steps = stepsOf(readFileSync(join(lab.folder, 'README.md'), 'utf8'), parts);
  return steps
    .filter(({ part }) => part !== lab.firstSteps?.id)
    .flatMap(({ id, text }) =>
      [...text.matchAll(/^```ts\n([^]*?)^```/gm)].map(([, sample = '']) => ({
        name: `${lab.id} step ${id}`,
        text: `${ADDED_BY_READER[`${lab.id} step ${id}`] ?? ''}\n\n${sample}`,
        code: solutions.find((step) => step.id === id)?.after ?? {},
        variables: parametersOf(IN_EVERY_LAB, IN_LAB[lab.id] ?? {}),
      })),
    );
}

test("each sample in a handout compiles in its step's code", async () => {
  const samples = (await discoverLabs()).flatMap(samplesOf);
  expect(samples.length).toBeGreaterThan(50);
  expect(checkSamples(samples)).toEqual([]);
});

test('a sample fails if it forgets that a field may be undefined', () => {
  const code = { 'a.ts': 'class Other {}\nclass Replica {\n  raft?: { start(): void };\n}\n' };
  const sample = (name: string, text: string): Sample => ({ name, text, code, variables: '' });
  const complaints = checkSamples([
    sample('right', 'this.raft?.start();'),
    sample('wrong', 'this.raft.start();'),
  ]);
  expect(complaints).toEqual([expect.stringMatching(/^wrong, in /)]);
});
