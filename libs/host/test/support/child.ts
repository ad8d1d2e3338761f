import { fork } from 'node:child_process';
import type { ChildProcess } from 'node:child_process';
import type { Answer, Question } from './questions.ts';

/** A test's child process. It answers requests in any order. */
export class Child {
  readonly #process: ChildProcess;
  readonly #waiting = new Map<
    number,
    { resolve: (value: unknown) => void; reject: (error: Error) => void }
  >();
  #ids = 0;
  #output = '';
  /** Resolves when the process has ended. */
  readonly ended: Promise<void>;
  #isEnded = false;

  /** Starts a program with plain `node`. Its first argument is `settings`, as JSON. */
  constructor(program: string, settings: unknown) {
    this.#process = fork(program, [JSON.stringify(settings)], {
      execArgv: ['--enable-source-maps'],
      // Keeps bigints, bytes, NaN and -0.
      serialization: 'advanced',
      stdio: ['ignore', 'pipe', 'pipe', 'ipc'],
    });
    this.#process.on('message', (answer) => this.#receive(answer as Answer));
    for (const stream of [this.#process.stdout, this.#process.stderr])
      stream?.on('data', (chunk) => (this.#output = (this.#output + String(chunk)).slice(-10_000)));
    this.ended = new Promise((resolve) => {
      this.#process.on('exit', () => {
        this.#isEnded = true;
        for (const { reject } of this.#waiting.values())
          reject(new Error(`the process has ended\n${this.#output}`));
        this.#waiting.clear();
        resolve();
      });
    });
  }

  /** True while it runs. */
  get isRunning(): boolean {
    return !this.#isEnded;
  }

  /** The end of its output. */
  get output(): string {
    return this.#output;
  }

  /** Rejects if the request fails or the process exits first. */
  ask<T>(name: string, argument?: unknown): Promise<T> {
    if (this.#isEnded) return Promise.reject(new Error(`the process has ended\n${this.#output}`));
    const question: Question = { id: this.#ids++, name, argument };
    return new Promise((resolve, reject) => {
      this.#waiting.set(question.id, { resolve: resolve as (value: unknown) => void, reject });
      this.#process.send(question, (error) => {
        if (error !== null) this.#receive({ id: question.id, error: error.message });
      });
    });
  }

  /** Kills the process with SIGKILL. */
  async kill(): Promise<void> {
    this.#process.kill('SIGKILL');
    await this.ended;
  }

  #receive(answer: Answer): void {
    const waiting = this.#waiting.get(answer.id);
    this.#waiting.delete(answer.id);
    if ('error' in answer) waiting?.reject(new Error(answer.error));
    else waiting?.resolve(answer.value);
  }
}
