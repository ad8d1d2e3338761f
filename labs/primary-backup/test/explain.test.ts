import type { DiskRequest, Input } from '@lockstep/api';
import type {
  Explainer,
  Fact,
  ReceivedFact,
  RepliedFact,
  ReturnedFact,
  SentFact,
} from '@lockstep/test-harness/explain';
import type { Violation } from '@lockstep/test-harness/suite';
import { describe, expect, it } from 'vitest';
import { suspicion } from '../explain/channel.ts';
import { staleWrite, wrongPacket } from '../explain/outputs.ts';
import { divergence } from '../explain/replay.ts';
import { stall } from '../explain/stall.ts';
import type { PrimaryBackupObservation } from '../src/seen.ts';
import { broken } from '../src/words.ts';

type Facts = Fact<PrimaryBackupObservation>[];

const SERVERS = ['n1', 'n2', 'n3'];
const MAX_LAG = 1_000;
const TIMER: Input = { kind: 'timer' };
const PACKET = '01';

const stamp = (node: string, atMs: number) => ({ node, atMs, event: 1 });
const see = (node: string, atMs: number, seen: PrimaryBackupObservation): Facts => [
  { kind: 'seen', ...stamp(node, atMs), seen },
];
const device = (server: string) => ({ server, boot: 1, text: '' });
const crash = (node: string, atMs: number): Facts => [{ kind: 'crash', ...stamp(node, atMs) }];
const ran = (node: string, atMs: number, count: number): Facts => see(node, atMs, { kind: 'ran', count });
const role = (node: string, atMs: number, name: string, epoch = 1): Facts =>
  see(node, atMs, { kind: 'role', role: name, epoch });
const won = (server: string, atMs: number, epoch = 2): Facts =>
  see('', atMs, { kind: 'won', ...device(server), epoch });
const made = (node: string, atMs: number): Facts =>
  see(node, atMs, { kind: 'output-made', count: 50, number: 1, packet: PACKET });
const word = (value: number): Input => ({ kind: 'entropy', word: value });
/** Writes two sectors, so that it overlaps the next write. */
const write = (id: number): DiskRequest => ({
  id,
  operation: 'write',
  sector: 5 + id,
  sectors: 2,
  data: new Uint8Array(1024),
});

function use(node: string, atMs: number, name: string, args: unknown, error?: string): Facts {
  return [{ kind: 'used', ...stamp(node, atMs), name, args, ...(error && { error }) }];
}

/** n1 sends packet 1 to the clients. */
function sent(atMs: number): Facts {
  const seen = { kind: 'sent', ...device('n1'), number: 1, packet: PACKET } as const;
  return [...use('n1', atMs - 0.1, 'network.send', { number: 1 }), ...see('', atMs, seen)];
}

/** A server draws the input if it's a random word, runs to `count`, and injects it. */
function inject(node: string, atMs: number, count: number, input: Input): Facts {
  const drawn = input.kind === 'entropy' ? see(node, atMs, { kind: 'drawn', word: input.word }) : [];
  return [...drawn, ...ran(node, atMs, count), ...see(node, atMs, { kind: 'input', count, input })];
}

/** n1's machine is copied to n3. */
function copy(savedMs: number, restoredMs: number, outputs = 0): Facts {
  const state = { count: 0, outputs, hash: 'h' };
  return [
    ...see('n1', savedMs, { kind: 'saved', ...state }),
    ...see('n3', restoredMs, { kind: 'restored', ...state }),
  ];
}

function call(from: string, to: string, atMs: number, delayMs = 1): Facts {
  const content = { value: {}, bytes: 1 };
  const request: SentFact = {
    kind: 'sent',
    ...stamp(from, atMs),
    ...content,
    to,
    scope: '',
    method: 'log',
    deadlineMs: Infinity,
  };
  const received: ReceivedFact = { kind: 'received', ...stamp(to, atMs + delayMs), call: request };
  const reply: RepliedFact = { ...received, ...content, kind: 'replied', received, error: undefined };
  const returned: ReturnedFact = {
    kind: 'returned',
    ...stamp(from, reply.atMs + 1),
    call: request,
    reply,
    isInTime: true,
  };
  return [Object.assign(request, { received, reply, returned }), received, reply, returned];
}

const START = SERVERS.flatMap((node, i): Facts => [
  { kind: 'boot', ...stamp(node, 0) },
  ...see(node, 0, { kind: 'machine-on', guest: 'echo', maxLag: MAX_LAG }),
  ...role(node, 0, ['primary', 'backup'][i] ?? 'spare'),
]);

/** Explains a run that failed after a second. Returns the summary, the rows and the rule, one on each line. */
function explain(
  explainer: Explainer<PrimaryBackupObservation>,
  violation: Violation,
  ...steps: Facts[]
): string {
  const facts = [...START, ...steps.flat()].sort((a, b) => a.atMs - b.atMs);
  const run = {
    facts,
    timers: [],
    disks: new Map(),
    violation,
    endMs: 1_000,
    servers: SERVERS,
    settings: {},
  };
  return [...explainer(run)]
    .flatMap(({ summary, evidence = [], rule }) => [summary ?? '(no summary)', ...evidence, rule])
    .flatMap((one) => (one ? String(typeof one === 'object' && 'sentence' in one ? one.sentence : one) : []))
    .join('\n');
}

describe('a backup that diverges', () => {
  const diverges = (node: string): Violation => ({
    ...broken('deterministic replay/other input', { node, what: '', count: 0 }),
    node,
    lead: { kind: 'wrong input' },
  });
  const log = [inject('n1', 10, 100, word(1)), inject('n1', 20, 200, word(2))];

  it.each<[string, Facts[], RegExp]>([
    ['skips an input', [inject('n2', 30, 200, word(2))], /^The guest on n2 never got the random word 1/],
    [
      'injects too early',
      [inject('n2', 30, 90, word(1))],
      /^n2 injected .* at instruction 90, but .* only at 100/,
    ],
    [
      'injects too late',
      [inject('n2', 30, 110, word(1))],
      /^n2 ran its guest past instruction 100[^]*must stop its guest/,
    ],
    ['draws its own word', [inject('n2', 30, 100, word(9))], /^n2 gave its guest the random word 9 where n1/],
    [
      'repeats an input',
      [inject('n2', 30, 100, word(1)), inject('n2', 40, 100, word(1))],
      /^n2 injected the random word 1 a second time/,
    ],
  ])('is explained if it %s', (_, steps, report) => {
    expect(explain(divergence, diverges('n2'), ...log, ...steps)).toMatch(report);
  });

  it("isn't said to lack an input if its guest rejects what may be a duplicate", () => {
    const primary = [inject('n1', 10, 100, word(1)), inject('n1', 20, 100, { kind: 'timer' })];
    const rejected = see('n2', 40, { kind: 'rejected', input: 'entropy', id: 0 });
    const crashed: Violation = { kind: 'crash', property: 'no crash', message: '', node: 'n2' };
    expect(explain(divergence, crashed, ...primary, inject('n2', 30, 100, word(1)), rejected)).toMatch(
      /^n2 tried to inject an input of kind "entropy", but .* the timer[^]*n2 injected the random word 1/,
    );
  });

  it('is shown with the lines of the calls into the machines', () => {
    const from = (id: number, facts: Facts): Facts =>
      facts.map((fact) => ({ ...fact, lines: [{ id, name: `replica.ts:${id}` }] }));
    const steps = [
      from(7, inject('n1', 10, 100, word(1))),
      from(20, see('n2', 25, { kind: 'run-called', count: 40, until: 110 })),
      inject('n2', 30, 110, word(1)),
    ];
    expect(explain(divergence, diverges('n2'), ...steps)).toMatch(
      /n1 injected .* \(replica.ts:7\)[^]*n2 called machine.run\(110\) at instruction 40 \(replica.ts:20\)/,
    );
  });

  it('is shown with the request that overtook the missing input, or with the lack of any request', () => {
    const steps = [...log, inject('n2', 30, 200, word(2))];
    const calls = [call('n1', 'n2', 10, 50), call('n1', 'n2', 20)];
    expect(explain(divergence, diverges('n2'), ...steps, ...calls)).toContain('a later request first');
    expect(explain(divergence, diverges('n2'), ...steps)).toContain('n1 sent no request to n2');
  });

  it("isn't said to have skipped an input if it fires a timer of its own", () => {
    const steps = [...log, inject('n1', 25, 300, TIMER), inject('n2', 30, 50, TIMER)];
    expect(explain(divergence, diverges('n2'), ...steps)).toMatch(/^n2 gave its guest the timer interrupt/);
  });

  it('is traced to the copy if the missing input came before the restore', () => {
    const text = explain(divergence, diverges('n3'), ...log, copy(5, 15), inject('n3', 30, 200, word(2)));
    expect(text).toMatch(/n1 took a snapshot[^]*n3 restored[^]*every input after its snapshot/);
  });
});

describe('a packet that the live machine does not produce', () => {
  const lead = { kind: 'packet', number: 1 };
  const violation = broken('single-machine equivalence/other packet', { number: 1 }, { lead });

  it.each<[string, Facts[], RegExp]>([
    [
      'a reply to an earlier request',
      [call('n1', 'n2', 9.5), sent(20)],
      /^n1 sent packet 1 before n2 had acknowledged[^]*too old/,
    ],
    [
      'a reply from a spare',
      [call('n1', 'n3', 11), sent(20)],
      /^n1 sent packet 1 before n2 had acknowledged/,
    ],
    ["the backup's reply", [call('n1', 'n2', 11), sent(20)], /^n1 sent packet 1 .* after hearing from n2/],
    ['the takeover', [sent(40)], /^n1 sent packet 1 after n2 had won[^]*n1 never called storage.testAndSet/],
  ])('is explained if it went out after %s', (_, steps, report) => {
    expect(explain(wrongPacket, violation, made('n1', 10), won('n2', 30), ...steps)).toMatch(report);
  });

  it("isn't blamed on a primary that had won the right to go on alone", () => {
    const steps = [won('n1', 5), made('n1', 10), sent(20), won('n2', 30, 3)];
    expect(explain(wrongPacket, violation, ...steps)).toMatch(/^n2 took over without a copy/);
  });
});

describe('an output that breaks the Output Rule', () => {
  const lead = {
    kind: 'unacknowledged',
    node: 'n1',
    sinceMs: 10,
    atMs: 20,
    output: 'packet',
    number: 1,
    backups: ['n2'],
  };
  const violation = broken('output rule/too early', { node: 'n1', number: 1, backup: 'n2' }, { lead });
  const reportAfter = (...steps: Facts[]): string =>
    explain(wrongPacket, violation, call('n1', 'n2', 5), made('n1', 10), ...steps, sent(20));
  const failedCall = (atMs: number): Facts =>
    call('n1', 'n2', 1).flatMap((fact) =>
      fact.kind === 'sent' ? [{ kind: 'failed', ...stamp('n1', atMs), call: fact }] : [],
    );

  it('is shown with the last reply before it', () => {
    expect(reportAfter()).toMatch(/got the client's request[^]*its request of 5.0 ms, which is too old/);
  });

  it.each<[string, Facts, RegExp]>([
    [
      'the backup has crashed',
      crash('n2', 8),
      /n2 crashed[^]*n1 never called storage.testAndSet for number 2/,
    ],
    ["the backup doesn't answer", failedCall(15), /A call from n1 to n2 failed/],
    ['the claim has failed', use('n1', 15, 'storage.testAndSet', 2, 'cut'), /number 2, and the call failed/],
  ])('is a missing claim if %s', (_, step, evidence) => {
    expect(reportAfter(step)).toMatch(
      /^n1 released packet 1 .* hadn't won epoch 2[^]*wins the next epoch itself/,
    );
    expect(reportAfter(step)).toMatch(evidence);
  });

  it("isn't a missing claim if the backup has answered or joined since", () => {
    const joined = see('', 4, { kind: 'has-backup', ...device('n1'), backups: ['n2'] });
    expect(reportAfter(failedCall(3))).not.toContain('epoch');
    expect(reportAfter(crash('n2', 2), joined)).not.toContain('epoch');
  });
});

describe('a lost packet', () => {
  const violation = broken(
    'no packet lost/never out',
    { number: 1 },
    { lead: { kind: 'packet', number: 1 } },
  );
  const replayed = [made('n2', 20), won('n2', 30)];
  const failed = (node: string, atMs: number): Facts => use(node, atMs, 'network.send', { number: 1 }, 'cut');

  it.each<[string, Facts[], RegExp]>([
    ['its primary', [], /^The primary n1 has .* never sent it/],
    ['a takeover', replayed, /^The old primary never sent packet 1[^]*A primary reports .* Its backup keeps/],
    ['a copy', [copy(15, 20, 1), won('n3', 30)], /^Packet 1 hadn't gone out when[^]*A copy must include/],
    [
      "the old primary's failed call",
      [...replayed, failed('n1', 11)],
      /the call failed[^]*the primary retries/,
    ],
    [
      "the new primary's failed call",
      [...replayed, failed('n2', 31)],
      /^The primary n2 has[^]*the call failed\.$/,
    ],
  ])('is traced to %s', (_, steps, report) => {
    expect(explain(wrongPacket, violation, made('n1', 10), ...steps)).toMatch(report);
  });
});

it('a write that replaces a later one is named', () => {
  const violation = broken('one disk/wrong sector', { sector: 7 });
  const writes = (...ids: number[]): Facts[] =>
    ids.map((id, i) => {
      const completion = { kind: 'disk', id, ok: true } as const;
      return see('', 10 + i, { kind: 'disk-done', ...device('n1'), request: write(id), completion });
    });
  expect(explain(staleWrite, violation, ...writes(1, 2, 1))).toMatch(
    /^n1 issued the old write 1, .* write 2 in sector 7/,
  );
  expect(explain(staleWrite, violation, ...writes(1, 2, 2))).toBe('');
});

it("a needless failover is shown with the peer's silence, whatever a spare has sent", () => {
  const lead = { kind: 'suspicion', node: 'n2', atMs: 300 };
  const violation = broken('stability/went live needlessly', { live: 'n2' }, { kind: 'liveness', lead });
  expect(explain(suspicion, violation, call('n1', 'n2', 99), call('n3', 'n2', 290))).toMatch(
    /^n2 gave up on n1 after 200.0 ms[^]*neither n2 nor n1 sent a request/,
  );
});

describe('a service that has stalled', () => {
  const silence = broken('availability/no address', {}, { kind: 'liveness' });
  const takeover = [crash('n1', 10), won('n2', 20)];
  const cut: Facts = [{ kind: 'cut', ...stamp('n1', 5), unreachable: ['n2'] }];

  it.each<[string, Facts[], RegExp]>([
    [
      'nobody takes over',
      [crash('n1', 10)],
      /^The primary n1 stopped[^]*n2 never called storage.testAndSet for number 2/,
    ],
    ['the winner stays a backup', takeover, /^n2 holds epoch 2, but its status\(\)[^]*"backup"/],
    [
      'the address stays behind',
      [...takeover, role('n2', 21, 'primary', 2)],
      /doesn't have the service's address[^]*never called network.announce/,
    ],
    [
      'the pair is split',
      [cut, made('n1', 10)],
      /^\(no summary\)\nn1 never called storage.testAndSet.*\nn2 never/,
    ],
    [
      'the backup is gone',
      [crash('n2', 5), made('n1', 10)],
      /has no running backup[^]*n1 never called storage.testAndSet/,
    ],
    ['a packet is held', [made('n1', 10)], /^n1 hasn't sent packet 1, although its backup n2/],
    [
      'a send has failed',
      [made('n1', 10), use('n1', 11, 'network.send', { number: 1 }, 'cut')],
      /never sent it successfully[^]*the call failed/,
    ],
    [
      'the backup lacks an input',
      [inject('n1', 5, 40, word(1)), made('n1', 10)],
      /^The guest on n2 has only reached instruction 0/,
    ],
    ['the backup holds the primary up', [ran('n1', 10, MAX_LAG)], /^The guest on n2 has had every input/],
    [
      'a disk request is open',
      [see('n1', 10, { kind: 'request-made', count: 1, request: write(3) })],
      /disk write 3[^]*n1 never called storage.execute for number 3/,
    ],
  ])('is explained if %s', (_, steps, report) => {
    expect(explain(stall, silence, ...steps)).toMatch(report);
  });

  it('shows a lost entry before the missing input, unless it was or may still be resent', () => {
    const batch = (atMs: number, counts: number[], more = {}): Facts =>
      call('n1', 'n2', atMs)
        .slice(0, 1)
        .map((request) => Object.assign(request, { value: { entries: counts.map((at) => ({ at })) } }, more));
    const lost = batch(3, [30], { received: undefined, reply: undefined, returned: undefined });
    const reportAfter = (...counts: number[]): string =>
      explain(stall, silence, lost, inject('n1', 5, 40, word(1)), batch(5, counts));
    expect(reportAfter(40)).toContain('No request that reached n2 contained {at: 30}.');
    expect(reportAfter(30, 40)).not.toContain('No request');
    const wrong: Violation = { kind: 'safety', property: 'replay', message: '', node: 'n2' };
    const rejected = see('n2', 7, { kind: 'rejected', input: 'timer', id: 0 });
    const steps = [inject('n1', 3, 30, word(1)), lost, ran('n2', 6, 30), rejected];
    expect(explain(divergence, wrong, ...steps)).toMatch(/never got(?![^]*No request)/);
  });

  it('blames a backup that is a little behind only if the test asked it to catch up', () => {
    const lags = broken('replay/lags', { primary: 10, backup: 0 }, { kind: 'liveness' });
    expect(explain(stall, lags, ran('n1', 10, 10))).toMatch(/^The guest on n2 has had every input/);
    expect(explain(stall, silence, ran('n1', 10, 10))).toBe('');
  });

  it("doesn't blame a packet that may be about to go out", () => {
    expect(explain(stall, silence, made('n1', 990))).toBe('');
  });

  it('counts the snapshots that a spare has restored in vain', () => {
    const violation = broken('redundancy/not copied', { server: 'n3' }, { kind: 'liveness' });
    expect(explain(stall, violation, crash('n2', 5))).toMatch(/^n1 needs a new backup, but hasn't taken/);
    expect(explain(stall, violation, crash('n2', 5), copy(10, 20), crash('n3', 25))).toMatch(
      /^n1 took a snapshot .* no running spare/,
    );
    expect(explain(stall, violation, crash('n2', 5), copy(10, 20), copy(30, 40))).toContain(
      'n3 restored 2 snapshots under this primary, and 1 of them',
    );
  });
});
