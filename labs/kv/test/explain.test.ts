import type { StoreInput, StoreOutput } from '@lockstep/linearizability';
import type { FailedRun } from '@lockstep/test-harness/explain';
import { Lcg } from '@lockstep/test-harness/services';
import { describe, expect, it } from 'vitest';
import { explainStore } from '../explain/index.ts';
import type { KvObservation } from '../src/seen.ts';

interface Sender {
  readonly client?: string;
  /** What the request says about its clerk and its number. */
  readonly ids?: object;
}

/** Writes the record of a store whose messages look nothing like the reference's. */
class Story {
  readonly facts: object[] = [];
  #index = 0;

  add(node: string, fact: object): object {
    const stamped = { node, atMs: this.facts.length, event: this.facts.length, ...fact };
    this.facts.push(stamped);
    return stamped;
  }

  see(node: string, seen: object): void {
    this.add(node, { kind: 'seen', seen });
  }

  /** Calls an operation, and returns its later steps. */
  call(
    input: StoreInput,
    to = 'n1',
    { client = 'c1', ids = { who: 'clerk-7', nr: this.facts.length } }: Sender = {},
  ): { log(): void; end(output: StoreOutput): void; abandon(): void } {
    const id = this.facts.length;
    const value = { ...ids, what: Object.values(input) };
    this.see('c1', { kind: 'called', id, client, input });
    const call = this.add('c1', { kind: 'sent', to, scope: 'kv', method: 'do', value });
    const received = this.add(to, { kind: 'received', call });
    Object.assign(call, { received });
    return {
      log: () => void this.add('n1', { kind: 'applied', index: ++this.#index, command: value }),
      abandon: () => this.see('c1', { kind: 'abandoned', id }),
      end: (output) => {
        const reply = this.add(to, { kind: 'replied', call, received, value: [output] });
        Object.assign(call, {
          reply,
          returned: this.add('c1', { kind: 'returned', call, reply, isInTime: true }),
        });
        this.see('c1', { kind: 'returned', id, output });
      },
    };
  }

  run(input: StoreInput, output: StoreOutput, sender?: Sender): void {
    const operation = this.call(input, 'n1', sender);
    operation.log();
    operation.end(output);
  }

  explain(violation: object = {}, endMs = this.facts.length - 1, settings: object = {}): string {
    const run = {
      facts: [...this.facts],
      endMs,
      servers: ['n1', 'n2', 'n3'],
      settings,
      violation: { kind: 'safety', ...violation },
    };
    const findings = [...explainStore(run as unknown as FailedRun<KvObservation>)];
    const rows = findings.flatMap(({ evidence = [] }) => evidence);
    const sentences = [findings.find(({ summary }) => summary)?.summary, ...rows];
    return sentences
      .flatMap((one) => (!one ? [] : String('sentence' in one ? one.sentence : one)))
      .join('\n');
  }
}

const append = (value: string): StoreInput => ({ op: 'append', key: 'k', value });
const get: StoreInput = { op: 'get', key: 'k' };

/** Plays concurrent operations with duplicates and lost clients. */
function randomStory(seed: number): Story {
  const [story, random] = [new Story(), new Lcg(seed)];
  const open: { input: StoreInput; steps: ReturnType<Story['call']>; output?: StoreOutput }[] = [];
  let entry = { value: '', version: 0 };
  const execute = (input: StoreInput): StoreOutput => {
    if (input.op === 'get') return entry;
    if (input.op === 'put-if' && input.version !== entry.version) return false;
    entry = { value: (input.op === 'append' ? entry.value : '') + input.value, version: entry.version + 1 };
    return entry.version;
  };
  for (let results = 0; results < 12;) {
    const [position, value] = [random.below(3), `<${story.facts.length}>`];
    const inputs: StoreInput[] = [
      append(value),
      { op: 'put', key: 'k', value },
      { op: 'put-if', key: 'k', value, version: entry.version },
    ];
    const [one, input] = [open[position], inputs[random.below(4)] ?? get];
    if (one === undefined) open.push({ input, steps: story.call(input) });
    else if (one.output === undefined || random.below(3) === 0) {
      one.steps.log();
      one.output ??= execute(one.input);
    } else {
      open.splice(position, 1);
      if (random.below(9) > 0) one.steps.end(one.output);
      results++;
    }
  }
  return story;
}

describe('a wrong result', () => {
  it('is not found in any correct history', () => {
    for (let seed = 1; seed <= 40; seed++)
      expect(randomStory(seed).explain(), `seed ${seed}`).not.toMatch(/twice|missed|no effect|rejected, but/);
  });

  it.each([
    [{ pairs: ['<a>'] }, '"clerk-7", appears nowhere'],
    [{ known: { 'clerk-7': 5 } }, 'has 5 at .known.clerk-7'],
  ])('names both entries of a repeated write, and the snapshot between them', (data, session) => {
    const story = new Story();
    const write = story.call(append('<a>'));
    write.log();
    story.see('n1', { kind: 'snapshot restored', index: 1, data });
    write.log();
    write.end(2);
    expect(story.explain()).toMatch(/ at index 1\.\n.* at index 2\./);
    expect(story.explain()).toContain(session);
  });

  it.each([
    [{}, 'c1 sent it again.'],
    [{ nr: 1 }, 'c1 sent it again, with the same ids.'],
  ])("mentions a retry's ids only if it has some", (ids, row) => {
    const story = new Story();
    const write = story.call(append('<a>'), 'n1', { ids });
    write.log();
    story.add('c1', { ...story.facts[1] });
    write.log();
    write.end(2);
    expect(story.explain()).toContain(row);
  });

  it("doesn't blame a duplicate that had no effect", () => {
    const story = new Story();
    const [first, second] = [story.call(append('<a>')), story.call(append('<b>'))];
    for (const [i, write] of [first, second].entries()) {
      write.log();
      write.end(i + 1);
    }
    first.log();
    second.log();
    story.run(get, { value: '<a><b><a>', version: 3 });
    expect(story.explain()).toContain("c1's append <a> took effect twice.");
  });

  describe('with a version that too few writes could have made', () => {
    /** Two appends succeed, and the log has a harmless copy of the first one before the second. */
    function begin(story: Story): ReturnType<Story['call']>[] {
      return ['<a>', '<b>'].map((value, i) => {
        const write = story.call(append(value));
        for (let copies = 2 - i; copies > 0; copies--) write.log();
        write.end(i + 1);
        return write;
      });
    }

    it.each([
      [2, /^c1's putIf <p> was rejected before it was in the log(?![^]*append <b>)/],
      [1, /^(?![^]*(putIf|<a>))n1 applied append <b>/],
    ])('blames a late copy of a rejected putIf only if its version could match (%i)', (version, report) => {
      const story = new Story();
      const rejected = story.call({ op: 'put-if', key: 'k', value: '<p>', version });
      rejected.end(false);
      const [, second] = begin(story);
      rejected.log();
      second?.log();
      story.run(append('<c>'), 4);
      expect(story.explain()).toMatch(report);
    });

    it('says so if several duplicates may have made it', () => {
      const story = new Story();
      for (const write of begin(story)) write.log();
      story.run(append('<c>'), 4);
      expect(story.explain()).toMatch(/^2 writes had a duplicate[^]*<b>[^]*<a>/);
    });
  });

  it('says how far the server of a stale read had got', () => {
    const story = new Story();
    story.run(append('<a>'), 1);
    story.call(get, 'n2').end({ value: '', version: 0 });
    expect(story.explain()).toContain('n2 had applied the log only up to index 0');
  });

  it('shows a change of leader while a request waited, even without a log to read', () => {
    const story = new Story();
    story.see('n1', { kind: 'status', term: 1, isLeader: true });
    const read = story.call(get);
    story.see('n2', { kind: 'status', term: 2, isLeader: true });
    story.see('n1', { kind: 'status', term: 2, isLeader: false });
    read.end({ value: '<a>', version: 1 });
    expect(story.explain()).toMatch(
      /^n1 received c1's get\("k"\) in term 1.*\nn2 became the leader of term 2/,
    );
  });

  it('says that a later leader reused the index of an acknowledged write', () => {
    const story = new Story();
    const [other, write] = [story.call(append('<a>'), 'n2'), story.call(append('<b>'))];
    story.add('n1', {
      kind: 'seen',
      atMs: story.facts.length - 1,
      seen: { kind: 'started', index: 1, term: 1 },
    });
    story.see('n2', { kind: 'started', index: 1, term: 2 });
    other.log();
    write.end(1);
    expect(story.explain()).toMatch(
      /^n1 answered c1's append <b>, but a later leader had replaced its entry at index 1/,
    );
  });
});

describe('a write without effect', () => {
  /** Clerk a writes twice. Then clerk b writes, and the server ignores that. */
  function openingOf(idsOf: (clerk: string, number: number) => object): string {
    const story = new Story();
    const from = (client: string, number: number): Sender => ({ client, ids: idsOf(client, number) });
    story.run(append('<a>'), 1, from('a', 1));
    story.run(append('<b>'), 2, from('a', 2));
    story.run(append('<c>'), 2, from('b', 1));
    return story.explain().split('\n')[0] ?? '';
  }

  it.each<(clerk: string, number: number) => object>([
    (_, number) => ({ Clerk: 3, Number: number }),
    (_, number) => ({ header: { clientId: 'c1', seq: number } }),
    (_, number) => ({ ticket: `machine1/${number}` }),
  ])('leads to the other clerk with its id (design %#)', (idsOf) => {
    expect(openingOf(idsOf)).toMatch(
      /two clerks on c1 use the same id|has the same id and number as append <a>/,
    );
  });

  it('says if a restart lies between two clerks with one id', () => {
    const story = new Story();
    story.run(append('<a>'), 1, { client: 'c1.1.1', ids: { clerk: 3, number: 1 } });
    story.run(append('<b>'), 2, { client: 'c1.1.1', ids: { clerk: 3, number: 2 } });
    story.add('c1', { kind: 'crash' });
    story.run(append('<c>'), 2, { client: 'c1.2.1', ids: { clerk: 3, number: 1 } });
    expect(story.explain()).toMatch(/clerks on c1 use the same id before and after its restart/);
    expect(story.explain()).toContain('c1 sent append <c> with .clerk = 3');
  });

  it.each<(clerk: string, number: number) => object>([
    (clerk, number) => ({ Clerk: clerk.charCodeAt(0), Number: number, Acked: 0 }),
    (clerk, number) => ({ ticket: `${clerk}-random-${number}`, retries: 0 }),
    (_, number) => ({ ShardId: 4, Version: number }),
    () => ({}),
  ])("doesn't blame clerks that their requests tell apart, or that have no ids (design %#)", (idsOf) => {
    expect(openingOf(idsOf)).toContain('both succeeded in replacing the same version');
  });
});

it('reports snapshots that differ, but not those whose maps are in another order', () => {
  const story = new Story();
  const take = (node: string, ...keys: string[]): void =>
    story.see(node, { kind: 'snapshot taken', index: 4, data: { pairs: keys.map((key) => [key, 1]) } });
  take('n1', 'a', 'b');
  take('n2', 'b', 'a');
  expect(story.explain()).toBe('');
  take('n3', 'a');
  expect(story.explain()).toContain('compared with n1\'s, lacks ["b", 1] in .pairs[1]');
});

it('says where a long result differs from the right one, because a quote has only its ends', () => {
  const story = new Story();
  const [start, end] = [`<${'s'.repeat(30)}>`, `<${'e'.repeat(30)}>`];
  for (const [i, value] of [start, '<m>', end].entries()) story.run(append(value), i + 1);
  story.run(get, { value: start + end, version: 3 });
  expect(story.explain({}, undefined, { isAlone: true })).toMatch(
    /^c1's get\("k"\) returned a result that lacks <m>/,
  );
});

it('says that a clerk has stopped retrying', () => {
  const story = new Story();
  story.call(get);
  const lead = { kind: 'stall', sinceMs: 0, waiting: ['c1'] };
  expect(story.explain({ kind: 'liveness', lead }, 5000)).toContain('its clerk stopped resending it');
});

it("doesn't claim that a clerk sent nothing, if its requests don't show the operation", () => {
  const story = new Story();
  story.see('c1', { kind: 'called', id: 0, client: 'c1', input: get });
  story.add('c1', { kind: 'sent', atMs: 3000, to: 'n1', scope: 'kv', method: 'open', value: {} });
  const lead = { kind: 'stall', sinceMs: 0, waiting: ['c1'] };
  expect(story.explain({ kind: 'liveness', lead }, 5000)).toMatch(/keeps calling[^]*c1 sent kv\.open/);
});

it('says when a forgotten clerk had last written', () => {
  const story = new Story();
  story.run(append('<a>'), 1);
  story.call(append('<b>')).abandon();
  expect(story.explain({ property: 'contract' })).toContain(
    'append <b> threw OutcomeUnknown, although only 0 other clerks had written',
  );
});

it('lists the steps that gave a lock two holders', () => {
  const story = new Story();
  story.see('c2', { kind: 'doubted', key: 'k' });
  story.see('c2', { kind: 'acquired', lock: 'k' });
  story.run({ op: 'put-if', key: 'k', value: 'me', version: 0 }, 1);
  story.see('c1', { kind: 'acquired', lock: 'k' });
  expect(story.explain({ property: 'mutual exclusion' })).toMatch(
    /c2 got OutcomeUnknown.*\n.* on c2\n.* created version 1\n.* on c1$/,
  );
});
