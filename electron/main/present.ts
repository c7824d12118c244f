import type { BrowserWindow, Event } from 'electron';
import { presentationScale } from '#view/presentation.ts';

export function createPresentationToggle(window: BrowserWindow): (on: boolean) => void {
  let before: { readonly factor: number; readonly full: boolean } | null = null;

  function fit(): void {
    const [width, height] = window.getContentSize();
    window.webContents.setZoomFactor(presentationScale(width!, height!));
  }

  /** Chromium saves the zoom, so the next launch would start with the presentation's. */
  function restoreZoomOnClose(event: Event): void {
    if (event.defaultPrevented) return;
    window.off('resize', fit);
    window.webContents.setZoomFactor(before!.factor);
  }

  function present(on: boolean): void {
    if (on === (before !== null)) return;
    if (on) {
      before = { factor: window.webContents.getZoomFactor(), full: window.isFullScreen() };
      window.on('resize', fit);
      // Added only now, so that it runs after the listener that may cancel the close.
      window.on('close', restoreZoomOnClose);
      window.setFullScreen(true);
      fit();
    } else {
      window.off('resize', fit);
      window.off('close', restoreZoomOnClose);
      window.webContents.setZoomFactor(before!.factor);
      window.setFullScreen(before!.full);
      before = null;
    }
  }

  // A reloaded page starts outside the presentation.
  window.webContents.on('did-navigate', () => present(false));
  return present;
}
