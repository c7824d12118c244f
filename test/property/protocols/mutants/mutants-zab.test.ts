// @module-tag slow
import { testMutants } from '#test/support/mutant-tests.ts';

testMutants('zab');
