import type { DiskRequest } from '@lockstep/api';
import type { DeviceContext, DeviceWorld } from '@lockstep/test-harness/suite';
import { describe, expect, it } from 'vitest';
import { Storage } from '../src/storage.ts';
import { Switch } from '../src/switch.ts';

const ignore = (): undefined => undefined;

function callAt(atMs: number): DeviceContext {
  const pick = (): never => {
    throw new Error('the devices pick nothing');
  };
  const draw = { integer: (lo: number) => lo, uniform: () => 0, chance: () => false, pick, sample: () => [] };
  return { from: 'n1', boot: 1, atMs, draw, note: ignore, defer: () => ({ answer: ignore, refuse: ignore }) };
}

const read = (id: number): DiskRequest => ({ id, operation: 'read', sector: 0, sectors: 1, data: undefined });

/** Returns a storage and a function that completes its pending requests at 6 ms. */
function makeStorage(): { storage: Storage; complete: () => void; fates: (...ids: number[]) => string[] } {
  const timers: (() => void)[] = [];
  const world: DeviceWorld = {
    atMs: 6,
    draw: callAt(6).draw,
    isUp: () => true,
    bootOf: () => 1,
    after: (_, body) => void timers.push(body),
    observe: ignore,
    show: ignore,
    note: ignore,
  };
  const storage = new Storage('n1', 8, [1, 1]);
  storage.start(world);
  return {
    storage,
    complete: () => timers.splice(0).forEach((fire) => fire()),
    fates: (...ids) => storage.describeRequests('n1', ids.map(read)).map(String),
  };
}

describe('the report on a stuck server', () => {
  it('names the disk requests that were never issued, apart from those in progress', () => {
    const { storage, fates } = makeStorage();
    storage.handlers.execute(read(2), callAt(5));
    expect(fates(1, 2, 3)).toEqual([
      'For read 1: n1 never called storage.execute. The same goes for read 3.',
      "For read 2: n1 called storage.execute at 5.0 ms, and the call hasn't returned yet.",
    ]);
  });

  it('counts the attempts at a request that was given up', () => {
    const { storage, fates } = makeStorage();
    storage.cut('n1');
    for (const atMs of [5, 7]) storage.handlers.execute(read(1), callAt(atMs));
    expect(fates(1).join()).toContain('at 7.0 ms (attempt 2), but the device was unreachable');
  });

  it.each([
    [false, 'returned the completion at 6.0 ms, but n1 never injected it'],
    [true, 'took effect at 6.0 ms, but n1 was cut off'],
  ])('says whether the completion arrived (cut off: %s)', (isCut, fate) => {
    const { storage, complete, fates } = makeStorage();
    storage.handlers.execute(read(1), callAt(5));
    if (isCut) storage.cut('n1');
    complete();
    expect(fates(1).join()).toContain(fate);
  });

  it('names the first packet that has not gone out', () => {
    const network = new Switch('n1', () => 1);
    network.handlers.send({ number: 1, packet: new Uint8Array(1) }, callAt(1));
    network.cut('n1');
    network.handlers.send({ number: 2, packet: new Uint8Array(1) }, callAt(2));
    expect(String(network.describeUnsent('n1'))).toContain('For packet 2: n1 called network.send at 2.0 ms');
  });

  it('counts the failed attempts at a packet for each boot', () => {
    const network = new Switch('n1', () => 1);
    const sends = (boot: number): string => String(network.describeSends({ node: 'n1', boot }, 1));
    network.cut('n1');
    network.handlers.send({ number: 1, packet: new Uint8Array(1) }, callAt(2));
    expect(sends(1)).toContain("once, at 2.0 ms. The call failed, and n1 didn't retry.");
    network.handlers.send({ number: 1, packet: new Uint8Array(1) }, callAt(3));
    expect(sends(1)).toContain('2 times, most recently at 3.0 ms');
    expect(sends(2)).toContain('never called network.send');
  });

  it('says that a claim succeeded although the call failed', () => {
    const { storage } = makeStorage();
    storage.cut('n1', 'answers');
    storage.handlers.testAndSet(2, callAt(5));
    expect(String(storage.describeClaim('n1', 2))).toContain('took effect at 5.0 ms, but n1 was cut off');
  });

  it('says that a slow claim is being repeated', () => {
    const { storage } = makeStorage();
    storage.claimMs = 2_000;
    for (const atMs of [5, 1_005]) storage.handlers.testAndSet(2, callAt(atMs));
    expect(String(storage.describeClaim('n1', 2))).toContain('2 times, and an answer takes 2000 ms');
    expect([storage.isStillClaiming(1_000), storage.isStillClaiming(1_005)]).toEqual([true, false]);
  });

  it('says that a claim was lost', () => {
    const { storage } = makeStorage();
    for (const from of ['n2', 'n1']) storage.handlers.testAndSet(2, { ...callAt(5), from });
    expect(String(storage.describeClaim('n1', 2))).toContain('returned won: false to n1 at 5.0 ms');
    expect(String(storage.describeClaim('n2', 2))).not.toContain('won: false');
  });
});
