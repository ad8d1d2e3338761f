import { posix } from 'node:path';
import { ERRNO, unlessFailing } from '../../files/file-system.ts';
import { fromPayload, signatureOf, toPayload, type Handlers, type Service } from '../../run/handlers.ts';
import { INPUT } from '../../run/protocol.ts';
import { quoted } from './steps.ts';
import type { Process, GuestRequest } from './process.ts';
import { say } from './words.ts';

/** net/rpc has no timeout. */
const FOREVER = { timeoutMs: 36_000_000 };
/** The reasons for a failed call; see guest/net/rpc. */
const [REFUSED, PEER_ENDED] = [1, 2];
/** An error travels as a reply with this field, because many solutions return one to say "no task yet". */
const ERROR = '(error)';
/** The error of a call whose handler's process has ended. */
export const CLOSED = 'the process has exited';
/** MIT allows polling without a pause, which would take hours to simulate. Such a process gets slower, down to this. */
const SLOWEST_MS = 100;

/** The sockets and RPCs of one process. */
export class Calls {
  readonly #process: Process;
  readonly #handlers: Handlers = new Map();
  readonly #service = Object.create(null) as Service;
  readonly #open = new Map<number, { readonly shape: string; readonly reply: (payload: unknown) => void }>();
  /** The requests that arrived before the process accepted connections. */
  #backlog: (() => void)[] | undefined = [];
  #requests = 0;
  #latest = { sentMs: 0, reply: '' };

  constructor(process: Process) {
    this.#process = process;
  }

  /** Handles a message from guest/net. */
  ask(topic: string, question: GuestRequest): void {
    const { id, subject, data } = question;
    const { job } = this.#process;
    switch (topic) {
      case 'listen':
        return this.#listen(question);
      case 'accept':
        for (const start of this.#backlog ?? []) this.#process.context.host.clock.after(0, start);
        return (this.#backlog = undefined);
      case 'close':
        job.listeners.delete(this.#addressOf(question));
        return unlessFailing(() => job.folder.files.remove(this.#addressOf(question), 'file'));
      case 'dial':
        return this.#dial(question);
      case 'register':
        return this.#register(question);
      case 'call':
        return this.#call(question);
      case 'reply':
      case 'refuse': {
        const open = this.#open.get(id);
        this.#open.delete(id);
        return open?.reply(topic === 'reply' ? toPayload(data, subject, open.shape) : { [ERROR]: data });
      }
      case 'kept':
        return job.warn(say('gob/kept', { field: subject }));
      case 'failed':
        if (/\b(?:gob|rpc): /.test(data))
          job.warn(say('call failed', { method: subject, error: quoted(data) }));
    }
  }

  /** Fails the calls that the process hasn't answered. */
  disconnect(): void {
    for (const { reply } of this.#open.values()) reply({ [ERROR]: CLOSED });
  }

  /** All processes are on one machine, so only the port of a TCP address matters. */
  #addressOf({ subject, data }: GuestRequest): string {
    return subject === 'unix' ? posix.resolve(this.#process.command.folder, data) : data.replace(/^.*:/, ':');
  }

  #listen(question: GuestRequest): void {
    const { listeners, folder } = this.#process.job;
    const isUnix = question.subject === 'unix';
    const address = this.#addressOf(question).replace(/^:0?$/, `:${40_000 + listeners.size}`);
    if (isUnix ? folder.find(address) !== undefined : listeners.get(address)?.isRunning === true)
      return question.answer({ error: ERRNO.EADDRINUSE });
    if (isUnix && unlessFailing(() => folder.files.create(address, 'file')) === undefined)
      return question.answer({ error: ERRNO.ENOENT });
    listeners.set(address, this.#process);
    this.#process.context.host.serve(this.#service);
    question.answer({ data: isUnix ? question.data : address });
  }

  #dial(question: GuestRequest): void {
    const { listeners, folder } = this.#process.job;
    const address = this.#addressOf(question);
    const listener = listeners.get(address);
    const isMissing = question.subject === 'unix' && folder.find(address) === undefined;
    if (!isMissing && listener?.isRunning === true)
      return question.answer({ data: String(listener.command.pid) });
    const step = { kind: 'call', subject: address } as const;
    this.#process.schedule(step, undefined, question.lines, this.#pace(address), () =>
      question.answer({ error: isMissing ? ERRNO.ENOENT : ERRNO.ECONNREFUSED }),
    );
  }

  #register({ subject: name, data }: GuestRequest): void {
    const signature = signatureOf(data);
    this.#handlers.set(name, signature);
    this.#service[name] = (payload) =>
      new Promise((resolve) => {
        if (!this.#process.isRunning) return resolve({ [ERROR]: CLOSED });
        const returned = this.#process.context.code?.handler();
        const reply = (result: unknown): void => {
          if (this.#process.isRunning) returned?.(this.#process.go.marks?.takeReturn() ?? []);
          resolve(result);
        };
        const id = ++this.#requests;
        this.#process.go.races.serving(id, name, payload);
        const request = INPUT.processRequest(id, name, fromPayload(payload, signature.argsShape));
        const start = (): void => this.#process.go.send(request);
        this.#open.set(id, { shape: signature.replyShape, reply });
        if (this.#backlog === undefined) start();
        else this.#backlog.push(start);
      });
  }

  #call(question: GuestRequest): void {
    const process = this.#process;
    const { lines, data } = question;
    const [method = '', shape = '', pid] = question.subject.split('\t');
    const step = { kind: 'call', subject: method } as const;
    const ended = (): void => question.answer({ error: PEER_ENDED });
    const ms = this.#pace(`${method} ${data} ${this.#latest.reply}`.slice(0, 1000));
    process.schedule(step, process.job.faultAt(process, step), lines, ms, () => {
      const peer = process.job.processes.find(({ command }) => String(command.pid) === pid);
      if (peer?.isRunning !== true) return ended();
      const signature = peer.calls.#handlers.get(method);
      if (signature === undefined)
        return question.answer({ error: REFUSED, data: `rpc: can't find method ${method}` });
      const replied = (payload: unknown): void => {
        const error = (payload as Partial<Record<string, string>> | null)?.[ERROR];
        if (error !== undefined)
          return error === CLOSED ? ended() : question.answer({ error: REFUSED, data: error });
        const reply = fromPayload(payload, signature.replyShape);
        this.#latest.reply = reply.data;
        question.answer(reply);
      };
      const call = process.context.host.peer<Service>(peer.node)[method];
      const args = toPayload(data, shape, signature.argsShape);
      process.go.races.sending(question.id, peer.node, method, args);
      process.go.from(lines, () => void call?.(args, FOREVER).then(replied, ended));
    });
  }

  /** Returns how long a call must wait. Calls that all differ may be moving data, so far more of them are free. */
  #pace(what: string): number {
    const process = this.#process;
    const { now } = this.#process.job.world;
    const excess = Math.max(process.repeats(what) - 12, process.repeats('') - 500);
    const ms = Math.max(0, Math.min(this.#latest.sentMs, now) + Math.min(5 * excess, SLOWEST_MS) - now);
    this.#latest.sentMs = now + ms;
    return ms;
  }
}
