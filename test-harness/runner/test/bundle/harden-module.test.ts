import * as api from '@lockstep/api';
import type { AnyNode } from 'acorn';
import { simple } from 'acorn-walk';
import { compileFunction } from 'node:vm';
import { describe, expect, it } from 'vitest';
import { API_GLOBAL } from '../../src/bundle/build-request.ts';
import { declaredBy, hardenModule, topLevelOf } from '../../src/bundle/harden-module.ts';
import { builtOrThrow } from '../../src/bundle/reference-bundles.ts';
import { HARDEN_NAME } from '../../src/compartment/inserted-text.ts';
import { buildReference, discoverLabs } from '../../src/index.ts';
import { bundle } from '../run/echo.ts';

/** Returns the types of the top-level values that stay writable inside when they are frozen, such as `Map`. */
function containersIn(js: string) {
  const reached = new Set<object>();
  const ofApi: unknown[] = Object.values(api);
  const visit = (value: object) => {
    if (Object(value) !== value || reached.has(value) || ofApi.includes(value)) return;
    reached.add(value);
    for (const key of Reflect.ownKeys(value)) visit(Object.getOwnPropertyDescriptor(value, key)?.value);
  };
  compileFunction(`'use strict'; ${hardenModule(js)}`, [API_GLOBAL, HARDEN_NAME])(api, visit);
  const types = [...reached].map((value) =>
    Object.prototype.toString.call(value).slice('[object '.length, -1),
  );
  return types.filter((type) => !/^(Object|Array|\w*Function)$/.test(type));
}

/** Returns the variables that the module assigns to, and its static private fields. Freezing reaches neither. */
function variablesIn(js: string) {
  const statements = topLevelOf(js);
  const names = new Set(statements.flatMap(declaredBy));
  const found: string[] = [];
  const assigned = (target: AnyNode) => {
    if (target.type === 'Identifier' && names.has(target.name)) found.push(target.name);
  };
  for (const statement of statements) {
    simple(statement, {
      AssignmentExpression: ({ left }) => assigned(left),
      UpdateExpression: ({ argument }) => assigned(argument),
      PropertyDefinition: ({ key, static: isStatic }) => {
        if (isStatic && key.type === 'PrivateIdentifier') found.push(`#${key.name}`);
      },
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

it('hardening reaches every name in a destructuring declaration', async () => {
  const { js } = await bundle(`const [a, , { key: b, c = new Date(), ...d }, ...e] =
      [new Map(), 0, { key: new Set(), more: new WeakMap() }, new WeakSet()];
    export default () => [a, b, c, d, e];`);
  expect(containersIn(js)).toEqual(['Map', 'Set', 'Date', 'WeakMap', 'WeakSet']);
});
