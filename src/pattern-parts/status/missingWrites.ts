// Replicas that each accept writes and exchange them later: which writes each one lacks, and how it catches up.

import { joinClauses } from '../../pattern-api/joinClauses.ts'
import { counting, explain, formatMs, say } from '../../pattern-api/say.ts'
import type { Present, Ruling } from '../../pattern-api/status.ts'
import type { TraceFold } from '../../sim/replay/traceFold.ts'
import { SortedMap } from '../../sim/sortedMap.ts'
import { US_PER_MS } from '../../sim/time.ts'
import type { TraceEvent, TraceTypes } from '../../sim/trace.ts'
import type { LocalizedText } from '../../text/localizedText.ts'
import { counted, toSentence } from '../../text/sentences.ts'
import { maxLatencyMs } from '../topologies.ts'
import { findPeerObstacle } from './peerObstacle.ts'
import { findStrain, type Strain } from './strain.ts'

type Queue<Data> = SortedMap<{ readonly t: number; readonly write: Data }>

interface Copy<Data> {
  readonly content: Data
  /** By stream, the writes that it lacks, oldest first. */
  readonly missing: ReadonlyMap<string, Queue<Data>>
}

/** By replica. */
export type Copies<Data = unknown> = Readonly<Record<string, Copy<Data>>>

interface Replication<Data, T extends TraceTypes> {
  readonly empty: Data
  /** What the event's node holds afterwards, if the event changes that. */
  contentAfter(event: TraceEvent<T>): Data | undefined
  /** A replica that has a write must have the earlier ones of its `stream`, or no longer need them. */
  writeSentBy(event: TraceEvent<T>): { readonly to: string; readonly stream: string; readonly write: Data } | undefined
  /** True if the content includes the write, or one that supersedes it. */
  has(content: Data, write: Data): boolean
}

export function copiesFold<Data, T extends TraceTypes>(replication: Replication<Data, T>): TraceFold<Copies<Data>, T> {
  const { empty, contentAfter, writeSentBy, has } = replication
  const blank: Copy<Data> = { content: empty, missing: new Map() }

  function withContent(copy: Copy<Data>, content: Data): Copy<Data> {
    const missing = new Map<string, Queue<Data>>()
    for (let [stream, queue] of copy.missing) {
      for (let first = queue.first(); first && has(content, first.value.write); first = queue.first())
        queue = queue.shift()
      if (queue.size > 0) missing.set(stream, queue)
    }
    return { content, missing }
  }

  return {
    start: {},
    next(copies, event) {
      const stored = contentAfter(event)
      if (stored && 'node' in event && event.node)
        return { ...copies, [event.node]: withContent(copies[event.node] ?? blank, stored) }
      const sent = writeSentBy(event)
      if (!sent) return copies
      const { content, missing } = copies[sent.to] ?? blank
      if (has(content, sent.write)) return copies
      const queue: Queue<Data> = missing.get(sent.stream) ?? SortedMap.EMPTY
      const longer = queue.push({ t: event.t, write: sent.write })
      return { ...copies, [sent.to]: { content, missing: new Map(missing).set(sent.stream, longer) } }
    },
  }
}

type Network = Parameters<typeof maxLatencyMs>[0] & { readonly latency: number }

/** Covers the disk writes at both ends. */
const MARGIN_MS = 50

function describeLacking(node: string, count: number): LocalizedText {
  const { en, fr } = counted(count, ['# write', '# writes'], ['# écriture', '# écritures'])
  return { en: `@${node} lacks ${en}`, fr: `@${node} a ${fr} de retard` }
}

/** "@oslo lacks 3 writes", for the replica that lacks the most. Writes that are merely on their way are no lag. */
export function findLag(
  { t, folded }: Present<{ readonly copies: Copies }>,
  network: Network,
  describeLag = describeLacking,
): LocalizedText | undefined {
  const dueBefore = t - (maxLatencyMs(network) + MARGIN_MS) * US_PER_MS
  const lags = Object.entries(folded.copies).flatMap(([node, { missing }]) => {
    const queues = [...missing.values()]
    const isLate = queues.some((queue) => (queue.first()?.value.t ?? t) < dueBefore)
    return isLate ? [{ node, count: queues.reduce((sum, { size }) => sum + size, 0) }] : []
  })
  const [worst] = lags.sort((a, b) => b.count - a.count)
  return worst && describeLag(worst.node, worst.count)
}

const UP_TO_DATE = { en: 'for now no copy is behind', fr: 'aucune copie n’est en retard pour l’instant' }

/** The status of replicas that can all reach each other, if they lag or are under strain. `antiEntropyMs` is 0 if it is off. */
export function explainLag(
  strain: Strain | undefined,
  lag: LocalizedText | undefined,
  { latency }: Network,
  antiEntropyMs: number,
): Ruling | undefined {
  if (strain?.lossPercent === 0) {
    if (strain.delayMs === 0) return counting(strain.clause, lag && toSentence(lag))
    const [now, usual] = [formatMs(latency + strain.delayMs), formatMs(latency)]
    const effect = {
      en: `replication takes ${now.en} instead of ${usual.en}`,
      fr: `la réplication prend ${now.fr} au lieu de ${usual.fr}`,
    }
    return explain({ level: 'behind', cause: strain.clause, effect }, lag && toSentence(lag))
  }
  if (!strain && !lag) return undefined
  const { en, fr } = joinClauses([strain?.clause, lag ?? UP_TO_DATE])
  const interval = formatMs(antiEntropyMs)
  const mechanism =
    antiEntropyMs > 0
      ? {
          en: `Anti-entropy resends what is missing every ${interval.en}.`,
          fr: `L’anti-entropie renvoie ce qui manque, à ${interval.fr} d’intervalle.`,
        }
      : {
          en: 'Without anti-entropy, nothing resends what is missing.',
          fr: 'Sans anti-entropie, ce qui manque n’est jamais renvoyé.',
        }
  return { ...say(lag ? 'behind' : 'degraded', `${en}.`, `${fr}.`), mechanism }
}

interface Peers {
  readonly ids: readonly string[]
  /** In the plural. */
  readonly noun: LocalizedText
  readonly network: Network
  /** 0 without anti-entropy. */
  readonly antiEntropyMs: number
  readonly describeLag?: typeof describeLacking
}

/** The status while writes do not all spread, although every replica serves its clients. */
export function findDivergence(
  present: Present<{ readonly copies: Copies }>,
  { ids, noun, network, antiEntropyMs, describeLag }: Peers,
): Ruling | undefined {
  const lag = findLag(present, network, describeLag)
  const obstacle = findPeerObstacle(present, ids, noun)
  if (!obstacle) return explainLag(findStrain(present, ids), lag, network, antiEntropyMs)
  const { en, fr } = lag ?? { en: 'their copies may diverge', fr: 'leurs copies risquent de diverger' }
  return say(
    'behind',
    `${obstacle.en}. The ${noun.en} accept writes without waiting for each other, so ${en}.`,
    `${obstacle.fr}. Les ${noun.fr} acceptent les écritures sans se concerter, donc ${fr}.`,
  )
}
