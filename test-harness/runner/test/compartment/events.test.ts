import { describe, expect, it } from 'vitest';
import { logsOf, logsOfBody, runOne } from '../run/echo.ts';

/** Each program calls `log` with what it sees. It must see the same in the sandbox as in Node. */
const PROGRAMS = {
  'listeners run in order, once each, and with their target': `
    const target = new EventTarget();
    function first(event) { log('first', this === target, event.target === target); }
    for (const options of [undefined, {}, true]) target.addEventListener('a', first, options);
    target.addEventListener('a', { handleEvent(event) { log('object', event.type); } });
    target.addEventListener('b', () => log('other'));
    target.addEventListener('a', () => log('once'), { once: true });
    target.addEventListener('c', (event) => log(event.eventPhase, event.currentTarget === target));
    target.dispatchEvent(new Event('c'));
    const event = new Event('a');
    log(target.dispatchEvent(event), event.currentTarget, event.eventPhase, event.isTrusted, event.composedPath());
    target.removeEventListener('a', first, { capture: true });
    target.dispatchEvent(event);`,
  'a listener can remove a later one, stop the rest, or cancel the event': `
    const target = new EventTarget();
    const removed = () => log('removed');
    target.addEventListener('a', () => target.removeEventListener('a', removed));
    target.addEventListener('a', removed);
    target.addEventListener('a', (event) => { event.preventDefault(); event.stopImmediatePropagation(); });
    target.addEventListener('a', () => log('stopped'));
    log([false, true].map((cancelable) => target.dispatchEvent(new Event('a', { cancelable }))));`,
  'a signal removes a listener': `
    const [target, controller] = [new EventTarget(), new AbortController()];
    target.addEventListener('a', () => log('called'), { signal: controller.signal });
    target.dispatchEvent(new Event('a'));
    controller.abort();
    target.addEventListener('a', () => log('too late'), { signal: controller.signal });
    target.dispatchEvent(new Event('a'));`,
  'targets and events can be extended': `
    class Elected extends CustomEvent { constructor(term) { super('elected', { detail: term }); } }
    class Node extends EventTarget { elect() { this.dispatchEvent(new Elected(3)); } }
    const node = new Node();
    node.addEventListener('elected', (event) => log(event.detail, event instanceof Elected, event instanceof Event));
    node.elect();
    log(new CustomEvent('a').detail, Event.AT_TARGET, Event.name);`,
  'onabort is called among the listeners, once': `
    const controller = new AbortController();
    const { signal } = controller;
    signal.onabort = () => log('replaced');
    signal.addEventListener('abort', (event) => log(event.type, event.isTrusted, signal.aborted));
    signal.onabort = () => log('handler');
    controller.abort();
    controller.abort('again');
    const { reason } = signal;
    log(reason.name, reason.code, reason.message, reason instanceof DOMException, reason instanceof Error);
    log(signal instanceof AbortSignal, signal instanceof EventTarget, AbortSignal.abort(null).reason);`,
  'any follows its first source, after that source': `
    const [one, other] = [new AbortController(), new AbortController()];
    const any = AbortSignal.any([one.signal, other.signal]);
    const nested = AbortSignal.any([any]);
    nested.onabort = () => log('nested', nested.reason);
    any.onabort = () => log('any', any.reason);
    other.signal.onabort = () => log('source', any.aborted, nested.aborted);
    other.abort('why');
    one.abort('later');
    log(AbortSignal.any([new AbortController().signal, one.signal]).reason, AbortSignal.any([]).aborted);`,
  'an exception has a name, a code and a cause': `
    const error = new DOMException('lost', { name: 'TimeoutError', cause: 1 });
    log(String(error), error.code, error.cause, new DOMException().name, DOMException.ABORT_ERR, error.DATA_CLONE_ERR);
    log(structuredClone(error).name, structuredClone(new Error('a', { cause: [2] })).cause);`,
  'atob and btoa convert bytes': `
    const name = (act) => { try { return act(); } catch (error) { return error.name; } };
    log(['YQ', ' Y W I= ', '/w==', 'Y', 'YQ=', '!', ''].map((text) => name(() => atob(text))));
    log(['a', '\\xff\\0', '\\u0100'].map((text) => name(() => btoa(text))));`,
  'a decoder takes a stream, and other encodings': `
    const [decoder, bytes] = [new TextDecoder(), new TextEncoder().encode('é')];
    log(decoder.decode(bytes.subarray(0, 1), { stream: true }), decoder.decode(bytes.subarray(1)));
    log(new TextDecoder('utf-16le').decode(new Uint16Array([0x4e2d])), new TextDecoder('latin1').encoding);`,
  'a clone can take a buffer over': `
    const buffer = new ArrayBuffer(2, { maxByteLength: 4 });
    const copy = structuredClone(buffer, { transfer: [buffer] });
    log(buffer.detached, copy.byteLength, copy.maxByteLength);`,
};

describe("the platform's classes behave as Node's do", () => {
  it.each(Object.entries(PROGRAMS))('%s', async (_, program) => {
    const expected: string[] = [];
    // oxlint-disable-next-line typescript/no-implied-eval -- the same text runs here and in the sandbox
    new Function('log', program)((...values: unknown[]) => expected.push(JSON.stringify(values)));
    const logs = await logsOfBody(
      `const log = (...values) => console.log(JSON.stringify(values)); ${program}`,
    );
    expect(expected).not.toEqual([]);
    expect(logs).toEqual(expected);
  });
});

describe("the node's clock", () => {
  it('times out a signal, stamps events and runs immediates', async () => {
    const logs = await logsOfBody(`
      const signal = AbortSignal.any([new AbortController().signal, AbortSignal.timeout(7)]);
      signal.onabort = (event) => console.log(signal.reason.name, event.timeStamp, new Event('a').timeStamp);
      const controller = new AbortController();
      controller.signal.onabort = (event) => console.log('aborted at', event.timeStamp);
      setTimeout(() => controller.abort(), 3);
      setTimeout(() => console.log('timer'), 0);
      setImmediate((word) => console.log(word, performance.now()), 'immediate');
      clearImmediate(setImmediate(() => console.log('never')));
      console.log(performance.timeOrigin + performance.now() === Date.now());`);
    expect(logs).toEqual(['true', 'immediate 0.1', 'timer', 'aborted at 3', 'TimeoutError 7 7']);
  });
});

it('a listener that throws crashes its node, after the other listeners have run', async () => {
  const row = await runOne(`export default () => {
    const target = new EventTarget();
    target.addEventListener('a', () => { throw new Error('careless'); });
    target.addEventListener('a', () => console.log('next'));
    target.dispatchEvent(new Event('a'));
    return {};
  };`);
  expect(row.verdict).toMatchObject({ status: 'fail', message: expect.stringContaining('careless') });
  expect(logsOf(row)).toEqual(['next']);
});

it("random values come from the node's seed", async () => {
  const body = `console.log(crypto.getRandomValues(new Uint8Array(16)).toHex());`;
  const [one] = await logsOfBody(body);
  expect(new Set(one).size).toBeGreaterThan(5);
  expect(await logsOfBody(body)).toEqual([one]);
});
