import type { NodeId } from '@lockstep/api';
import type { Sentence } from '@lockstep/sentences';
import type { Device } from '../suite/device.ts';
import { cut } from '../trace/bounded.ts';
import { fileStoreOf, type FileRequest } from '../trace/disk-history.ts';
import { preview } from '../trace/preview.ts';
import { storedField } from '../trace/value-text.ts';
import { say } from '../trace/words.ts';
import type { SimNode } from './node.ts';
import type { World } from './world.ts';

/** How many characters of an argument, an answer or an error a timeline shows. */
const MAX_VALUE = 100;

/** A recorded call to a device. Call one of the methods when the node gets the result. */
export interface DeviceCall {
  /** The sequence number of the call's event. */
  readonly event: number;
  /** See `DeviceContext.passedOn`. */
  readonly passedOn: () => void;
  answered(value: unknown): void;
  refused(error: Error): void;
}

/** Records a call to a device. The call and its result both lead to the line that made the call. */
export function recordDeviceCall(
  { world, id: node }: SimNode,
  to: { readonly name: string; readonly device: Device },
  method: string,
  args: unknown,
): DeviceCall {
  const { device } = to;
  const name = `${device.label ?? to.name}.${method}`;
  const isInput = device.waits?.includes(method) === true;
  const action = world.recorder?.lines?.called();
  const file = followFile(world, node, device, method, args);
  const end = (text: Sentence, error?: string): void => {
    // An input comes from outside. Asking for it didn't cause it.
    world.cause = isInput ? 0 : call.event;
    world.recorder?.lines?.returns(action);
    world.cause = world.trace('device', node, text);
    world.facts?.waits.end(call, error);
    if (fact !== undefined) fact.endMs = world.nowUs / 1000;
  };
  const called = args === undefined ? name : `${name} ${preview(args, MAX_VALUE)}`;
  const packet = device.farSide === undefined ? {} : { farSide: device.farSide };
  const call: DeviceCall = {
    event: world.trace('device', node, called),
    passedOn: () => world.recorder?.reword(call.event, say('passed on', { call: called, ...packet })),
    answered: (value) => {
      file?.answered(value);
      if (fact !== undefined) fact.result = world.facts?.keep(value);
      if (value === undefined) return end(say('call done', { name }));
      end(
        say('answered', {
          name,
          ...(isInput && packet),
          value: device.describeAnswer?.(method, value) ?? preview(value, MAX_VALUE),
        }),
      );
    },
    refused: (error) => {
      file?.refused(error);
      // A device may reuse an error, and the code under test may have given it a getter since.
      const message: unknown = Object.getOwnPropertyDescriptor(error, 'message')?.value;
      const text = JSON.stringify(typeof message === 'string' ? cut(message, MAX_VALUE) : '');
      if (fact !== undefined) fact.error = text;
      end(say('call failed', { name, error: text }), text);
    },
  };
  const { cause } = world;
  world.cause = call.event;
  const fact = world.facts?.used(node, name, args);
  world.facts?.waits.begin(call, node, { kind: isInput ? 'input' : 'device', name });
  world.cause = cause;
  return call;
}

/** Passes a call to a file store on to the run's history, if it has one. */
function followFile(
  world: World,
  node: NodeId,
  { fileStore }: Device,
  method: string,
  args: unknown,
): Pick<DeviceCall, 'answered' | 'refused'> | undefined {
  const { history, lines } = world.recorder ?? {};
  if (fileStore === undefined || history?.disks === undefined) return undefined;
  const { disks } = history;
  const [disk, request] = [fileStoreOf(fileStore, node), args as FileRequest];
  const by = { node, atUs: world.nowUs, stack: lines?.callers ?? [] };
  return {
    answered: () => disks.usedFile(by, disk, method, request, world.nowUs),
    refused: (error) => {
      if (storedField(error, 'code') === 'not-found') disks.missedFile(disk, request.path);
    },
  };
}
