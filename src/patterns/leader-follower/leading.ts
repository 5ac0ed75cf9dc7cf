// What a leader does: it takes all writes into its log, and sends them on. When a write is called saved differs by variant:
// - async: as soon as the leader has it on its disk; or before that, as with PostgreSQL's synchronous_commit = off.
// - semiSync: when `acks` followers have it on theirs. Where none has said so in time, the leader waits for nobody any more,
//   until one has caught up (MySQL manual, Semisynchronous Replication: rpl_semi_sync_source_timeout, …_wait_point).
// - sync: the same, but it waits for ever (PostgreSQL manual, synchronous_commit, synchronous_standby_names = ANY n).
// Simplified: what a follower lacks, and where its log parts from the leader's, is found as Raft does it (../common/raft/).
// A new leader begins with an empty entry, where PostgreSQL begins a timeline.
import type { Json } from '../../sim/run.ts'
import { type Act, after, cancel, SYNC, send, type TimeUp, write } from '../common/acts.ts'
import { withEntry } from '../common/raft/log.ts'
import { startProgress, toAppend, withAnswer } from '../common/raft/progress.ts'
import { type Heard, keeping, leads, type Reacted, refuse, type Server } from './node.ts'
import { positionAt } from './positions.ts'

/** How often (ms) a leader sends again what a follower has not confirmed. */
const AGAIN_MS = 200

/** Whether a write has to wait for followers. */
const waits = ({ about, waitsForNobody }: Server) => about.variant !== 'async' && !waitsForNobody

/** Whether readers see a write before followers have it. */
const showsAtOnce = (node: Server) =>
  !waits(node) || (node.about.variant === 'semiSync' && node.about.settings.waitPoint === 'afterCommit')

const saved = (node: Server, index: number, call: number) =>
  send('client', {
    type: 'saved',
    call,
    value: null,
    at: positionAt(node.log, index),
    entry: node.lines[index - 1] ?? '',
  })

/** Sends each follower what it has not confirmed. */
function copies({ progress, log, entries, term }: Server): Act[] {
  const last = entries.length
  const lacking = Object.entries(progress.nextIndex).filter(([id]) => (progress.matchIndex[id] ?? 0) < last)
  return toAppend({ ...progress, nextIndex: Object.fromEntries(lacking) }, log).map(({ to, appended }) =>
    send(to, { type: 'append', term, ...appended, holds: entries.slice(appended.prevLogIndex) }),
  )
}

function againMs({ variant, settings }: Server['about']): number {
  return (variant === 'async' && Number(settings.shipInterval)) || AGAIN_MS
}

const sendsAtOnce = ({ variant, settings }: Server['about']) => variant !== 'async' || settings.shipInterval === 0

/** It leads from now on. */
export function lead(node: Server): Reacted {
  const leading = {
    ...node,
    ...{ leader: node.about.id, progress: startProgress(node.others, node.log), waiting: [], waitsForNobody: false },
  }
  const { now, acts } = keeping(leading, withEntry(node.log, node.term), node.entries.length, [null])
  const next = { ...leading, ...now }
  const applied = showsAtOnce(next) ? next.entries.length : next.applied
  return {
    now: { ...next, applied },
    acts: [write('term', node.term), ...acts, SYNC, ...copies(next), after(againMs(node.about), 'again')],
  }
}

export function put(node: Server, { message }: Heard<{ call: number; key: string; value: Json }>): Reacted {
  const { call, key, value } = message
  if (!leads(node)) return refuse(call)
  // The network has brought it twice.
  if (node.entries.some((entry) => entry?.call === call)) return {}
  const { now, acts } = keeping(node, withEntry(node.log, node.term), node.entries.length, [{ key, value, call }])
  const next = { ...node, ...now }
  const index = next.entries.length
  const applied = showsAtOnce(node) ? index : node.applied
  const sending = sendsAtOnce(node.about) ? copies(next) : []
  if (!waits(node)) {
    const isOff = node.about.variant === 'async' && node.about.settings.flushFirst !== true
    const answer = saved(next, index, call)
    return {
      now: { ...now, applied },
      acts: isOff ? [answer, ...acts, SYNC, ...sending] : [...acts, SYNC, answer, ...sending],
    }
  }
  const patience =
    node.about.variant === 'semiSync' ? [after(Number(node.about.settings.timeout), 'giveUp', index)] : []
  return {
    now: { ...now, applied, waiting: [...node.waiting, { index, call }] },
    acts: [...acts, SYNC, ...sending, ...patience],
  }
}

/** The writes up to this one are saved: readers see them, and those who wait are told. */
function settle(node: Server, upTo: number): { now: Partial<Server>; acts: Act[] } {
  const done = node.waiting.filter(({ index }) => index <= upTo)
  return {
    now: { waiting: node.waiting.filter(({ index }) => index > upTo), applied: Math.max(node.applied, upTo) },
    acts: done.flatMap(({ index, call }) => [cancel('giveUp', index), saved(node, index, call)]),
  }
}

export function ack(
  node: Server,
  { from, message }: Heard<{ term: number; success: boolean; nextIndex: number }>,
): Reacted {
  if (!leads(node) || message.term !== node.term) return {}
  const progress = withAnswer(node.progress, from, message)
  const next = { ...node, progress }
  if (!message.success) return { now: { progress }, acts: copies(next) }
  if (node.about.variant === 'async') return { now: { progress } }
  const matches = Object.values(progress.matchIndex).sort((a, b) => b - a)
  const confirmed = matches[Math.min(Number(node.about.settings.acks), matches.length) - 1] ?? 0
  const { now, acts } = settle(next, confirmed)
  // It waits again as soon as enough followers have all that it has.
  return { now: { ...now, progress, waitsForNobody: node.waitsForNobody && confirmed < node.entries.length }, acts }
}

export function giveUp(node: Server, { about }: TimeUp): Reacted {
  if (!node.waiting.some(({ index }) => index === about)) return {}
  const { now, acts } = settle(node, node.entries.length)
  return { now: { ...now, waitsForNobody: true }, acts }
}

/** Again and again it sends what is not confirmed. */
export const again = (node: Server): Reacted =>
  leads(node) ? { acts: [...copies(node), after(againMs(node.about), 'again')] } : {}
