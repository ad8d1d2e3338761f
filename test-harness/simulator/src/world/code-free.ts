/* Only recorded runs read some values, so reading them must not run a getter or a proxy. That would change the run. */
import { MAX_VALUE_DEPTH } from '@lockstep/api';
import { ReadBudget } from '../trace/read-budget.ts';
import type { IsProxy } from './engine.ts';

/** True for an array, a plain object or bytes. It doesn't look at the parts. */
export function isPlainObject(value: object, isProxy: IsProxy): boolean {
  if (isProxy(value)) return false;
  const prototype: unknown = Object.getPrototypeOf(value);
  if (ArrayBuffer.isView(value)) return prototype === Uint8Array.prototype;
  return prototype === null || prototype === Object.prototype || prototype === Array.prototype;
}

/** Reports whether all of a value can be read within a {@link ReadBudget}, and without running any code. */
export function isSmallAndCodeFree(value: unknown, isProxy: IsProxy): boolean {
  const budget = new ReadBudget();
  const check = (one: unknown, depth: number): boolean => {
    if (typeof one !== 'object' || one === null) return true;
    if (depth >= MAX_VALUE_DEPTH || !isPlainObject(one, isProxy)) return false;
    if (ArrayBuffer.isView(one)) return true;
    // A sparse array has few names, but its readers visit every index.
    budget.pay(Array.isArray(one) ? one : Object.getOwnPropertyNames(one));
    if (budget.isSpent) return false;
    return Object.getOwnPropertyNames(one).every((name) => {
      const part = Object.getOwnPropertyDescriptor(one, name) ?? {};
      return 'value' in part && check(part.value, depth + 1);
    });
  };
  return check(value, 0);
}
