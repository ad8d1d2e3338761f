import open from 'open';

/** Opens a page in the user's browser. Returns false if there is no display or no browser. */
export async function openInBrowser(path: string): Promise<boolean> {
  const { platform, env } = process;
  const screen = env['DISPLAY'] ?? env['WAYLAND_DISPLAY'] ?? env['WSL_DISTRO_NAME'];
  if (env['CI'] !== undefined || (platform === 'linux' && screen === undefined)) return false;
  try {
    const started = await open(path);
    started.on('error', () => undefined);
    return true;
  } catch {
    return false;
  }
}
