import * as api from '@lockstep/api';
import type { AnyNode } from 'acorn';
import { simple } from 'acorn-walk';
import { compileFunction } from 'node:vm';
import { API_GLOBAL } from '../../src/bundle/build-request.ts';
import { declaredBy, hardenModule, topLevelOf } from '../../src/bundle/harden-module.ts';
import { HARDEN_NAME } from '../../src/compartment/inserted-text.ts';

/** Returns the types of the top-level values that stay writable inside when they are frozen, such as `Map`. */
export function containersIn(js: string) {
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
export function variablesIn(js: string) {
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
