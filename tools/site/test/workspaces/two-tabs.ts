/*
 * Draws what a student does in two tabs, and checks the site against a model that knows only texts. The same actions
 * run on Node and in real browsers: each of them implements {@link Desk}.
 */
import * as fc from 'fast-check';
import { expect } from 'vitest';

/** A version as History lists it. */
export interface Listed {
  readonly text: string;
  readonly hasPassed: boolean;
  /** True unless History may thin it out. */
  readonly isKept: boolean;
}

/** What a student can do and see in one tab. The code is the text of one file. */
export interface Seat {
  text(): Promise<string>;
  /** Types a line at the end. */
  type(line: string): Promise<void>;
  /** Deletes the last characters. */
  erase(count: number): Promise<void>;
  /** Changes the code without waiting for anything, not even for the focus. */
  typeAtOnce(line: string): Promise<void>;
  /** Selects all, and pastes this text. */
  paste(text: string): Promise<void>;
  openFile(text: string): Promise<void>;
  /** Restores the entry of History that has this index. */
  restore(index: number): Promise<void>;
  test(): Promise<void>;
  /** Starts the tests, and stops them before the first has ended. */
  stop(): Promise<void>;
  /** Starts a question, types a line there, and returns to the lab. */
  answer(line: string): Promise<void>;
  reload(): Promise<void>;
  saysSaved(): Promise<boolean>;
  hasTick(): Promise<boolean>;
  /** The code of each stored run that has passed. */
  passingRuns(): Promise<(string | undefined)[]>;
  /** Newest first. */
  history(of: 'lab' | 'question'): Promise<Listed[]>;
}

/** Two tabs of one browser profile, on a lab with one step. */
export interface Desk {
  readonly seats: readonly [Seat, Seat];
  /** A long text. The step fails on it, and on all that begin with it. */
  readonly starter: string;
  /** The step passes on all texts that begin with this one. */
  readonly solved: string;
  setFull(isFull: boolean): Promise<void>;
  /** Deletes the site's data while both tabs are open. */
  clear(): Promise<void>;
  /** Moves the clock. */
  wait(ms: number): Promise<void>;
  /** Lets both tabs try to save, and hear of each other. */
  settle(): Promise<void>;
}

const PLAIN = [
  'type',
  'erase',
  'paste',
  'clear',
  'test',
  'stop',
  'answer',
  'reload',
  'type and reload',
  'type in both',
] as const;

/** One thing that happens. */
export type Action = { readonly tab: 0 | 1 } & (
  | { readonly kind: (typeof PLAIN)[number] }
  | { readonly kind: 'open'; readonly isSolved: boolean }
  | { readonly kind: 'restore'; readonly nth: number }
  | { readonly kind: 'storage'; readonly isFull: boolean }
  | { readonly kind: 'wait'; readonly minutes: number }
);

const tab = fc.constantFrom(0, 1);

/** Draws one action. */
export const ACTION: fc.Arbitrary<Action> = fc.oneof(
  { weight: 8, arbitrary: fc.record({ tab, kind: fc.constantFrom(...PLAIN) }) },
  { weight: 3, arbitrary: fc.record({ tab, kind: fc.constantFrom('type', 'test') }) },
  { weight: 2, arbitrary: fc.record({ tab, kind: fc.constant('open'), isSolved: fc.boolean() }) },
  { weight: 1, arbitrary: fc.record({ tab, kind: fc.constant('restore'), nth: fc.nat(9) }) },
  { weight: 2, arbitrary: fc.record({ tab, kind: fc.constant('storage'), isFull: fc.boolean() }) },
  {
    weight: 1,
    arbitrary: fc.record({ tab, kind: fc.constant('wait'), minutes: fc.constantFrom(3, 70, 3000) }),
  },
);

/** Does these actions, and checks the site after each of them. */
export async function play(desk: Desk, actions: readonly Action[]): Promise<void> {
  const model = new Model(desk);
  // The end makes room, and types after a long time, so that History thins all that it may.
  const end: Action[] = [
    { tab: 0, kind: 'storage', isFull: false },
    { tab: 0, kind: 'wait', minutes: 10_000 },
    { tab: 0, kind: 'type and reload' },
  ];
  for (const action of [...actions, ...end]) {
    await model.act(action);
    await desk.settle();
    await model.checkTabs();
  }
  await model.checkHistory();
}

class Model {
  readonly #desk: Desk;
  /** The text in each tab. */
  readonly #shown: [string, string];
  /** The last text of each tab that has made changes which the other hasn't seen. */
  readonly #unshared = new Map<number, string>();
  /** The tabs that have failed to save something. */
  readonly #failed = new Set<number>();
  /** The texts that were tested, in order. */
  readonly #tested: string[] = [];
  /** How many of them were tested before History was last deleted. */
  #forgotten = 0;
  /** The texts that a restore, an opened file or a paste has replaced. */
  readonly #replaced = new Set<string>();
  /** The lines that were typed and not erased. */
  readonly #lines = { lab: new Set<string>(), question: new Set<string>() };
  #count = 0;
  #isFull = false;

  constructor(desk: Desk) {
    this.#desk = desk;
    this.#shown = [desk.starter, desk.starter];
  }

  async act(action: Action): Promise<void> {
    const { tab } = action;
    const [seat, before] = [this.#desk.seats[tab], this.#shown[tab]];
    switch (action.kind) {
      case 'type':
        return seat.type(this.#typeIn(tab));
      case 'type and reload':
        await seat.typeAtOnce(this.#typeIn(tab));
        return this.#reload(tab);
      case 'type in both':
        return this.#typeInBoth();
      case 'erase': {
        const [line] = /\/\/t\d+;\n$/.exec(before) ?? [];
        if (line === undefined) return;
        this.#lines.lab.delete(line);
        this.#change(tab, before.slice(0, -line.length));
        return seat.erase(line.length);
      }
      case 'paste':
        this.#replace(
          tab,
          ''.padEnd(before.length - 1, `//p${++this.#count}, pasted from elsewhere\n`) + '\n',
        );
        return seat.paste(this.#shown[tab]);
      case 'clear':
        return this.#clear();
      case 'open':
        this.#replace(
          tab,
          `${action.isSolved ? this.#desk.solved : this.#desk.starter}//o${++this.#count}\n`,
        );
        return seat.openFile(this.#shown[tab]);
      case 'restore': {
        const others = [...(await seat.history('lab')).entries()].filter(([, { text }]) => text !== before);
        const [index, version] = others[action.nth % others.length] ?? [];
        if (index === undefined || version === undefined) return;
        this.#replace(tab, version.text);
        return seat.restore(index);
      }
      case 'test':
        this.#tested.push(before);
        if (this.#isFull) this.#failed.add(tab);
        return seat.test();
      case 'stop':
        return seat.stop();
      case 'answer':
        return seat.answer(this.#newLine('question'));
      case 'reload':
        return this.#reload(tab);
      case 'storage':
        this.#isFull = action.isFull;
        return this.#desk.setFull(action.isFull);
      case 'wait':
        return this.#desk.wait(action.minutes * 60_000);
    }
  }

  async checkTabs(): Promise<void> {
    const { seats } = this.#desk;
    const texts = [await seats[0].text(), await seats[1].text()] as const;
    if (this.#isFull) {
      expect(texts, 'each tab keeps its text').toEqual(this.#shown);
      for (const tab of this.#failed)
        expect(await seats[tab]?.saysSaved(), 'the failure is shown').toBe(false);
      return;
    }
    expect(texts[1], 'the tabs agree').toBe(texts[0]);
    expect(this.#candidates(0), 'the last change is the current code').toContain(texts[0]);
    this.#shown.fill(texts[0]);
    this.#unshared.clear();
    this.#failed.clear();
    // The current code's own result decides, and otherwise the last one.
    const decisive = this.#tested.includes(texts[0]) ? texts[0] : this.#tested.at(-1);
    // Deleted data takes the code of the earlier runs with it, and those runs that decided nothing at the time.
    const known = this.#tested.slice(this.#forgotten);
    const deciding = known.includes(texts[0]) ? [decisive] : [decisive, this.#tested.at(-1)];
    const ticks = deciding.map((text) => this.#passes(text));
    for (const seat of seats) {
      expect(await seat.saysSaved(), 'saving works').toBe(true);
      expect(ticks, 'the tick is true').toContain(await seat.hasTick());
      const behind = (await seat.passingRuns()).filter(
        (text) => typeof text === 'string' || this.#forgotten === 0,
      );
      if (this.#passes(decisive) && known.includes(decisive ?? ''))
        expect(behind, 'the tick has its run').toContain(decisive);
      expect(this.#tested.filter((text) => this.#passes(text))).toEqual(expect.arrayContaining(behind));
    }
  }

  async checkHistory(): Promise<void> {
    const [first, second] = this.#desk.seats;
    const lab = await first.history('lab');
    expect(await second.history('lab'), 'the tabs have one History').toEqual(lab);
    const textsOf = (versions: readonly Listed[]): string[] => versions.map(({ text }) => text);
    expect(new Set(textsOf(lab.filter(({ hasPassed }) => hasPassed))), 'what passed is kept').toEqual(
      new Set(this.#tested.slice(this.#forgotten).filter((text) => this.#passes(text))),
    );
    expect(textsOf(lab.filter(({ isKept }) => isKept)), 'what was replaced is kept').toEqual(
      expect.arrayContaining([...this.#replaced]),
    );
    for (const of of ['lab', 'question'] as const) {
      const lasting = textsOf((await first.history(of)).filter(({ isKept }, i) => isKept || i === 0)).join();
      const lost = [...this.#lines[of]].filter((line) => !lasting.includes(line));
      expect(lost, `no line of the ${of} is lost`).toEqual([]);
    }
    for (const line of this.#lines.question) expect(textsOf(lab).join()).not.toContain(line);
  }

  #passes(text: string | undefined): boolean {
    return text?.startsWith(this.#desk.solved) === true;
  }

  /** If both tabs have made changes without seeing each other's, either may become the current code. */
  #candidates(tab: 0 | 1): string[] {
    return this.#unshared.size === 0 ? [this.#shown[tab]] : [...this.#unshared.values()];
  }

  #newLine(of: 'lab' | 'question'): string {
    const line = `//t${++this.#count};\n`;
    this.#lines[of].add(line);
    return line;
  }

  #typeIn(tab: 0 | 1): string {
    const line = this.#newLine('lab');
    this.#change(tab, this.#shown[tab] + line);
    return line;
  }

  async #typeInBoth(): Promise<void> {
    const before = this.#shown[0];
    const [first, second] = [this.#typeIn(0), this.#typeIn(1)];
    await Promise.all([this.#desk.seats[0].typeAtOnce(first), this.#desk.seats[1].typeAtOnce(second)]);
    // In a real browser, one tab may be quick enough to see the other's line.
    if (!this.#isFull) this.#unshared.set(2, before + first + second).set(3, before + second + first);
  }

  /** History is gone afterwards. The current code and the ticks must stay, also in the workspace that isn't open. */
  async #clear(): Promise<void> {
    await this.act({ tab: 0, kind: 'storage', isFull: false });
    await this.#desk.settle();
    await this.checkTabs();
    for (const of of ['lab', 'question'] as const) {
      const [current] = await this.#desk.seats[0].history(of);
      for (const line of this.#lines[of])
        if (current?.text.includes(line) !== true) this.#lines[of].delete(line);
    }
    this.#replaced.clear();
    this.#forgotten = this.#tested.length;
    await this.#desk.clear();
  }

  #replace(tab: 0 | 1, text: string): void {
    // History always offers the starter.
    if (this.#shown[tab] !== this.#desk.starter) this.#replaced.add(this.#shown[tab]);
    this.#change(tab, text);
  }

  #change(tab: 0 | 1, text: string): void {
    this.#shown[tab] = text;
    this.#unshared.set(tab, text);
    if (this.#isFull) this.#failed.add(tab);
  }

  async #reload(tab: 0 | 1): Promise<void> {
    const seat = this.#desk.seats[tab];
    await seat.reload();
    const text = await seat.text();
    // A tab finds what the other has failed to save only if the journal is in the storage that they share.
    const own = this.#unshared.has(tab) ? [] : [this.#shown[tab]];
    expect([...own, ...this.#candidates(tab)], 'a reload keeps the text').toContain(text);
    this.#shown[tab] = text;
  }
}
