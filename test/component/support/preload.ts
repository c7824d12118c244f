/** Loads what the window loads on demand. Otherwise that counts against the budget of whichever test needs it first. */
import { library } from '#scenario/library.ts';

// Set-up files run again for every file of tests.
if (!globalThis.isWindowLoaded) {
  for (const load of Object.values(import.meta.glob('../../../renderer/**/*.vue'))) await load();
  library();
}
globalThis.isWindowLoaded = true;
