// @module-tag slow
import { testMutants } from '#test/support/protocols/mutant-tests.ts';

testMutants('paxos');
