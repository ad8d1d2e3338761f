import { expect, test } from 'vitest';
import { describeGuestTraffic } from '../src/guest-traffic.ts';

const describeSending = (bytes: number): string =>
  String(
    describeGuestTraffic({ eventBytes: 7, outputBytes: 9 }, { eventBytes: 107, outputBytes: 9 + bytes }),
  );

test("the guest's packets are suspected only if they are larger than its inputs", () => {
  expect(describeSending(40)).toBe(
    'During these requests, the guest received 100 bytes of input and sent 40 bytes in packets.',
  );
  expect(describeSending(4000)).toContain("the log doesn't need them");
});
