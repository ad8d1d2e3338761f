/*
 * Writes the code that vitest loads in place of lab.test.mjs. Every test gets a call of its own, with a literal name.
 * A loop would be shorter, but the Vitest extension for VS Code finds tests by parsing this code, without running it.
 */
import type { Group } from './groups.ts';
import type { Target } from './target.ts';

/** Turns vitest's timeouts off, so that no verdict depends on the machine's speed. Lockstep stops endless loops. */
const NO_TIMEOUT = 0;

/**
 * Returns the code that defines the tests.
 *
 * @param program the URL of the module that exports `LabRun`.
 */
export function testFileCode(program: string, target: Target, groups: readonly Group[]): string {
  return [
    `import { afterAll, beforeAll, describe, test } from 'vitest';`,
    `import { LabRun } from ${JSON.stringify(program)};`,
    `let run;`,
    `const ids = ${JSON.stringify(groups.flatMap(idsIn))};`,
    `beforeAll(async () => { run = await LabRun.start(${JSON.stringify(target)}, ids); }, ${NO_TIMEOUT});`,
    `afterAll(() => run?.finish(), ${NO_TIMEOUT});`,
    ...groups.flatMap(describeBlock),
  ].join('\n');
}

/** Returns the code of one more test, which fails because the user's own tests don't load. The others can still run. */
export function brokenOwnTestsCode(message: string): string {
  return `test('Part T: your own tests load', () => { ${failingCode(message)} });`;
}

/** Returns code that fails with a message. */
export function failingCode(message: string): string {
  return `throw Object.assign(new Error(${JSON.stringify(message)}), { name: 'Lockstep', stacks: [] });`;
}

function idsIn({ groups, tests }: Group): string[] {
  return [...groups.flatMap(idsIn), ...tests];
}

function describeBlock({ name, groups, tests }: Group): string[] {
  return [
    `describe(${literal(name)}, () => {`,
    ...groups.flatMap(describeBlock),
    ...tests.map(testCall),
    '});',
  ];
}

function testCall(id: string): string {
  return `test(${literal(id)}, ({ signal }) => run.test(${JSON.stringify(id)}, signal), ${NO_TIMEOUT});`;
}

/** The extension takes a name from between its quotes, and doesn't undo escapes. So a name must not need any. */
function literal(name: string): string {
  return JSON.stringify(name.replaceAll('"', "'").replaceAll('\\', '/'));
}
