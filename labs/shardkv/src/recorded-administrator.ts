import { SHARDS } from '@lockstep/api';
import type { GroupId, NodeId, ShardAdministrator, ShardConfiguration } from '@lockstep/api';
import type { Sentence } from '@lockstep/sentences';
import { refused, TRACE } from '@lockstep/test-harness/services';
import type { AdminResult, AdminRequest, ControllerCalled, ControllerReturned } from './seen.ts';
import { say } from './words.ts';

/** Wraps an implementation's administrator to validate and record its answers. */
export class RecordedAdministrator implements ShardAdministrator {
  readonly #administrator: ShardAdministrator;
  readonly #name: string;
  readonly #controller: NodeId;
  readonly #observe: (seen: ControllerCalled | ControllerReturned) => void;
  #operations = 0;

  /** @param name unique among all administrators. */
  constructor(
    administrator: ShardAdministrator,
    name: string,
    controller: NodeId,
    observe: (seen: ControllerCalled | ControllerReturned) => void,
  ) {
    this.#administrator = administrator;
    this.#name = name;
    this.#controller = controller;
    this.#observe = observe;
  }

  join(groups: Readonly<Record<string, readonly NodeId[]>>): Promise<number> {
    return this.#record({ op: 'join', groups }, async () =>
      readNumber(await this.#administrator.join(groups), 'join'),
    );
  }

  leave(groups: readonly GroupId[]): Promise<number> {
    return this.#record({ op: 'leave', groups }, async () =>
      readNumber(await this.#administrator.leave([...groups]), 'leave'),
    );
  }

  move(shard: number, group: GroupId): Promise<number> {
    return this.#record({ op: 'move', shard, group }, async () =>
      readNumber(await this.#administrator.move(shard, group), 'move'),
    );
  }

  query(number?: number): Promise<ShardConfiguration> {
    const input = number === undefined ? { op: 'query' as const } : { op: 'query' as const, number };
    return this.#record(input, async () => readConfiguration(await this.#administrator.query(number)));
  }

  async #record<Output extends AdminResult>(
    input: AdminRequest,
    ask: () => Promise<Output>,
  ): Promise<Output> {
    const id = `${this.#name}.${++this.#operations}`;
    const controller = this.#controller;
    this.#observe({
      kind: 'asked',
      text: TRACE.say('calls', { operation: describe(input) }),
      id,
      controller,
      input,
    });
    const output = await ask();
    const text = TRACE.say('gives', { operation: describe(input), answer: show(output) });
    this.#observe({ kind: 'told', text, id, controller, output });
    return output;
  }
}

/** Returns an operation as a report shows it. */
export function describe(input: AdminRequest): string {
  switch (input.op) {
    case 'join':
      return `join(${Object.keys(input.groups).join(' ')})`;
    case 'leave':
      return `leave(${input.groups.join(' ')})`;
    case 'move':
      return `move(shard ${input.shard} to ${input.group})`;
    case 'query':
      return `query(${input.number ?? ''})`;
  }
}

function show(output: AdminResult): Sentence {
  return typeof output === 'number'
    ? say('configuration', { number: output })
    : say('configuration with its shards', { number: output.number, shards: output.shards });
}

function readNumber(answer: unknown, operation: string): number {
  if (Number.isSafeInteger(answer) && (answer as number) >= 1) return answer as number;
  throw refused(
    say('no number', { operation, given: typeof answer === 'number' ? String(answer) : typeof answer }),
  );
}

function readConfiguration(answer: unknown): ShardConfiguration {
  const { number, shards, groups } = (
    typeof answer === 'object' && answer !== null ? answer : {}
  ) as Partial<ShardConfiguration>;
  const isNumber = Number.isSafeInteger(number) && (number ?? -1) >= 0;
  const isWhole = Array.isArray(shards) && shards.length === SHARDS && shards.every(Number.isSafeInteger);
  if (!isNumber || number === undefined || !isWhole || typeof groups !== 'object' || groups === null) {
    throw refused(say('no configuration', { shards: SHARDS }));
  }
  const entries = Object.entries(groups).map(([id, servers]) => {
    if (Array.isArray(servers) && servers.every((server) => typeof server === 'string')) {
      return [id, [...servers]] as const;
    }
    throw refused(say('no servers', { group: id }));
  });
  return { number, shards: [...(shards as number[])], groups: Object.fromEntries(entries) };
}
