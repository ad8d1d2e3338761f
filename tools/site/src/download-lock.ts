/**
 * The name of a Web Lock. A page holds it while it loads files, and the service worker pauses its download of the
 * whole site for that time. Browsers would otherwise split the connection evenly between both.
 */
export const DOWNLOAD_LOCK = 'lockstep-download';
