import type { CheckedFile, HistoryPiece } from '#cluster/checks/linearizability/check-file.ts';
import { CommandError } from '#cluster/commands/command-error.ts';
import { ListPlan } from '#util/list-plan.ts';
import type { RunList } from '../jobs/run-list.ts';
import type { Tasks } from '../tasks.ts';

const INITIAL_STATES_MAX = 500_000;

interface HistoryFileDeps {
  readonly tasks: Tasks;
  readonly runList: RunList;
  onChange(): void;
}

export class HistoryFile {
  checked: CheckedFile | null = null;
  readonly #parts: HistoryFileDeps;
  #text = '';
  #controller: AbortController | null = null;

  constructor(parts: HistoryFileDeps) {
    this.#parts = parts;
  }

  /** @throws Refusal naming the invalid line. */
  open(name: string, text: string): Promise<null> {
    return this.#check({ type: 'history', name, text, states: INITIAL_STATES_MAX, initial: null });
  }

  checkAgain(options: Pick<HistoryPiece, 'states' | 'initial'>): Promise<null> {
    if (this.checked === null) throw new CommandError('no history is open');
    return this.#check({ type: 'history', name: this.checked.name, text: this.#text, ...options });
  }

  close(): null {
    this.#controller?.abort();
    [this.checked, this.#text] = [null, ''];
    return null;
  }

  async #check(piece: HistoryPiece): Promise<null> {
    const { tasks, runList, onChange } = this.#parts;
    this.#controller?.abort();
    const replaced = (this.#controller = new AbortController()).signal;
    const onResult = ({ result }: { readonly result: CheckedFile }): void => {
      [this.checked, this.#text] = [result, piece.text];
      onChange();
    };
    const plan = new ListPlan<HistoryPiece, CheckedFile>({ from: 0, to: 1 }, () => piece);
    await tasks.run(`Checking ${piece.name}`, ({ signal }) =>
      runList(plan, onResult, AbortSignal.any([signal, replaced])),
    );
    return null;
  }
}
