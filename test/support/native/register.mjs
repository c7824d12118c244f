import { register } from 'node:module';

// Set-up files run before every file of tests, and hooks stay for the life of the process.
if (!globalThis.hasNativeHooks) register('./hooks.mjs', import.meta.url);
globalThis.hasNativeHooks = true;
