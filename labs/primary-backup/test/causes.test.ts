import type { DiskRequest, Input } from '@lockstep/api';
import { describe, expect, it } from 'vitest';
import { sentTwice, whyNeverSent } from '../judges/departures.ts';
import { GenuineInputs } from '../judges/genuine-inputs.ts';
import { otherState, rejectedInputs, skippedInput, whyBehind, wrongInput } from '../explain/missing-input.ts';
import { MachineRecord } from '../judges/record.ts';
import { SharedDisk } from '../judges/shared-disk.ts';
import { describeRestores } from '../explain/unfinished.ts';

const machineOn = (node: string): MachineRecord =>
  new MachineRecord(`${node}.1`, { kind: 'machine-on', guest: 'disk', maxLag: 1 });
const completion = { kind: 'disk', id: 3, ok: true } as const;
const packet = (byte: number): Input => ({ kind: 'packet', packet: Uint8Array.of(byte) });

/** The primary got a completion at instruction 100 (10 ms), and a packet at 200 (20 ms). */
function backupAt(count: number): MachineRecord {
  const model = machineOn('n1');
  model.add({ kind: 'input', count: 100, input: completion }, 10);
  model.add({ kind: 'input', count: 200, input: packet(1) }, 20);
  return Object.assign(machineOn('n2'), { model, count });
}

describe('the report on a backup that lacks an input', () => {
  const LACK = 'n2 never got the completion of disk request 3, which the guest on n1 got at instruction 100';

  it('names the input only once the machine has reached it', () => {
    expect(String(whyBehind(backupAt(100)).why)).toContain(LACK);
    expect(String(whyBehind(backupAt(99)).why)).toContain('has stopped at instruction 99');
  });

  it("asks for the primary's messages since that input", () => {
    expect(whyBehind(backupAt(100)).lead).toEqual({ kind: 'gap', from: 'n1', to: 'n2', sinceMs: 10 });
  });

  it('says that the input came while the machine was being copied', () => {
    const backup = Object.assign(backupAt(100), { copy: { savedMs: 5, restoredMs: 15, outputs: 0 } });
    expect(String(whyBehind(backup).why)).toContain('after the snapshot was taken (5.0 ms)');
  });

  it('explains a different state only if the machine has run past an input', () => {
    expect(otherState(backupAt(150), 150).message).toContain('n2 ran its guest past instruction 100');
    expect(otherState(backupAt(50), 50).message).not.toContain('past');
  });

  it('says that a new primary skipped ahead in the log', () => {
    const skipped = (input: Input): string => {
      const machine = backupAt(150);
      return String(skippedInput(machine, machine.add({ kind: 'input', count: 150, input }, 30)));
    };
    expect(skipped(packet(1))).toContain('n2 skipped the completion of disk request 3');
    expect(skipped(packet(2))).toBe('');
  });

  it('explains a rejected input only if another kind of input was due', () => {
    const moment = { node: 'n2', boot: 1, atMs: 0, sequence: 1 };
    const judge = rejectedInputs(() => backupAt(100));
    expect(judge.observe({ kind: 'rejected', input: 'clock', id: 0 }, moment)?.message).toContain(LACK);
    expect(judge.observe({ kind: 'rejected', input: 'disk', id: 3 }, moment)).toBeUndefined();
  });

  it('says that the guest had halted before an input was rejected', () => {
    const moment = { node: 'n2', boot: 1, atMs: 9, sequence: 1 };
    const rejected = { kind: 'rejected', input: 'packet', id: 0, haltedAt: 7 } as const;
    expect(rejectedInputs(() => undefined).observe(rejected, moment)?.message).toContain(
      'halted at instruction 7',
    );
  });
});

it("blames a duplicate for a copy that doesn't keep up only if a snapshot was restored twice", () => {
  const why = (repeats: number): string => describeRestores('n2', { times: 3, repeats, atMs: 5 }).join(' ');
  expect(why(0)).toMatch(/^n2 restored a snapshot at 5.0 ms .* afterward\.$/);
  expect(why(2)).toContain('In 2 of those restores, the snapshot was the same');
});

it.for<{ inputs: [number, Input][]; why: string }>([
  { inputs: [[150, packet(1)]], why: 'n2 never got the completion of disk request 3' },
  { inputs: [[150, completion]], why: 'n2 ran its guest past instruction 100' },
  { inputs: [[50, completion]], why: "It's the right input, but too early" },
  {
    inputs: [
      [100, completion],
      [100, completion],
    ],
    why: 'already injected the same input as input 1',
  },
  {
    inputs: [
      [100, completion],
      [200, packet(2)],
    ],
    why: 'the packet 01 on the primary, but the packet 02 on n2',
  },
  { inputs: [[150, packet(9)]], why: 'n3 got that input as the primary of another epoch' },
])("a backup's wrong input is explained: $why", ({ inputs, why }) => {
  const [backup, former] = [backupAt(0), machineOn('n3')];
  former.add({ kind: 'input', count: 150, input: packet(9) }, 1);
  const messages = inputs.map(
    ([count, input]) => wrongInput(backup, backup.add({ kind: 'input', count, input }, 30), [former]).message,
  );
  expect(messages.at(-1)).toContain(why);
});

describe('the report on a packet', () => {
  /** The primary produced packet 1 at 10 ms. The snapshot, if any, had `outputs` packets. */
  function successor(outputs?: number): MachineRecord {
    const model = machineOn('n1');
    model.outputs.set(1, '01');
    model.madeAtMs.set(1, 10);
    const copy = outputs === undefined ? undefined : { savedMs: 5, restoredMs: 15, outputs };
    return Object.assign(machineOn('n2'), { model, copy, outputs: model.outputs });
  }

  it('says how the live server came by a packet that never went out', () => {
    const why = (live: MachineRecord): string => whyNeverSent(1, live, [], undefined).join(' ');
    expect(why(successor(1))).toContain('it never replayed that packet');
    expect(why(successor(0))).toContain('while replaying the log');
    expect(why(machineOn('n1'))).toContain('which is still live');
  });

  it('blames the copy for a duplicate only if the packet was produced during the copy', () => {
    expect(sentTwice(successor(0), 1, 40).message).toContain('the replay produces it again');
    for (const live of [successor(1), successor()])
      expect(sentTwice(live, 1, 40).message).toContain('had gone out at 40.0 ms');
  });
});

describe("the report on a live machine's input", () => {
  const faultOf = (inputs: GenuineInputs, machine: MachineRecord, input: Input): string | undefined => {
    machine.add({ kind: 'input', count: 300, input }, 50);
    return inputs.faultOf(machine, input, 50, () => '')?.message;
  };

  it("compares a completion with the storage's result, and counts repeated ones", () => {
    const [inputs, machine] = [new GenuineInputs(), machineOn('n1')];
    inputs.completed(machine.id, { ...completion, ok: false });
    expect(faultOf(inputs, machine, completion)).toContain('with ok: false, but n1 injected ok: true');
    expect(inputs.repeatedCompletion(machine, 3)).toBeUndefined();
    inputs.completed(machine.id, completion);
    expect(inputs.repeatedCompletion(machine, 3)?.message).toContain('got 2 completions');
  });

  it.for([
    ['n1', 'before the snapshot that n2 restored'],
    ['n2', 'came from the log'],
  ] as const)('says where a later clock value came from: %s', ([node, why]) => {
    const machine = Object.assign(machineOn('n2'), { liveSinceMs: 40 });
    const read = { kind: 'input', count: 1, input: { kind: 'clock', microseconds: 9 } } as const;
    machine.inputs.push(machineOn(node).add(read, 10));
    expect(faultOf(new GenuineInputs(), machine, { kind: 'clock', microseconds: 8 })).toContain(why);
  });
});

it('an old write that overwrites a newer one is named, but a repeated latest write is not', () => {
  const disk = new SharedDisk();
  const write = (id: number): DiskRequest => ({
    id,
    operation: 'write',
    sector: 4,
    sectors: 1,
    data: new Uint8Array(1),
  });
  for (const id of [1, 2, 2]) disk.executed(write(id), 'n1', 5);
  expect(disk.staleWrite).toBe('');
  disk.executed(write(1), 'n2', 9);
  expect(String(disk.staleWrite)).toContain('At 9.0 ms, write 1 from n2 overwrote sector 4');
});
