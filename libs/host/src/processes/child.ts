/** The parent process, as {@link runAsChild} passes it to `main`. */
export interface ParentProcess<Message> {
  /** Sends the parent any value that `structuredClone` accepts. */
  send(message: Message): void;
  /**
   * Listens for the messages that the parent sends after the settings. Call it once, before the first `await` in
   * `main`.
   */
  listen(listener: (message: unknown) => void): void;
}

/**
 * The entry point of a child process. It receives the settings from the parent and passes them to `main`.
 *
 * The process exits when its parent does, or when `main` fails. It keeps running after `main` resolves. It ignores
 * Ctrl-C, which the parent handles.
 */
export function runAsChild<Settings, Message>(
  main: (settings: Settings, parent: ParentProcess<Message>) => Promise<void>,
): void {
  if (process.send === undefined)
    throw new Error('this program must be started by its parent process, not by hand');
  process.on('SIGINT', () => undefined);
  process.on('disconnect', () => process.exit(0));
  process.once('message', (settings) => {
    const parent: ParentProcess<Message> = {
      // If the parent is already gone, this process is about to exit too.
      send: (message) => {
        if (process.connected) process.send?.(message, undefined, {}, () => undefined);
      },
      listen: (listener) => void process.on('message', listener),
    };
    main(settings as Settings, parent).catch((error: unknown) => {
      process.stderr.write(`${error instanceof Error ? (error.stack ?? error.message) : String(error)}\n`);
      process.exit(1);
    });
  });
}
