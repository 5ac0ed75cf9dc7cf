// Each rule only updates the memory and returns messages. One wrapper then saves, sends and sets a single timer.
// A leader starts with a no-op entry, and sends one entry per heartbeat. A follower tells it where to go on from.
// Reads use ReadIndex. There is no table of values or sessions: a read works them out from the committed entries.
interface Command {
  client: string
  id: number
  does: 'put' | 'get' | 'delete'
  key: string
  value: unknown
}

interface Read extends Command {
  round: number
  confirmedBy: Set<string>
}

interface Entry {
  index: number
  term: number
  command: Command | null
}

interface Server {
  state: 'follower' | 'candidate' | 'leader'
  term: number
  votedFor: string | null
  leader: string | null
  supporters: Set<string>
  deadline: number
  raftLog: Entry[]
  commitIndex: number
  /** By follower: the index after which to send, and the last index that it has acknowledged. */
  cursors: Map<string, number>
  stored: Map<string, number>
  round: number
  reads: Set<Read>
  readonly id: string
  readonly others: string[]
  readonly elapsed: number
  readonly settings: { heartbeatInterval: number; electionTimeoutMin: number; electionTimeoutMax: number }
  readonly disk: { currentTerm?: number; votedFor?: string | null; log?: Entry[] }
  random(): number
  after(ms: number, name: string): void
  save(key: string, value: unknown): void
  send(to: string | string[], type: string, fields: object): void
}

interface Incoming {
  from: string
  term: number
  voteGranted?: boolean
  lastLogIndex: number
  lastLogTerm: number
  prevLogIndex: number
  prevLogTerm: number
  entries: Entry[]
  leaderCommit: number
  success: boolean
  cursor: number
  id: number
  attempt: number
  round: number
  command: Command
}

type Outgoing = [to: string | string[], type: string, fields?: object]

type Rule = (node: Server, message: Incoming) => Outgoing[] | null

const ORIGIN = { index: 0, term: 0 }

const lastUpTo = (node: Server, index?: number) => node.raftLog.slice(0, index).pop() ?? ORIGIN

function append(node: Server, command: Entry['command']) {
  node.raftLog.push({ index: node.raftLog.length + 1, term: node.term, command })
}

function nextMessage(node: Server, follower: string): Outgoing {
  const { index, term } = lastUpTo(node, node.cursors.get(follower))
  const entries = node.raftLog.slice(index, index + 1)
  return [
    follower,
    'AppendEntries',
    { prevLogIndex: index, prevLogTerm: term, entries, leaderCommit: node.commitIndex, round: node.round },
  ]
}

function accept(node: Server, { prevLogIndex, prevLogTerm, entries, leaderCommit, round }: Incoming) {
  const previous = lastUpTo(node, prevLogIndex)
  if (previous.index < prevLogIndex) return { success: false, cursor: previous.index }
  if (previous.term !== prevLogTerm)
    return { success: false, cursor: node.raftLog.findIndex(({ term }) => term === previous.term) }
  for (const entry of entries)
    if (node.raftLog[entry.index - 1]?.term !== entry.term) node.raftLog.splice(entry.index - 1, Infinity, entry)
  const cursor = prevLogIndex + entries.length
  node.commitIndex = Math.max(node.commitIndex, Math.min(leaderCommit, cursor))
  return { success: true, cursor, round }
}

function commit(node: Server): Outgoing[] {
  const isSafe = ({ index, term }: Entry) =>
    term === node.term && [...node.stored.values()].filter((last) => last >= index).length >= node.others.length / 2
  const pending = node.raftLog.slice(node.commitIndex)
  const committed = pending.slice(0, pending.map(isSafe).lastIndexOf(true) + 1)
  node.commitIndex += committed.length
  return committed.flatMap(({ command }) => (command ? [[command.client, 'response', { id: command.id }]] : []))
}

function lookUp(node: Server, key: string) {
  // A Map keeps a repeated command at the position of its first copy.
  const writes = new Map<string, unknown>()
  for (const { command } of node.raftLog.slice(0, node.commitIndex))
    if (command?.key === key) writes.set(`${command.client} ${command.id}`, command.value)
  return [...writes.values()].pop() ?? null
}

function queueRead(node: Server, command: Command) {
  node.round += 1
  node.reads.add({ ...command, round: node.round, confirmedBy: new Set() })
}

function serveReads(node: Server, follower: string, round: number): Outgoing[] {
  if (lastUpTo(node, node.commitIndex).term !== node.term) return []
  for (const read of node.reads) if (round >= read.round) read.confirmedBy.add(follower)
  const ready = [...node.reads].filter(({ confirmedBy }) => confirmedBy.size >= node.others.length / 2)
  for (const read of ready) node.reads.delete(read)
  return ready.map(({ client, id, key }) => [client, 'response', { id, value: lookUp(node, key) }])
}

function postpone(node: Server) {
  const { electionTimeoutMin, electionTimeoutMax } = node.settings
  node.deadline =
    node.elapsed + electionTimeoutMax - Math.floor(node.random() * (electionTimeoutMax - electionTimeoutMin))
}

const handler = (rule: Rule) => (node: Server, message: Incoming) => {
  if (message?.term > node.term) {
    if (node.state === 'leader') postpone(node)
    Object.assign(node, { state: 'follower', term: message.term, votedFor: null, leader: null })
  }
  const outgoing = rule(node, message)
  if (node.disk.currentTerm !== node.term) node.save('currentTerm', node.term)
  if (node.disk.votedFor !== node.votedFor) node.save('votedFor', node.votedFor)
  if (JSON.stringify(node.disk.log) !== JSON.stringify(node.raftLog)) node.save('log', node.raftLog)
  for (const [to, type, fields] of outgoing ?? []) node.send(to, type, { term: node.term, ...fields })
  node.after(Math.max(0, node.deadline - node.elapsed), 'wake')
}

const wake: Rule = (node) => {
  if (node.state === 'leader') {
    node.deadline = node.elapsed + node.settings.heartbeatInterval
    return node.others.map((follower) => nextMessage(node, follower))
  }
  Object.assign(node, { state: 'candidate', term: node.term + 1, votedFor: node.id, supporters: new Set() })
  postpone(node)
  const last = lastUpTo(node)
  return [[node.others, 'RequestVote', { lastLogIndex: last.index, lastLogTerm: last.term }]]
}

export default {
  memory: { state: 'follower', leader: null, commitIndex: 0 },
  start: handler((node) => {
    Object.assign(node, { term: node.disk.currentTerm ?? 0, votedFor: node.disk.votedFor ?? null })
    node.raftLog = (node.disk.log ?? []).map((entry, offset) => ({ ...entry, index: offset + 1 }))
    postpone(node)
    return null
  }),
  on: {
    wake: handler(wake),
    startElection: handler(wake),
    request: handler((node, { from, id, attempt, command }) => {
      if (node.state !== 'leader') return [[from, 'redirect', { id, attempt, leader: node.leader }]]
      if (command.does === 'get') queueRead(node, command)
      else append(node, command)
      return null
    }),
    RequestVote: handler((node, { from, term, lastLogIndex, lastLogTerm }) => {
      const last = lastUpTo(node)
      const lead = lastLogTerm - last.term || lastLogIndex - last.index
      if (term === node.term && lead >= 0) node.votedFor ??= from
      const voteGranted = term === node.term && node.votedFor === from
      if (voteGranted) postpone(node)
      return [[from, 'RequestVoteResponse', { voteGranted }]]
    }),
    RequestVoteResponse: handler((node, message) => {
      if (node.state !== 'candidate' || message.term < node.term || !message.voteGranted) return null
      if (node.supporters.add(message.from).size < node.others.length / 2) return null
      node.state = 'leader'
      node.cursors = new Map()
      node.stored = new Map()
      node.round = 0
      node.reads = new Set()
      append(node, null)
      return wake(node, message)
    }),
    AppendEntries: handler((node, message) => {
      const { from, term } = message
      if (term === node.term) {
        Object.assign(node, { state: 'follower', leader: from })
        postpone(node)
      }
      return [[from, 'AppendEntriesResponse', term < node.term ? { success: false } : accept(node, message)]]
    }),
    AppendEntriesResponse: handler((node, { from, term, success, cursor, round }) => {
      if (node.state !== 'leader' || term < node.term) return null
      node.cursors.set(from, cursor)
      if (success) node.stored.set(from, cursor)
      return [...commit(node), ...serveReads(node, from, round)]
    }),
  },
}
