import type { Action, Call } from '@lockstep/simulator/picture';
import { say } from '@lockstep/viewer/page/words';
import type { Guide } from './guide.ts';
import { stepsOf, type PlayedRun, type Step } from './steps.ts';
import type { Script } from './take.ts';

/** Returns the script to save. It has every move, and lasts as long as the player has watched. */
export function playedScript(script: Script, watchedMs: number): Script {
  return { ...script, untilMs: Math.ceil(Math.max(watchedMs, ...script.moves.map(({ atMs }) => atMs))) };
}

/**
 * Writes the moves of a script as a file of the student's own tests. `run` is the run that the player saw. The moves
 * form a `Scenario`, so the test demands progress only after all faults have ended.
 */
export function asTest(
  lab: string,
  title: string,
  script: Script,
  { checks }: Pick<Guide, 'checks'>,
  run?: PlayedRun,
): string {
  const { servers, settings = {}, latencyMs } = script;
  const steps = stepsOf(script, run);
  const writer = new Writer(steps);
  const body = [
    `// ${say('A fault may stall correct code, so a wait in the scenario gives up instead of failing.')}`,
    'const scenario = cluster.beginScenario();',
    ...steps.flatMap((step) => writer.linesOf(step)),
    '',
    `// ${say('All faults end, and the system must work again.')}`,
    'await scenario.end();',
    ...checks.flatMap((action) => writer.linesOf({ kind: 'await', action })),
  ];
  const given = Object.keys(settings).length === 0 ? '' : ` settings: ${literal(settings)},`;
  return [
    `import { test, uniformDelay } from '@lockstep/lab-${lab}/test';`,
    '',
    `const options = { servers: ${servers},${given} network: uniformDelay(${latencyMs}, ${latencyMs}) };`,
    '',
    `// ${say("The lab's judges check every event.")}`,
    `test(${literal(title)}, options, async (cluster) => {`,
    ...body.map((line) => (line === '' ? '' : `  ${line}`)),
    '});',
    '',
  ].join('\n');
}

/** Turns steps into statements, and names their clerks, operations and servers. */
class Writer {
  readonly #counts = new Map<string, number>();
  readonly #clerks = new Map<string, string>();
  readonly #operations = new Map<Action<string>, string>();
  /** Only an operation that a later step refers to needs a name. */
  readonly #awaited: ReadonlySet<Action<string>>;
  /** The variable for the server that now has the role that this one had in the playground. */
  readonly #roles = new Map<unknown, string>();
  /** The arguments of each crash and cut that still lasts. Roles may have changed since. */
  readonly #faults = new Map<string, string>();

  constructor(steps: readonly Step[]) {
    this.#awaited = new Set(
      steps.flatMap((step) => (step.kind === 'wait' || step.kind === 'leave' ? [step.action] : [])),
    );
  }

  linesOf(step: Step): string[] {
    if (step.kind === 'drop') {
      const { message, after, answers, isAwaited } = step;
      const where = after === undefined ? '' : `, where: () => cluster.hasCommitted(${literal(after)})`;
      const fields = `from: ${this.#value(message.from)}, to: ${this.#value(message.to)}`;
      const carries = `(body) => JSON.stringify([body]).includes(${literal(answers)})`;
      const request = `to: ${this.#value(message.from)}, where: ${carries}`;
      return [
        ...(answers === undefined ? [] : [`await scenario.next({ ${request} });`]),
        `${isAwaited ? 'await' : 'void'} scenario.drop({ ${fields}, isReply: ${message.isReply}${where} });`,
      ];
    }
    const { kind, action } = step;
    const { call, via } = action;
    if (kind === 'wait') return [`await scenario.wait(${this.#operations.get(action)});`];
    if (kind === 'leave') return [`await scenario.wait(${this.#operations.get(action)}, 0);`];
    const lines: string[] = [];
    let target = via === undefined ? 'cluster' : this.#clerks.get(literal(via));
    if (via !== undefined && target === undefined) {
      target = this.#name(typeof via[1] === 'string' ? via[1] : via[0]);
      this.#clerks.set(literal(via), target);
      lines.push(`const ${target} = cluster.${via[0]}(${this.#argumentsOf(via)});`);
    }
    const text = `${target}.${call[0]}(${this.#argumentsOf(call)})`;
    if (call[0] === 'elected') return [`const [${this.#cast(call.slice(1))}] = await ${text};`];
    if (kind === 'call') return [...lines, `${text};`];
    if (kind === 'await') return [...lines, `await ${text};`];
    if (kind === 'run') return [...lines, `await scenario.run(() => ${text});`];
    if (!this.#awaited.has(action)) return [...lines, `void scenario.start(() => ${text});`];
    const name = this.#name(call[0].replace(/.*\./, ''));
    this.#operations.set(action, name);
    return [...lines, `const ${name} = scenario.start(() => ${text});`];
  }

  #argumentsOf([method, ...args]: Call): string {
    const fault = { restart: 'crash', mendLink: 'cutLink' }[method];
    const key = `${fault ?? method} ${args.map(literal).sort().join()}`;
    const text = this.#faults.get(key) ?? args.map((one) => this.#value(one)).join(', ');
    if (method === 'crash' || method === 'cutLink') this.#faults.set(key, text);
    else this.#faults.delete(key);
    return text;
  }

  #cast(nodes: readonly unknown[]): string {
    for (const [i, node] of nodes.entries())
      this.#roles.set(node, this.#name(i === 0 ? 'leader' : 'follower'));
    return nodes.map((node) => this.#value(node)).join(', ');
  }

  #value(value: unknown): string {
    return this.#roles.get(value) ?? literal(value);
  }

  #name(word: string): string {
    const count = (this.#counts.get(word) ?? 0) + 1;
    this.#counts.set(word, count);
    return count === 1 ? word : `${word}${count}`;
  }
}

function literal(value: unknown): string {
  if (typeof value === 'string')
    return `'${JSON.stringify(value).slice(1, -1).replaceAll('\\"', '"').replaceAll("'", "\\'")}'`;
  if (Array.isArray(value)) return `[${value.map(literal).join(', ')}]`;
  if (typeof value !== 'object' || value === null) return String(value);
  const fields = Object.entries(value).map(
    ([name, one]) => `${/^[a-z]\w*$/i.test(name) ? name : literal(name)}: ${literal(one)}`,
  );
  return `{ ${fields.join(', ')} }`;
}
