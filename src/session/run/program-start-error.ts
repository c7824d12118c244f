import { Refusal } from '#util/refusal.ts';
import type { MainProblem } from '../contract/contract.ts';

export class ProgramStartError extends Refusal {
  get problem(): MainProblem {
    return { title: 'The program did not start', detail: this.message };
  }
}
