/** Shuts every door the app does not use: navigation, windows, frames, permissions, downloads, the network. */
import { url as inspectorAddress } from 'node:inspector';
import type { App, Session, WebContents } from 'electron';
import { isAppAddress } from './asset.ts';

/** Schemes that stay inside the program. */
const LOCAL_SCHEMES = new Set(['app:', 'blob:', 'data:', 'devtools:']);

/** Switches of Chromium that let another program steer the window. */
const DEBUGGING = [
  'remote-debugging-port',
  'remote-debugging-pipe',
  'remote-debugging-address',
  'remote-allow-origins',
];

/**
 * Closes what Chromium opens before there is a session; to be called before the app is ready. No name is looked up, for
 * the page, a link in it, or WebRTC. A release takes no debugger of the page either, as its fuses take none of Node:
 * only a program in which Node has one open (the development tree, the packaged program for tests) leaves the page's
 * open.
 */
export function lockCommandLine(app: App): void {
  app.commandLine.appendSwitch('host-resolver-rules', 'MAP * ~NOTFOUND');
  if (!app.isPackaged || inspectorAddress() !== undefined) return;
  for (const name of DEBUGGING) app.commandLine.removeSwitch(name);
}

/**
 * Denies all permissions and downloads, and every request that would leave the machine.
 * @param session the session of the window
 */
export function lockSession(session: Session): void {
  session.setPermissionRequestHandler((_contents, _permission, callback) => callback(false));
  session.setPermissionCheckHandler(() => false);
  session.setDevicePermissionHandler(() => false);
  session.setSpellCheckerEnabled(false);
  session.on('will-download', (event) => event.preventDefault());
  session.webRequest.onBeforeRequest((details, callback) => callback({ cancel: !staysInside(details.url) }));
}

/** Holds whatever web contents come into being to the app's own page: no navigation, no new windows, no webview. */
export function lockWebContents(app: App): void {
  app.on('web-contents-created', (_event, contents: WebContents) => {
    const stayOnPage = (event: { preventDefault(): void; readonly url: string }): void => {
      if (!isAppAddress(event.url)) event.preventDefault();
    };
    contents.on('will-navigate', stayOnPage);
    contents.on('will-frame-navigate', stayOnPage);
    contents.on('will-redirect', stayOnPage);
    contents.on('will-attach-webview', (event) => event.preventDefault());
    contents.setWindowOpenHandler(() => ({ action: 'deny' }));
    // Requests of WebRTC are none that a session could refuse.
    contents.setWebRTCIPHandlingPolicy('disable_non_proxied_udp');
  });
}

function staysInside(address: string): boolean {
  return URL.canParse(address) && LOCAL_SCHEMES.has(new URL(address).protocol);
}
