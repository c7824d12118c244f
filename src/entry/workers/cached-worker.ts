/** Starts a thread whose bundle, its last argument, loads through the code cache. */
import { useCodeCache } from '#util/system/code-cache.ts';

useCodeCache();
require(process.argv.at(-1)!);
