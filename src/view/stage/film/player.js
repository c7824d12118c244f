'use strict';
// Plays the films of a handout (film.ts). Their pieces are escaped markup; all other text is inserted as text.
(() => {
  const SVG = 'http://www.w3.org/2000/svg';
  const branches = JSON.parse(document.getElementById('data').textContent);
  const $ = (id) => document.getElementById(id);
  const [stage, slider, play, clock, note, lines, now] = ['stage', 'time', 'play', 'clock', 'note', 'lines', 'now'].map($);
  const range = slider.querySelector('input');
  let run;
  let layers = [];
  let air;
  let reached = -1;
  let at = 0;
  let playing = false;
  let last = 0;
  let asked = new Set();

  const group = () => stage.appendChild(document.createElementNS(SVG, 'g'));
  const layerOf = (track) => ({ track, element: group(), shown: 0 });
  /** The fraction of the film played at a time, 0 to 1. */
  const share = (us) => (us - run.from) / Math.max(1, run.until - run.from);

  const stepAt = (us) => run.steps.find(([from, until]) => from <= us && (us < until || until === run.until));
  /** A note on a step closes with that step. */
  const noteAt = (us) => run.notes.findLast((one) => one.at <= us && stepAt(one.at) === stepAt(us)) ?? null;

  /** Virtual time stands still during a step by hand, so the step's number takes its place. */
  function time(us) {
    const step = stepAt(us);
    if (step !== undefined) return `Step ${step[2]}`;
    const still = run.steps.reduce((sum, [from, until]) => (until <= us ? sum + until - from : sum), 0);
    return `${((us - still) / 1e6).toFixed(2)} s`;
  }

  function draw() {
    for (const layer of layers) {
      const piece = layer.track.findLast(([from]) => from <= at)?.[1] ?? 0;
      if (piece !== layer.shown) layer.element.innerHTML = run.pieces[piece];
      layer.shown = piece;
    }
    air.innerHTML = run.moves.filter((move) => move[0] <= at && at < move[1]).map(drawMove).join('');
    const headline = stage.querySelector('.headline')?.textContent ?? '';
    if (now.textContent !== headline) now.textContent = headline;
    clock.textContent = time(at);
    range.value = String(1000 * share(at));
    range.setAttribute('aria-valuetext', time(at));
    const count = run.times.findLastIndex((one) => one <= at) + 1;
    if (count !== reached) markLines();
    reached = count;
  }

  function drawMove([from, until, piece, ...curve]) {
    const t = (at - from) / (until - from);
    const [x, y] = [0, 1].map((i) => (1 - t) ** 2 * curve[i] + 2 * t * (1 - t) * curve[i + 2] + t ** 2 * curve[i + 4]);
    return `<g class="packet" transform="translate(${x} ${y})">${run.pieces[piece]}</g>`;
  }

  function markLines() {
    let here = null;
    // What follows a question would give its answer away.
    const question = run.notes.find((one) => one.answers)?.at ?? Infinity;
    for (const item of lines.children) {
      const ahead = Number(item.dataset.at) > at;
      item.classList.toggle('ahead', ahead);
      item.hidden = ahead && Number(item.dataset.at) > question;
      item.classList.remove('here');
      if (!ahead) here = item;
    }
    if (here !== null) {
      here.classList.add('here');
      here.scrollIntoView({ block: 'nearest' });
    }
  }

  function showNote(one) {
    note.hidden = one === null;
    if (one === null) return;
    note.querySelector('p').textContent = one.text;
    const answers = note.querySelector('div');
    answers.replaceChildren(
      ...(one.answers ?? []).map((text) => {
        const button = document.createElement('button');
        button.type = 'button';
        button.textContent = text;
        button.setAttribute('aria-pressed', 'false');
        button.addEventListener('click', () => {
          for (const other of answers.children) other.setAttribute('aria-pressed', String(other === button));
        });
        return button;
      }),
    );
  }

  function setPlaying(on) {
    playing = on;
    if (on && (stepAt(at)?.[1] ?? at) >= run.until) seek(run.from);
    // A question on a step has been asked once it is on screen.
    else if (on && stepAt(at) !== undefined) asked.add(noteAt(at));
    play.textContent = on ? 'Pause' : 'Play';
    last = performance.now();
    if (on) requestAnimationFrame(tick);
  }

  function tick(wall) {
    if (!playing) return;
    const before = at;
    at = Math.min(run.until, at + Math.max(0, wall - last) * 1000 * Number($('speed').value));
    last = wall;
    const due = run.notes.find((one) => one.at >= before && one.at <= at && !asked.has(one));
    if (stepAt(at) !== stepAt(before)) showNote(null);
    if (due !== undefined) {
      asked.add(due);
      showNote(due);
      if (due.answers) {
        at = due.at;
        setPlaying(false);
      }
    }
    draw();
    if (at >= run.until) setPlaying(false);
    else if (playing) requestAnimationFrame(tick);
  }

  function seek(to) {
    at = Math.max(run.from, Math.min(run.until, to));
    asked = new Set(run.notes.filter((one) => one.at < at));
    showNote(noteAt(at));
    draw();
  }

  /** Shows the next step (1) or the previous one (-1). Forwards, a question comes before its step's outcome. */
  function turn(by) {
    setPlaying(false);
    const here = stepAt(at);
    const before = run.steps.findLast(([, until, step]) => until <= at && step !== here?.[2]);
    const wanted = run.steps.find(([from, , step]) => (by > 0 ? from > at : step === before?.[2]));
    if (wanted !== undefined) seek(wanted[0]);
  }

  function begin(index) {
    run = { ...branches[index], ...branches[index].film };
    stage.setAttribute('viewBox', `0 0 ${run.width} ${run.height}`);
    $('previous').hidden = $('next').hidden = run.steps.length === 0;
    stage.replaceChildren();
    layers = run.ground.map(layerOf);
    air = group();
    layers.push(...run.foreground.map(layerOf));
    reached = -1;
    const notes = run.notes.map(({ at, text, answers }) => ({ at, text: `${answers ? 'Question' : 'Note'}: ${text}`, note: true }));
    lines.replaceChildren(
      ...[...run.lines, ...notes].sort((a, b) => a.at - b.at).map((line) => {
        const item = document.createElement('li');
        const button = document.createElement('button');
        const when = document.createElement('time');
        when.textContent = `${time(line.at)}  `;
        button.type = 'button';
        button.append(when, line.text);
        button.addEventListener('click', () => seek(line.at));
        item.dataset.at = line.at;
        item.classList.toggle('note', line.note === true);
        item.append(button);
        return item;
      }),
    );
    run.times = [...lines.children].map((item) => Number(item.dataset.at));
    $('marks').replaceChildren(
      ...[...run.decisions.map((when) => ({ at: when })), ...run.notes].map((one) => {
        const mark = document.createElement('i');
        mark.style.left = `${100 * share(one.at)}%`;
        if ('text' in one) mark.className = 'note';
        return mark;
      }),
    );
    seek(run.from);
  }

  play.addEventListener('click', () => setPlaying(!playing));
  $('previous').addEventListener('click', () => turn(-1));
  $('next').addEventListener('click', () => turn(1));
  document.addEventListener('keydown', (event) => {
    if (run.steps.length === 0 || event.altKey || event.ctrlKey || event.metaKey) return;
    if (event.target.closest('select') && !event.key.startsWith('Page')) return;
    const by = { ArrowRight: 1, ArrowDown: 1, PageDown: 1, ArrowLeft: -1, ArrowUp: -1, PageUp: -1 }[event.key];
    const end = { Home: run.steps[0][0], End: run.until }[event.key];
    if (by === undefined && end === undefined) return;
    event.preventDefault();
    if (by !== undefined) return turn(by);
    setPlaying(false);
    seek(end);
  });
  range.addEventListener('input', () => {
    setPlaying(false);
    seek(run.from + (Number(range.value) * (run.until - run.from)) / 1000);
  });
  document.addEventListener('keydown', (event) => {
    if (event.key !== ' ' || event.target.closest('button, select, summary')) return;
    event.preventDefault();
    setPlaying(!playing);
  });
  if (branches.length > 1) {
    const choice = $('branches');
    choice.hidden = false;
    choice.querySelector('select').append(...branches.map(({ name }, i) => new Option(name, String(i))));
    choice.querySelector('select').addEventListener('change', (event) => begin(Number(event.target.value)));
  }
  begin(0);
})();
