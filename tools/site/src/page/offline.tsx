import { say } from '@lockstep/viewer/page/words';
import type { VNode } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import { assetUrls } from './assets.ts';

/** The service worker downloads the whole site. It starts after this delay, so that the current page loads first. */
const START_AFTER_MS = 2_000;

/** Starts the service worker, and says so once this version of the site works without its server. */
export function OfflineStatus(): VNode {
  return (
    <span class="offline soft" role="status">
      {useIsCached() && say('Works offline')}
    </span>
  );
}

/** The top bar renders again for each language, but the download starts only once. */
let cached: Promise<void> | undefined;

function useIsCached(): boolean {
  const [isCached, setCached] = useState(false);
  useEffect(() => void (cached ??= whenCached()).then(() => setCached(true)), []);
  return isCached;
}

/** Resolves once the browser has every file of this page's version. After an update, the active worker may not. */
async function whenCached(): Promise<void> {
  await new Promise((resolve) => setTimeout(resolve, START_AFTER_MS));
  // Service workers need HTTPS. Without it, the site works only online.
  const registration = await navigator.serviceWorker?.register('service-worker.js').catch(() => undefined);
  return new Promise((resolve) => {
    if (registration === undefined) return;
    const check = async (): Promise<void> => {
      await navigator.serviceWorker.ready;
      const found = await Promise.all(assetUrls().map((url) => caches.match(url, { ignoreVary: true })));
      if (!found.includes(undefined)) resolve();
    };
    const follow = (): void => registration.installing?.addEventListener('statechange', () => void check());
    registration.addEventListener('updatefound', follow);
    follow();
    void check();
  });
}
