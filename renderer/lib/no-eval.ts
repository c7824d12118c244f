/**
 * Turns off zod's generated code, which the content security policy forbids. Import this before any schema is created.
 */
import * as z from 'zod';

z.config({ jitless: true });
