import type { App } from '#entry/window/app.ts';

/** Opens what the app showed before a restart, or else calls `startAfresh`. */
export type Resume = (app: App, startAfresh: () => Promise<unknown>) => Promise<unknown>;

/** A build always starts afresh. Only `npm run dev` bundles electron/dev/resume.ts in place of this module. */
export const resume: Resume = (_app, startAfresh) => startAfresh();
