import { PassThrough } from 'node:stream';

/** A terminal's input that a test types into. */
export class FakeKeyboard extends PassThrough {
  isRaw = false;

  setRawMode(isRaw: boolean): void {
    this.isRaw = isRaw;
  }
}
