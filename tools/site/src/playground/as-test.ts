import type { Action, Call } from '@lockstep/simulator/picture';
import { say } from '@lockstep/viewer/page/words';
import type { Guide } from './guide.ts';
import { inOrderOfCalls, type Script } from './take.ts';

/** The calls that return nothing. All others go on in the background, so their lines start with `void`. */
const IMMEDIATE = [
  'crash',
  'restart',
  'cutLink',
  'mendLink',
  'world.timeOut',
  'allowAtLeast',
  'startJob',
  'kv.bePatient',
];

/** Writes the moves of a script as a file of the student's own tests. */
export function asTest(
  lab: string,
  title: string,
  script: Script,
  { checks }: Pick<Guide, 'checks'>,
): string {
  const { servers, settings = {}, latencyMs, untilMs } = script;
  const moves = inOrderOfCalls(script.moves);
  const names = new Map<string, string>();
  const statementsOf = ({ call, via }: Action<string>, prefix: string): string[] => {
    if (via === undefined) return [`${prefix}cluster.${callOf(call)};`];
    const known = names.get(callOf(via));
    const name = known ?? (typeof via[1] === 'string' ? via[1] : via[0]);
    names.set(callOf(via), name);
    return [
      ...(known === undefined ? [`const ${name} = cluster.${callOf(via)};`] : []),
      `${prefix}${name}.${callOf(call)};`,
    ];
  };
  const played = moves.flatMap((move, i) => [
    ...(move.atMs > (moves[i - 1]?.atMs ?? 0) ? [`await cluster.sleepUntil(${move.atMs});`] : []),
    ...statementsOf(move, IMMEDIATE.includes(move.call[0]) ? '' : 'void '),
  ]);
  const last = new Map(
    moves
      .filter(({ call: [method] }) => /^(crash|restart)$/.test(method))
      .map(({ call }) => [call[1], call[0]]),
  );
  const body = [
    ...played,
    `await cluster.sleepUntil(${untilMs});`,
    '',
    `// ${say('All faults end, and the system must work again.')}`,
    'cluster.heal();',
    ...[...last]
      .filter(([, method]) => method === 'crash')
      .map(([node]) => `cluster.restart(${literal(node)});`),
    ...checks.flatMap((check) => statementsOf(check, 'await ')),
  ];
  const given = Object.keys(settings).length === 0 ? '' : ` settings: ${literal(settings)},`;
  return [
    `import { test, uniformDelay } from '@lockstep/lab-${lab}/test';`,
    '',
    `const options = { servers: ${servers},${given} network: uniformDelay(${latencyMs}, ${latencyMs}) };`,
    '',
    `// ${say("The lab's judges check every event. `void` starts something without waiting for it.")}`,
    `test(${literal(title)}, options, async (cluster) => {`,
    ...body.map((line) => (line === '' ? '' : `  ${line}`)),
    '});',
    '',
  ].join('\n');
}

function callOf([method, ...args]: Call): string {
  return `${method}(${args.map(literal).join(', ')})`;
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
