// Where the time of a test run went.

const SLOWEST = 10;

export class Times {
  /** Each test that ran: `{ file, title, ms }`. */
  tests = [];
  #stages = new Map();
  #files = new Map();
  #clock;

  /** @param {() => number} [clock] ms */
  constructor(clock = () => performance.now()) {
    this.#clock = clock;
  }

  /** Runs a stage, and notes its time even if it fails. */
  async stage(name, work) {
    const started = this.#clock();
    try {
      return await work();
    } finally {
      add(this.#stages, name, this.#clock() - started);
    }
  }

  /** Adds to the time of a test file, such as `test/unit/cluster/run-file/run-file.test.ts`. */
  file(path, ms) {
    add(this.#files, path.replaceAll('\\', '/'), ms);
  }

  test(path, title, ms) {
    this.tests.push({ file: path.replaceAll('\\', '/'), title, ms });
  }

  text() {
    const folders = new Map();
    for (const [path, ms] of this.#files) add(folders, path.split('/')[1], ms);
    const total = [...this.#stages.values()].reduce((sum, ms) => sum + ms, 0);
    return [
      table('Time by stage', [...this.#stages, ['total', total]]),
      table('Time in tests, summed over workers', slowestFirst(folders)),
      table('Slowest files', slowestFirst(this.#files).slice(0, SLOWEST)),
    ].join('');
  }
}

function add(times, name, ms) {
  times.set(name, (times.get(name) ?? 0) + ms);
}

function slowestFirst(times) {
  return [...times].sort((a, b) => b[1] - a[1]);
}

function table(title, rows) {
  if (rows.length === 0) return '';
  return `\n${title}\n${rows.map(([name, ms]) => `${(ms / 1000).toFixed(1).padStart(8)} s  ${name}\n`).join('')}`;
}
