// @module-tag slow
import { testMutants } from '../support/mutant-tests.ts';

testMutants('multipaxos');
