import type { TraceStep } from '#protocols/kit/trace.ts';
import { withNames } from '#util/names.ts';
import { Roster, type StepScope } from './grammar/roster.ts';
import { TraceContext } from './grammar/context.ts';
import { hasDoubtfulNumbers } from '#cluster/setup/names.ts';
import { stepText } from '#cluster/step-syntax/step-text.ts';

/** Returns a function that prints a trace's steps in turn. Its values and ranks read back without a warning. */
export function tracePrinter(scope: StepScope): (step: TraceStep) => string {
  const roster = new Roster(scope);
  const context = new TraceContext(roster);
  const namesRanks = hasDoubtfulNumbers(scope.names);
  return (step) => {
    const { warning } = context.next({ step, found: { isBare: true } });
    const print = () => stepText(step, scope.names, roster.protocol, warning !== null);
    return namesRanks ? withNames(scope.names, print) : print();
  };
}
