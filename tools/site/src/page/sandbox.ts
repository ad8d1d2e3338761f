import { FRAME_HTML } from '../frame.ts';

/** A program in a sandboxed frame. */
export interface Sandbox {
  /** Two ports for talking to the program. */
  readonly ports: readonly [MessagePort, MessagePort];
  /** Ends the program at once, even in an endless loop. */
  close(): void;
}

/**
 * Starts a program in a frame that has no origin and no network. The program can't read the page's saved data.
 *
 * @param shown the position and title of a visible frame. Without it, the program runs in a worker inside a hidden
 * frame.
 */
export function startSandbox(
  program: string,
  shown?: { readonly parent: Element; readonly title: string },
): Sandbox {
  const [first, second] = [new MessageChannel(), new MessageChannel()];
  const frame = document.createElement('iframe');
  frame.sandbox.add('allow-scripts');
  Object.assign(frame, { srcdoc: FRAME_HTML, hidden: shown === undefined, title: shown?.title ?? '' });
  const message = { program, inWorker: shown === undefined };
  frame.addEventListener(
    'load',
    () => frame.contentWindow?.postMessage(message, '*', [first.port2, second.port2]),
    { once: true },
  );
  (shown?.parent ?? document.body).append(frame);
  return {
    ports: [first.port1, second.port1],
    close: () => {
      frame.remove();
      first.port1.close();
      second.port1.close();
    },
  };
}
