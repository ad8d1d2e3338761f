import type { Input } from '@lockstep/api';
import { describe, expect, it } from 'vitest';
import { GenuineInputs } from '../judges/genuine-inputs.ts';
import { MachineRecord } from '../judges/record.ts';

const machineOn = (node: string): MachineRecord =>
  new MachineRecord(`${node}.1`, { kind: 'machine-on', guest: 'disk', maxLag: 1 });
const completion = { kind: 'disk', id: 3, ok: true } as const;

describe("the report on a live machine's input", () => {
  const faultOf = (inputs: GenuineInputs, machine: MachineRecord, input: Input): string | undefined => {
    machine.add({ kind: 'input', count: 300, input }, 50);
    return inputs.faultOf(machine, input, 50)?.message;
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
