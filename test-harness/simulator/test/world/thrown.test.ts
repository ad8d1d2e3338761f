import { NotPlainData } from '@lockstep/api';
import { describe, expect, it } from 'vitest';
import { ViolationError } from '../../src/suite/index.ts';
import { NODE_ENGINE } from '../../src/node/index.ts';
import * as thrown from '../../src/world/thrown.ts';

const describeThrown = (error: unknown) => {
  const described = thrown.describeThrown(error, NODE_ENGINE.isProxy);
  return { ...described, text: String(described.text) };
};
const describeRefusal = (error: unknown) => String(thrown.describeRefusal(error, NODE_ENGINE.isProxy));

/** An object that throws when it is inspected. */
const trap = (): never => {
  throw new Error('somebody looked');
};
const TRAPS = { get: trap, getPrototypeOf: trap, getOwnPropertyDescriptor: trap, has: trap, ownKeys: trap };

class LostQuorum extends Error {}

describe('a thrown value is described', () => {
  it('by its name and message', () => {
    expect(describeThrown(new TypeError('no')).text).toBe('TypeError: no');
    expect(describeThrown(new LostQuorum('of n1')).text).toBe('LostQuorum: of n1');
    expect(describeThrown({ message: 'plain' }).text).toBe('object: plain');
    expect(describeThrown('words').text).toBe('words');
  });

  it('by its type if it has neither', () => {
    const texts = [null, undefined, 7, Symbol('x'), {}].map((value) => describeThrown(value));
    expect(texts.map(({ text }) => text)).toEqual(['null', 'undefined', '7', 'a symbol', 'an object']);
    expect(texts.every(({ isAnonymous }) => isAnonymous)).toBe(true);
    expect(describeThrown(new Error()).isAnonymous).toBe(false);
  });

  it('without running any of its code', () => {
    const behindProxy = Object.create(new Proxy({}, TRAPS)) as object;
    const withGetter = Object.defineProperty(new Error(), 'message', { get: trap });
    const madeByProxy = Object.create({ constructor: new Proxy(class Lost {}, TRAPS) }) as object;
    for (const thrown of [new Proxy({}, TRAPS), behindProxy, madeByProxy])
      expect(describeThrown(thrown).text).toBe('an object');
    expect(describeThrown(withGetter).text).toBe('Error');
  });

  it('by its message, whatever it gives as its flaw', () => {
    const flaws = [new Proxy({}, TRAPS), { kind: 'function', what: 'x' }, { kind: 'constructor' }, 7];
    for (const flaw of flaws)
      expect(describeThrown(Object.assign(new Error('no'), { flaw })).text).toBe('Error: no');
  });

  it('by its message only if it is a copy error', () => {
    expect(describeRefusal(new NotPlainData('a function'))).toBe('a function');
    expect(describeRefusal(new TypeError('no'))).toBe('TypeError: no');
    expect(describeRefusal(new Proxy(new NotPlainData('a function'), TRAPS))).toBe('an object');
  });
});

describe('a violation that code under test may catch', () => {
  const violation = { kind: 'crash', property: 'contract', message: 'twice' } as const;
  const caught = new ViolationError(violation);

  it('is recognized when it is thrown, but imitations are not', () => {
    expect(ViolationError.violationOf(caught)).toEqual(violation);
    for (const like of [Object.create(caught), new Proxy(caught, {}), { violation }, violation, undefined])
      expect(ViolationError.violationOf(like)).toBeUndefined();
  });

  it('gives no way to forge another one or to change shared objects', () => {
    const prototype = Object.getPrototypeOf(caught) as object;
    expect(caught.constructor).not.toBe(ViolationError);
    expect(Object.isFrozen(prototype)).toBe(true);
    expect(Object.isFrozen(ViolationError)).toBe(true);
    expect(JSON.stringify(caught)).not.toContain('contract');
  });
});
