// Solves each kind of question from its English statement alone, as a student would. These solvers share no rule with
// the patterns or with the kinds, and never see a run.
import type { Answer, Statement } from '../../src/practice/question.ts'
import { labelText, toTable } from '../../src/practice/wording.ts'

interface Printed {
  readonly text: string
  readonly rows: readonly (readonly string[])[]
  /** Those of the fields. */
  readonly labels: readonly string[]
}

export function solve(kind: string, { prompt, setting, given, fields }: Statement): Answer {
  const rows = toTable(given).rows.map((row) => row.map((cell) => labelText(cell, 'en')))
  const labels = fields.map(({ label }) => labelText(label, 'en'))
  return (SOLVERS[kind] as (printed: Printed) => Answer)({ text: `${prompt.en} ${setting.en}`, rows, labels })
}

const numbersIn = (text = '') => (text.match(/\d+(\.\d+)?/g) ?? []).map(Number)

function numberAfter(words: string, text = ''): number {
  const [, found] = new RegExp(`${words} (\\d+(\\.\\d+)?)`).exec(text) ?? []
  if (found === undefined) throw new Error(`“${text}” has no number after “${words}”.`)
  return Number(found)
}

const logOf = (row: readonly string[] = []) => row.slice(1).filter(Boolean).map(Number)
/** A higher rank is a more up-to-date log. */
const rankOf = (log: readonly number[]) => 100 * (log.at(-1) ?? 0) + log.length

/** Uses the definitions: a Lamport timestamp is the longest chain to an event, and a vector counts its past. */
function timestamps({ text, rows }: Printed): Answer {
  const nodes = ['n1', 'n2', 'n3']
  const past = new Map<string, Set<string>>()
  const depth = new Map<string, number>()
  const eventsOn = (node: string) => rows.filter((row) => row[1] === node).map(([name = '']) => name)
  for (const [name = '', node = '', action = ''] of rows) {
    const own = eventsOn(node)
    const causes = [own[own.indexOf(name) - 1], /sent at (\w)/.exec(action)?.[1]].filter((cause) => cause !== undefined)
    past.set(name, new Set([name, ...causes.flatMap((cause) => [...(past.get(cause) ?? [])])]))
    depth.set(name, 1 + Math.max(0, ...causes.map((cause) => depth.get(cause) ?? 0)))
  }
  if (text.includes('Lamport')) return nodes.map((node) => eventsOn(node).map((name) => depth.get(name) ?? 0))
  const knows = (name: string, other: string) => past.get(name)?.has(other)
  const [, subject] = /concurrent with (\w)/.exec(text) ?? []
  if (subject) return [[...past.keys()].filter((name) => !knows(name, subject) && !knows(subject, name))]
  return nodes.map((node) =>
    nodes.map((other) => eventsOn(other).filter((name) => knows(eventsOn(node).at(-1) ?? '', name)).length),
  )
}

/** Counts thousandths of a token, one millisecond at a time. */
function bucket({ text, rows }: Printed): Answer {
  const full = 1000 * numberAfter('capacity of', text)
  const rate = numberAfter('gains', text)
  const rejected: number[] = []
  let [level, now] = [full, 0]
  for (const [time, requests] of rows) {
    for (; now < Number(numbersIn(time)[0]); now++) level = Math.min(full, level + rate)
    for (const request of numbersIn(requests))
      if (level >= 1000) level -= 1000
      else rejected.push(request)
  }
  return [rejected]
}

function calls({ text, rows }: Printed): Answer {
  const [size = 0, minimum = 0, threshold = 0, wait = 0, probeCount = 0] = numbersIn(text)
  const results = (rows[0] ?? []).slice(1)
  const rejected: number[] = []
  const probes: number[] = []
  let [state, since] = ['closed', 1]
  for (let call = 1; call <= results.length; call++) {
    if (state === 'open' && call < since + wait) {
      rejected.push(call)
      continue
    }
    if (state === 'open') [state, since] = ['halfOpen', call]
    if (state === 'halfOpen') probes.push(call)
    const window = results.slice(Math.max(since - 1, call - size), call)
    if (window.length < (state === 'closed' ? minimum : probeCount)) continue
    if ((100 * window.filter((result) => result === '✗').length) / window.length >= threshold)
      [state, since] = ['open', call]
    else if (state === 'halfOpen') [state, since] = ['closed', call + 1]
  }
  return [rejected, probes, state]
}

function offsets({ text, rows }: Printed): Answer {
  const covered = text.includes('has fetched') ? 'Fetches' : 'Processes'
  const steps = rows.map(([, step = '']) => step)
  const endOf = (verb: string, until: number) =>
    Number(numbersIn(steps.slice(0, until).findLast((step) => step.startsWith(verb))).at(-1) ?? -1) + 1
  const resumed = endOf(covered, steps.lastIndexOf('Commits'))
  const done = endOf('Processes', steps.length)
  const all = [...Array(100).keys()]
  return [resumed, all.filter((at) => at >= resumed && at < done), all.filter((at) => at >= done && at < resumed)]
}

function vote({ text, rows: [candidate, voter] }: Printed): Answer {
  const [asked, own] = [numberAfter('in term', text), numberAfter('term', voter?.[0])]
  const [, choice] = /voted for (s\d)/.exec(voter?.[0] ?? '') ?? []
  const isFree = asked > own || (asked === own && (!choice || text.startsWith(choice)))
  return [isFree && rankOf(logOf(candidate)) >= rankOf(logOf(voter)) ? 'yes' : 'no', Math.max(asked, own)]
}

/** Steps 1 to 4 of the receiver's implementation, in figure 2 of the paper. */
function append({ text, rows: [sent, follower] }: Printed): Answer {
  const log = logOf(follower)
  const previous = numberAfter('prevLogIndex', text)
  if (numberAfter('has term', text) < numberAfter('term', follower?.[0])) return ['no', log]
  if (log[previous - 1] !== numberAfter('prevLogTerm', text)) return ['no', log]
  for (const [offset, term] of logOf(sent).entries())
    if (log[previous + offset] !== term) log.splice(previous + offset, log.length, term)
  return ['yes', log]
}

/** A server can win if its log is at least as up to date as the median one. */
function election({ rows }: Printed): Answer {
  const median = rows.map((row) => rankOf(logOf(row))).sort((a, b) => a - b)[2] ?? 0
  return [rows.filter((row) => rankOf(logOf(row)) >= median).map(([id = '']) => id)]
}

function proposal({ text, rows }: Printed): Answer {
  const ballot = numberAfter('for ballot', text)
  const reached = numbersIn(text.split('only acceptors')[1])
  let [highest, value] = [0, /own value is (\w)/.exec(text)?.[1] ?? '']
  const replies = rows
    .filter(([number]) => reached.includes(Number(number)))
    .map(([, promised, accepted, acceptedValue = '']) => {
      if (Number(promised) > ballot) return 'nack'
      if (Number(accepted) > highest) [highest, value] = [Number(accepted), acceptedValue]
      return accepted === '–' ? 'empty' : 'report'
    })
  const ballots = rows.map(([, , accepted]) => accepted).filter((accepted) => accepted !== '–')
  const chosen = rows.find(([, , accepted]) => 2 * ballots.filter((other) => other === accepted).length > rows.length)
  const hasMajority = 2 * replies.filter((reply) => reply !== 'nack').length > rows.length
  return [...replies, hasMajority ? value : 'nothing', chosen?.[3] ?? 'none']
}

function compensations({ text, rows }: Printed): Answer {
  const stack: number[] = []
  for (const [step = '', service = '', compensation] of rows) {
    if (service === 'Is rejected') return ['compensated', stack]
    stack.unshift(...numbersIn(step), ...(compensation === 'Succeeds' ? [] : numbersIn(step)))
    if ((numbersIn(service)[0] ?? 0) >= numberAfter('up to', text)) return ['compensated', stack]
  }
  return ['completed', []]
}

/** Uses no vectors: a message waits for those that its sender had sent or received. */
function broadcasts({ rows }: Printed): Answer {
  const causes = new Map<number, number[]>()
  const numbersOn = (node: string, end: number) =>
    rows.slice(0, end).flatMap((row) => (row[1] === node ? numbersIn(row[2]) : []))
  for (const [at, [, node = '', action = '']] of rows.entries())
    if (action.startsWith('broadcasts')) causes.set(numbersIn(action)[0] ?? 0, numbersOn(node, at))
  const [arrived, held, delivered]: [number[], number[], number[]] = [[], [], []]
  const isReady = (number: number) =>
    !delivered.includes(number) && causes.get(number)?.every((cause) => delivered.includes(cause))
  for (const number of numbersOn('n2', rows.length)) {
    arrived.push(number)
    if (!isReady(number)) held.push(number)
    while (arrived.some(isReady)) delivered.push(arrived.find(isReady) as number)
  }
  return [held.sort(), delivered]
}

/** Finds the interval of the offsets with which neither message is faster than the minimum. */
function roundTrip({ text, rows }: Printed): Answer {
  const times = rows.map((row) => Number(row[2]))
  const [sent = 0, received = 0, replied = 0, back = 0] = [times[0], times[1], times.at(-2), times.at(-1)]
  const min = numbersIn(text.split('less than')[1])[0] ?? 0
  const [low, high] = [replied + min - back, received - min - sent]
  return [(low + high) / 2, (high - low) / 2]
}

function snapshot({ text, rows }: Printed): Answer {
  if (text.includes('Is this cut')) {
    const inside = (letter: string) =>
      rows.flatMap(([name, , position]) =>
        name?.startsWith(letter) && position === 'in the cut' ? numbersIn(name) : [],
      )
    const [sent, received] = [inside('s'), inside('r')]
    const isConsistent = received.every((number) => sent.includes(number))
    return [isConsistent ? 'yes' : 'no', sent.filter((number) => !received.includes(number)).sort()]
  }
  const closed = new Set<string | undefined>()
  const recorded: number[] = []
  for (const [message, from] of rows) {
    if (message === 'Marker') closed.add(from)
    else if (closed.size > 0 && !closed.has(from)) recorded.push(...numbersIn(message))
  }
  return [recorded.sort()]
}

function deferrals({ text, rows }: Printed): Answer {
  const order = rows
    .map(([peer, timestamp]) => `${timestamp} ${peer}`)
    .sort()
    .map((request) => numbersIn(request)[1] ?? 0)
  const inside = numbersIn(/n\d is in the critical section/.exec(text)?.[0])
  return [[...inside, ...order.slice(0, order.indexOf(numbersIn(text)[0] ?? 0))].sort(), order]
}

/** Tries every order on a single copy of the store. */
function histories({ rows }: Printed): Answer {
  type Row = readonly string[]
  function canRun(left: readonly Row[], store: Readonly<Record<string, string>>, isRealTime: boolean): boolean {
    const mustWait = ([client, , start]: Row) =>
      left.some(([other, , , end]) => (isRealTime || other === client) && Number(end) < Number(start))
    const canGoFirst = (row: Row) => {
      const [, does, key = '', value = ''] = /^(\w)\((\w)[,)→]+([\d∅])/.exec(row[1] ?? '') ?? []
      if (mustWait(row) || (does === 'R' && (store[key] ?? '∅') !== value)) return false
      return canRun(left.toSpliced(left.indexOf(row), 1), { ...store, [key]: value }, isRealTime)
    }
    return left.length === 0 || left.some(canGoFirst)
  }
  if (canRun(rows, {}, true)) return ['linearizable']
  return [canRun(rows, {}, false) ? 'sequential' : 'neither']
}

function commit({ text, rows }: Printed): Answer {
  const term = numberAfter('leads term', text)
  const ends = rows.map((row) => logOf(row).lastIndexOf(term) + 1).sort()
  return [Math.max(ends[2] ?? 0, numberAfter('commitIndex was', text))]
}

/** A transaction is on a cycle if following its waits leads back to it. */
function deadlock({ rows }: Printed): Answer {
  const next = (row?: readonly string[]) => rows.find(([, held]) => held === row?.[2])
  const cycle = rows.filter((row) => [next(next(row)), next(next(next(row)))].includes(row))
  const numbers = cycle.flatMap(([name]) => numbersIn(name))
  return [numbers, numbers.slice(-1)]
}

/** Keeps a lock table, with the holder of each lock and its queue. */
function locks(printed: Printed): Answer {
  const { text, rows } = printed
  if (text.includes('deadlocked')) return deadlock(printed)
  const table = new Map(rows.map(([name, held]) => [held, numbersIn(name)]))
  const [waited, aborted]: [number[], number[]] = [[], []]
  function finish(number: number): void {
    for (const [lock, queue] of table) {
      const rest = queue.filter((other) => other !== number)
      table.set(lock, rest)
      if (queue[0] === number && rest[0]) finish(rest[0])
    }
  }
  for (const [name, , lock] of rows) {
    const [own = 0] = numbersIn(name)
    if (aborted.includes(own)) continue
    const [holder] = table.get(lock) ?? []
    table.get(lock)?.push(own)
    if (!holder) finish(own)
    else if (text.includes('wait-die') ? own < holder : own > holder) waited.push(own)
    else {
      aborted.push(Math.max(own, holder))
      finish(Math.max(own, holder))
    }
  }
  return [waited.sort(), aborted.sort()]
}

/** There is one outcome, which only the coordinator's log can make a commit. A node follows it if it can find it out. */
function decisions({ text, rows, labels }: Printed): Answer {
  const [[, decision, fate] = [], ...banks] = rows
  const isUnanimous = fate?.includes('every vote') && banks.every(([, log]) => log === 'prepared')
  const outcome = decision === 'commit' || isUnanimous ? 'commit' : 'abort'
  const knows = ([, log, next]: readonly string[]) => log !== 'prepared' && !next?.includes('long outage')
  return labels.map((label) => {
    const asked = rows.filter(
      ([name = ''], at) => at === 0 || label.startsWith(name) || text.includes('cooperative termination'),
    )
    return label.includes('after the outage') || asked.some(knows) ? outcome : 'wait'
  })
}

/** Tries every set of replicas, as a read quorum and as the survivors. */
function quorums({ text, rows }: Printed): Answer {
  const [n = 0, r = 0, w = 0] = numbersIn(text)
  const sets = [...Array(2 ** n).keys()].map((bits) => [...Array(n).keys()].filter((at) => bits & (1 << at)))
  const newestIn = (set: readonly number[]) =>
    rows.findLast(([, reached]) => numbersIn(reached).some((replica) => set.includes(replica - 1)))
  const read = sets.filter(({ length }) => length === r).map(newestIn)
  const tolerated = (size: number) => Math.max(...sets.map(({ length }) => (length >= size ? n - length : 0)))
  const values = rows.filter((row) => read.includes(row)).map(([write]) => String(numbersIn(write)))
  return [values, tolerated(r), tolerated(w)]
}

const SOLVERS: Readonly<Record<string, (printed: Printed) => Answer>> = {
  timestamps,
  bucket,
  calls,
  offsets,
  vote,
  append,
  election,
  proposal,
  compensations,
  broadcasts,
  'round-trip': roundTrip,
  snapshot,
  deferrals,
  histories,
  commit,
  locks,
  decisions,
  quorums,
}
