/** Entry point of the live page's host. The page runs this script once beside the window, and once in each worker. */
import { config } from 'zod';

// The content security policy forbids zod's generated code.
config({ jitless: true });

// The imports are part of the bundle, so they resolve before the window's script runs or a message arrives.
if (typeof document === 'undefined') void import('./worker.ts').then(({ serveWorker }) => serveWorker());
else void import('./host.ts').then(({ startHost }) => startHost());
