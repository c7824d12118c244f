import type { ProcessFailure } from '#protocols/kit/programs.ts';
import { failureNotice } from '#protocols/program/exception.ts';
import { Refusal } from '#util/refusal.ts';
import type { MainProblem } from '../contract/contract.ts';

const TITLE = 'The program did not start';

export class ProgramStartError extends Refusal {
  readonly problem: MainProblem;

  constructor(message: string, failure?: ProcessFailure) {
    super(message);
    this.problem = failure?.exception ? failureNotice(TITLE, failure) : { title: TITLE, detail: message };
  }
}
