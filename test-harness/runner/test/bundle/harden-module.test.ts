import * as api from '@lockstep/api';
import { full } from 'acorn-walk';
import { compileFunction } from 'node:vm';
import { describe, expect, it } from 'vitest';
import { API_GLOBAL } from '../../src/bundle/build-request.ts';
import { declaredBy, hardenModule, topLevelOf } from '../../src/bundle/harden-module.ts';
import { builtOrThrow } from '../../src/bundle/reference-bundles.ts';
import { HARDEN_NAME } from '../../src/compartment/inserted-text.ts';
import { buildReference, discoverLabs } from '../../src/index.ts';
import { bundle } from '../run/echo.ts';

/** Returns the types of the top-level values that stay writable inside when they are frozen, such as `Map`. */
function containersIn(js) {
  const reached = new Set<object>();
  const visit = (value) => {
    if (Object(value) !== value || reached.has(value) || Object.values(api).includes(value)) return;
    reached.add(value);
    for (const key of Reflect.ownKeys(value)) visit(Object.getOwnPropertyDescriptor(value, key)?.value);
  };
  compileFunction(`'use strict'; ${hardenModule(js)}`, [API_GLOBAL, HARDEN_NAME])(api, visit);
  const types = [...reached].map((value) =>
    Object.prototype.toString.call(value).slice('[object '.length, -1),
  );
  return types.filter((type) => !/^(Object|Array|\w*Function)$/.test(type));
}

/** Returns the variables that the module assigns to, and its static private members. Freezing reaches neither. */
function variablesIn(js) {
  const statements = topLevelOf(js);
  const names = new Set(statements.flatMap(declaredBy));
  const found: string[] = [];
  for (const statement of statements) {
    full(statement, (node: any) => {
      const target = { AssignmentExpression: node.left, UpdateExpression: node.argument }[node.type];
      if (names.has(target?.name)) found.push(target.name);
      if (node.static === true && node.key.type === 'PrivateIdentifier') found.push(`#${node.key.name}`);
    });
  }
  return found;
}

describe('state that freezing would miss', async () => {
  const labs = await discoverLabs();
  const contracts = labs
    .filter(({ id }) => labs.some(({ layers }) => layers.includes(id)))
    .map(({ contract }) => contract);
  const layers = labs.filter(({ contract }) => contracts.includes(contract));

  it('is looked for in every lab that can be a layer', () => {
    expect(layers.map(({ id }) => id).toSorted()).toEqual(['paxos', 'raft', 'zab']);
  });

  it.each(layers)("doesn't exist in the reference of $id", async (lab) => {
    const { js } = builtOrThrow(await buildReference(lab));
    expect([...containersIn(js), ...variablesIn(js)]).toEqual([]);
  });

  it('is found in a module that has some', async () => {
    const { js } = await bundle(`const tables = { byId: new Map() };
      let count = 0;
      class Numbered { static #last = 0; id = Numbered.#last++; }
      export default () => [tables, count++, new Numbered()];`);
    expect([...containersIn(js), ...variablesIn(js)].toSorted()).toEqual(['#last', 'Map', 'count']);
  });
});

it("hardening refuses a module with a declaration whose names it can't list", async () => {
  const { js } = await bundle(`const [one] = [{}]; export default () => one;`);
  expect(() => hardenModule(js)).toThrow("can't destructure at the top level");
});
