// It forgets its term and vote at a restart, on purpose.
// A lock-step Raft without the helper: batches, fast back-up, a no-op, ReadIndex (also for followers),
// snapshots, pre-vote, and requests that are passed on, resent and applied once.
// Settings are arguments such as batch=64 snap=100 prevote=1 timeout=1000 tick=10 forward=0 reset=0.
// reports=full sends each change of the log, whole all that follows the snapshot, applied only applied entries, none nothing.
import { readSync, writeSync } from 'node:fs'

const opt = { batch: 8, snap: 20, reports: 'full', prevote: 0, timeout: 300, tick: 0, forward: 1, reset: 1, log: 1 }
for (const [k, v] of process.argv.slice(2).map((a) => a.split('='))) opt[k] = isNaN(v) ? v : Number(v)

export function boot({ node_id: me, node_ids: all, msg_id, lockstep: { seed, stored, now } }) {
  const peers = all.filter((n) => n !== me), quorum = (all.length >> 1) + 1
  let { term, vote } = { term: 0, vote: null }
  let snap = stored.snap ?? { index: 0, term: 0, kv: {}, done: {} }
  let log = []
  for (let i = snap.index + 1; stored['e' + i]; i++) log.push(stored['e' + i])
  let { kv, done } = structuredClone(snap), commit = snap.index
  let role = 'follower', leader = null, heard = -Infinity, votes, progress, round = 0, reads = [], serial = 0
  let out = [], disk = { life: (stored.life ?? 0) + 1 }, changed = snap.index + 1, shown = ''
  const life = disk.life, waiting = new Map(), due = {}

  const random = () => (seed = (Math.imul(seed, 1664525) + 1013904223) >>> 0) / 2 ** 32
  const say = (text) => opt.log && writeSync(2, `term ${term}: ${text}\n`)
  const post = (dest, body) => out.push({ dest, body })
  const send = (dest, type, fields) => post(dest, { type, term, ...fields })
  const timer = (name, after) => opt.tick && name !== 'tick' ? (due[name] = now + after) : post('synod', { type: 'set_timer', name, after })
  const patience = () => timer('election', Math.round(opt.timeout * (1 + random())))
  const last = () => snap.index + log.length
  const entry = (i) => log[i - snap.index - 1]
  const termAt = (i) => (i === snap.index ? snap.term : entry(i)?.term)
  const harden = () => (disk.hard = { term, vote })
  const touch = (i) => (changed = Math.min(changed, i))

  function push(e) { log.push(e); disk['e' + last()] = e; if (opt.reports === 'full') touch(last()) }
  function cutFrom(i) { while (last() >= i) { disk['e' + last()] = null; log.pop() } if (opt.reports === 'full') touch(i) }
  function compact(next) {
    for (let i = snap.index + 1; i <= Math.min(next.index, last()); i++) disk['e' + i] = null
    log = log.slice(next.index - snap.index)
    disk.snap = snap = next
  }
  function follow(t) {
    if (t > term) { term = t; vote = null; leader = null; harden() }
    if (role === 'leader') { say('steps down'); patience() }
    role = 'follower'; reads = []
  }
  function campaign(pre) {
    role = pre ? 'precandidate' : 'candidate'; leader = null; votes = new Set(); patience()
    if (!pre) { term++; vote = me; harden() }
    for (const p of peers) send(p, pre ? 'poll' : 'ballot', { index: last(), lastTerm: termAt(last()) })
    count(me)
  }
  function count(voter) {
    if (votes.add(voter).size < quorum) return
    if (role === 'precandidate') return campaign(false)
    role = 'leader'; leader = me; say(`leads with ${last()} entries, commit ${commit}`)
    progress = Object.fromEntries(peers.map((p) => [p, { next: last() + 1, match: 0, round: 0 }]))
    push({ term }); timers.beat(); advance()
  }
  function upToDate(m) {
    const mine = termAt(last())
    return m.lastTerm > mine || (m.lastTerm === mine && m.index >= last())
  }
  function replicate(p) {
    const pr = progress[p], prev = pr.next - 1
    if (prev < snap.index) return send(p, 'image', { snap, round })
    const entries = log.slice(prev - snap.index, prev - snap.index + opt.batch)
    send(p, 'extend', { prev, prevTerm: termAt(prev), entries, commit, round })
  }
  const agreed = (mine, field) => [mine, ...peers.map((p) => progress[p][field])].sort((a, b) => b - a)[quorum - 1]
  function advance() {
    const n = agreed(last(), 'match')
    if (n > commit && termAt(n) === term) commitTo(n)
    if (termAt(commit) !== term) return
    const confirmed = agreed(round, 'round')
    while (reads.length && reads[0].round <= confirmed) {
      const { from, ticket } = reads.shift()
      if (from === me) on.read_at({ ticket, index: commit }); else send(from, 'read_at', { ticket, index: commit })
    }
  }
  function execute({ type, key, value, from, to }) {
    if (type === 'write') { kv[key] = value; return { type: 'write_ok' } }
    if (!(key in kv)) return { type: 'error', code: 20 }
    if (type === 'read') return { type: 'read_ok', value: kv[key] }
    if (kv[key] !== from) return { type: 'error', code: 22 }
    kv[key] = to
    return { type: 'cas_ok' }
  }
  function commitTo(n) {
    while (commit < n) {
      const { id, op } = entry(++commit)
      if (opt.reports === 'applied') touch(commit)
      if (op) done[id] ??= execute(op)
    }
  }
  function answer(w, body) { waiting.delete(w.id); post(w.client, { ...body, in_reply_to: w.op.msg_id }) }
  function submit(w) {
    const [type, m] = w.op.type === 'read' ? ['read_where', { ticket: w.ticket }] : ['offer', { id: w.id, op: w.op }]
    if (leader === me) on[type](m, me); else if (leader) send(leader, type, m)
  }
  function request(op, client) {
    const w = { id: `${client}.${op.msg_id}`, op, client, since: now, ticket: `${life}.${++serial}` }
    if (!opt.forward && role !== 'leader') return answer(w, { type: 'error', code: 11 })
    if (!waiting.size) timer('resend', opt.timeout / 2)
    waiting.set(w.id, w); submit(w)
  }
  function obey(m, from) {
    if (m.term < term) { send(from, 'outdated'); return false }
    follow(term); leader = from; heard = now; patience()
    return true
  }
  const on = {
    read: request, write: request, cas: request,
    timer: (m) => timers[m.name](),
    outdated() {},
    poll(m, from) {
      if (m.term < term) return send(from, 'outdated')
      if (role !== 'leader' && now - heard >= opt.timeout && upToDate(m)) send(from, 'would', { asked: m.term })
    },
    would(m, from) { if (role === 'precandidate' && m.asked === term) count(from) },
    ballot(m, from) {
      if (m.term < term) return send(from, 'outdated')
      if ((vote ?? from) !== from || !upToDate(m)) return
      vote = from; harden(); patience(); say(`votes for ${from}`); send(from, 'aye')
    },
    aye(m, from) { if (role === 'candidate' && m.term === term) count(from) },
    extend(m, from) {
      if (!obey(m, from)) return
      if (m.prev < snap.index) return send(from, 'have', { index: commit, round: m.round })
      if (termAt(m.prev) !== m.prevTerm) {
        let hint = Math.min(m.prev, last() + 1)
        while (m.prev <= last() && hint > commit + 1 && termAt(hint - 1) === termAt(m.prev)) hint--
        return send(from, 'lack', { prev: m.prev, hint })
      }
      let i = m.prev
      for (const e of m.entries) if (termAt(++i) !== e.term) { cutFrom(i); push(e) }
      commitTo(Math.min(m.commit, i))
      send(from, 'have', { index: i, round: m.round })
    },
    image(m, from) {
      if (!obey(m, from)) return
      if (m.snap.index > commit) {
        say(`installs snapshot ${m.snap.index} over ${last()} entries, commit ${commit}`)
        if (termAt(m.snap.index) !== m.snap.term) cutFrom(snap.index + 1)
        compact(m.snap)
        ;({ kv, done } = structuredClone(snap))
        commit = snap.index; changed = snap.index + 1
      }
      send(from, 'have', { index: m.snap.index, round: m.round })
    },
    have(m, from) {
      if (role !== 'leader' || m.term !== term) return
      const pr = progress[from], news = m.index > pr.match
      pr.round = Math.max(pr.round, m.round)
      if (news) { pr.match = m.index; pr.next = m.index + 1 }
      advance()
      if (news && pr.next <= last()) replicate(from)
    },
    lack(m, from) {
      if (role !== 'leader' || m.term !== term) return
      const pr = progress[from], next = Math.max(pr.match + 1, m.hint)
      if (m.prev === pr.next - 1 && next < pr.next) { pr.next = next; replicate(from) }
    },
    offer({ id, op }) {
      if (role !== 'leader' || done[id] || log.some((e) => e.id === id)) return
      push({ term, id, op }); peers.forEach(replicate); advance()
    },
    read_where({ ticket }, from) {
      if (role !== 'leader') return
      reads.push({ from, ticket, round: ++round }); peers.forEach(replicate); advance()
    },
    read_at(m) { for (const w of waiting.values()) if (w.ticket === m.ticket && w.op.type === 'read') w.index ??= m.index },
  }
  const timers = {
    election() { if (role !== 'leader') campaign(opt.prevote) },
    beat() { if (role === 'leader') { peers.forEach(replicate); timer('beat', opt.timeout / 4) } },
    resend() {
      for (const w of waiting.values()) if (now - w.since > 10 * opt.timeout) waiting.delete(w.id); else if (w.index === undefined) submit(w)
      if (waiting.size) timer('resend', opt.timeout / 2)
    },
    tick() { timer('tick', opt.tick); for (const name of Object.keys(due)) if (due[name] <= now) { delete due[name]; timers[name]() } },
  }
  function report() {
    const state = { type: 'report', protocol: 'raft', role, term, leader, commit }, text = JSON.stringify(state)
    if (opt.reports === 'none' || (text === shown && changed === Infinity)) return
    if (changed !== Infinity) {
      state.from = changed
      state.log = log.slice(changed - snap.index - 1, opt.reports === 'applied' ? commit - snap.index : undefined)
        .map(({ term, id, op }) => ({ term, value: op ? `${id} ${op.type} ${op.key} ${op.value ?? op.to}` : 'no-op' }))
    }
    shown = text; changed = Infinity; post('synod', state)
  }
  function finish() {
    for (const w of waiting.values()) if (done[w.id]) answer(w, done[w.id]); else if (w.index <= commit) answer(w, execute(w.op))
    if (opt.reports !== 'whole') report()
    if (commit - snap.index >= opt.snap) compact(structuredClone({ index: commit, term: termAt(commit), kv, done }))
    if (opt.reports === 'whole') { changed = snap.index + 1; report() }
    const lines = Object.keys(disk).length ? [{ dest: 'synod', body: { type: 'save', records: disk } }, ...out] : out
    out = []; disk = {}
    return lines
  }
  post('c0', { type: 'init_ok', in_reply_to: msg_id, reset: !!opt.reset }); patience()
  if (opt.tick) timer('tick', opt.tick)
  return ({ src, body, now: time }) => {
    if (body.type !== 'init') {
      now = time
      if (body.term > term && body.type !== 'poll') follow(body.term)
      on[body.type](body, src)
    }
    return finish()
  }
}

if (!globalThis.embedded) {
  const buffer = Buffer.alloc(1 << 16)
  let step, rest = ''
  for (let n; (n = readSync(0, buffer)); ) {
    const lines = (rest + buffer.latin1Slice(0, n)).split('\n')
    rest = lines.pop()
    for (const line of lines) {
      const message = JSON.parse(line)
      if (message.body.type === 'init') step = boot(message.body)
      writeSync(1, JSON.stringify(step(message)) + '\n')
    }
  }
}
