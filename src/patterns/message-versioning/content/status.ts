// The status: whether orders reach the topic, and whether each consumer gets them and can read their schema.

import { counting, explain, say } from '../../../pattern-api/say.ts'
import type { Loss, Present, Ruling, StatusRules } from '../../../pattern-api/status.ts'
import { ONLY_TIMEOUTS } from '../../../pattern-parts/status/absorbed.ts'
import { findRepeats } from '../../../pattern-parts/status/duplicates.ts'
import { absorbingWithDisks } from '../../../pattern-parts/status/fullDisk.ts'
import {
  describeWaiting,
  describeWithCuts,
  fallingBehind,
  isBacklog,
  roundTripMs,
} from '../../../pattern-parts/status/messaging.ts'
import { describeMissing, describeOut } from '../../../pattern-parts/status/obstacles.ts'
import { trafficOf } from '../../../pattern-parts/status/routes.ts'
import { findStrain, type Hop, STRAINS } from '../../../pattern-parts/status/strain.ts'
import type { TraceFold } from '../../../sim/replay/traceFold.ts'
import { SortedMap } from '../../../sim/sortedMap.ts'
import type { LocalizedText } from '../../../text/localizedText.ts'
import { counted, joinPhrases, toSentence } from '../../../text/sentences.ts'
import { outcomeOf } from '../claims/readings.ts'
import type { VersioningSettings } from '../parameters.ts'
import { consumerFields, OFFSET_KEY, readOffset } from '../protocol/consumer.ts'
import { topicFields } from '../protocol/topic.ts'
import { type Reading, readMessage, recordOf, schemaOf, versionFields } from '../protocol/versions.ts'
import { OPTIONAL_FIELDS } from './fieldNames.ts'

/** By consumer, the offsets of the messages that it has rejected, and has not accepted in a replay. */
type Skipped = Readonly<Record<string, SortedMap<true>>>
type Now = Present & { readonly settings: VersioningSettings; readonly variant: string }

const PRODUCERS = ['p1', 'p2']
const CONSUMERS = ['c1', 'c2']
/** A consumer falls this far behind when orders arrive in bursts. Otherwise, only the latest is on its way. */
const BURST_LAG = 4

const NO_RETRY = { en: 'Producers never resend an order.', fr: 'Les producteurs ne renvoient jamais une commande.' }
const KEEPS_UP = {
  en: 'each consumer still fetches orders as fast as they arrive',
  fr: 'chaque consommateur lit encore les commandes au rythme où elles arrivent',
}
const ABSORBED = {
  slow: KEEPS_UP,
  delay: KEEPS_UP,
  traffic: KEEPS_UP,
  drift: ONLY_TIMEOUTS,
  duplicate: {
    en: 'a consumer only accepts the offset that it expects',
    fr: 'un consommateur n’accepte que l’offset qu’il attend',
  },
}

const skippedFold: TraceFold<Skipped> = {
  start: {},
  next(skipped, event) {
    const { last } = consumerFields.changedBy(event)
    if (!last || event.type !== 'node.context') return skipped
    const offsets = skipped[event.node] ?? SortedMap.EMPTY
    return { ...skipped, [event.node]: last.taken ? offsets.delete(last.place) : offsets.set(last.place, true) }
  },
}

export function statusRules(settings: VersioningSettings, variant: string): StatusRules<Skipped> {
  return {
    fold: skippedFold,
    examines: [...STRAINS, 'skew'],
    // A producer writes to its disk only when it is upgraded.
    absorbs: absorbingWithDisks(ABSORBED, PRODUCERS),
    findLoss: ({ folded }) => findSkipped(folded),
    kindOf: ({ client }) => ({ en: `orders from @${client}`, fr: `commandes de @${client}` }),
    status(present) {
      const now = { ...present, settings, variant }
      const twice = { en: '@topic stores some orders twice', fr: '@topic stocke certaines commandes deux fois' }
      return (
        findStop(now) ??
        findMismatch(now) ??
        findHinderedProducer(now) ??
        findAbsence(now) ??
        findRepeats(
          now,
          PRODUCERS.map((id): Hop => [id, 'topic']),
          twice,
        ) ??
        findLag(now) ??
        readingAll(now)
      )
    },
  }
}

function findSkipped(skipped: Skipped): Loss | undefined {
  const [id, offsets] = Object.entries(skipped).sort(([, a], [, b]) => b.size - a.size)[0] ?? []
  if (!offsets?.size) return undefined
  const { en, fr } = counted(offsets.size, ['# message', '# messages'], ['# message', '# messages'])
  return { en: `@${id} has skipped ${en} so far`, fr: `@${id} a sauté ${fr} jusqu’ici`, count: offsets.size }
}

const versionOf = ({ nodes }: Now, id: string) => versionFields.of(nodes[id]).version ?? 1
const lagOf = ({ nodes }: Now, consumer: string) =>
  Math.max(0, (topicFields.of(nodes.topic).count ?? 0) - readOffset(nodes[consumer]?.disk[OFFSET_KEY]?.value))
const missingOf = ({ canTalk }: Now, ids: readonly string[]) => ids.filter((id) => !canTalk(id, 'topic'))

function findStop(now: Now): Ruling | undefined {
  if (missingOf(now, PRODUCERS).length < PRODUCERS.length) return undefined
  const effect = { en: 'no order is acknowledged', fr: 'aucune commande n’est acquittée' }
  const cutOff = { en: 'neither producer is in touch with @topic', fr: 'aucun producteur ne communique avec @topic' }
  return explain(
    { level: 'stopped', cause: now.isRunning('topic') ? cutOff : describeOut(now, 'topic'), effect },
    NO_RETRY,
  )
}

function findHinderedProducer(now: Now): Ruling | undefined {
  const strain = findStrain(now, [...PRODUCERS, 'topic'])
  return strain && counting(describeWithCuts(now, strain), strain.lossPercent > 0 ? NO_RETRY : undefined)
}

/** What a consumer makes of the backlog that it is reading, and of the next order of each producer. */
function readingsOf(now: Now, consumer: string): Reading[] {
  const { settings, variant, nodes } = now
  const stateOf = (id: string) => ({ node: { id, settings, variant }, version: versionOf(now, id) })
  const next = PRODUCERS.filter(now.isRunning).map((by) =>
    readMessage(stateOf(consumer), { by, written: versionOf(now, by), record: recordOf(0, stateOf(by)) }),
  )
  const { last } = consumerFields.of(nodes[consumer])
  return last && lagOf(now, consumer) > 1 ? [...next, last] : next
}

function findMismatch(now: Now): Ruling | undefined {
  for (const consumer of CONSUMERS.filter((id) => now.canTalk(id, 'topic'))) {
    const reading = readingsOf(now, consumer).find((one) => outcomeOf(one, now.settings) !== 'read')
    if (!reading) continue
    const { en, fr } = describeMismatch(now, consumer, reading)
    const [absent] = missingOf(now, [...PRODUCERS, ...CONSUMERS])
    const obstacle = absent && describeOut(now, absent)
    return obstacle ? say('partly-down', `${obstacle.en}. ${en}`, `${obstacle.fr}. ${fr}`) : say('partly-down', en, fr)
  }
  return undefined
}

function describeMismatch({ settings, variant }: Now, consumer: string, reading: Reading): LocalizedText {
  const { by, written, record, as } = reading
  if (outcomeOf(reading, settings) === 'wrong')
    return {
      en: `@${consumer} reads the prices of @${by} as euros, although they are in dollars.`,
      fr: `@${consumer} lit en euros les prix de @${by}, qui sont pourtant en dollars.`,
    }
  const lacking = schemaOf(variant, as).find(({ name }) => !(name in record))
  const none = OPTIONAL_FIELDS[lacking?.name ?? '']?.none ?? { en: 'no usable currency', fr: 'pas de devise lisible' }
  if (!settings.checked)
    return {
      en: `Without validation, @${consumer} (v${as}) accepts v${written} messages, although they have ${none.en}.`,
      fr: `Faute de validation, @${consumer} (v${as}) accepte les messages v${written}, qui n’ont pourtant ${none.fr}.`,
    }
  return {
    en: `@${consumer} (v${as}) rejects v${written} messages, which have ${none.en}.`,
    fr: `@${consumer} (v${as}) rejette les messages v${written}, qui n’ont ${none.fr}.`,
  }
}

function findAbsence(now: Now): Ruling | undefined {
  const [producer] = missingOf(now, PRODUCERS)
  const consumers = missingOf(now, CONSUMERS)
  const noun = { en: 'consumers', fr: 'consommateurs' }
  const out = consumers.length > 0 ? describeMissing(now, consumers, CONSUMERS.length, noun) : undefined
  if (producer) {
    const other = PRODUCERS.find((id) => id !== producer)
    const effect = {
      en: `only @${other} gets its orders acknowledged`,
      fr: `seules les commandes de @${other} sont acquittées`,
    }
    return explain({ level: 'partly-down', cause: describeOut(now, producer), effect }, out && toSentence(out))
  }
  if (!out) return undefined
  const waiting = toSentence(describeWaiting(Math.max(...consumers.map((id) => lagOf(now, id)))))
  return say(
    'behind',
    `${out.en}, but @topic keeps every order, and each consumer has its own offset. ${waiting.en}`,
    `${out.fr}, mais @topic garde toutes les commandes, et chaque consommateur a son propre offset. ${waiting.fr}`,
  )
}

function findLag(now: Now): Ruling | undefined {
  const { requestRate, latency, arrivals } = now.settings
  const strainOn = (id: string) => findStrain(now, [id, 'topic'])
  const isHeldBack = (id: string) =>
    strainOn(id)?.lossPercent || requestRate * trafficOf(now) * roundTripMs(now, latency, id, 'topic') > 1000
  const isLagging = (id: string) => isBacklog(now, lagOf(now, id), arrivals === 'regular' ? 1 : BURST_LAG)
  const slowest = CONSUMERS.toSorted((a, b) => lagOf(now, b) - lagOf(now, a)).find(
    (id) => isHeldBack(id) || isLagging(id),
  )
  if (!slowest) return undefined
  const lag = lagOf(now, slowest)
  return fallingBehind(strainOn(slowest)?.clause, {
    en: `@${slowest} fetches one message at a time, and has a lag of ${lag}`,
    fr: `@${slowest} ne lit qu’un message à la fois, et a un lag de ${lag}`,
  })
}

function readingAll(now: Now): Ruling {
  const { nodes } = now
  const all = [...PRODUCERS, ...CONSUMERS]
  const barred = all.map((id) => versionFields.of(nodes[id]).barred).find(Boolean)
  const [en, fr] = [
    'Both consumers can read every new order',
    'Les deux consommateurs savent lire chaque nouvelle commande',
  ]
  if (barred)
    return say(
      'working',
      `${en}. The registry has refused schema v${barred} as incompatible.`,
      `${fr}. Le registre a refusé le schéma v${barred}, incompatible.`,
    )
  const versions = [...new Set(all.map((id) => versionOf(now, id)))].sort()
  const list = joinPhrases(versions.map((version) => ({ en: `v${version}`, fr: `v${version}` })))
  return versions.length > 1
    ? say(
        'working',
        `${en}, although schemas ${list.en} coexist.`,
        `${fr}, bien que les schémas ${list.fr} coexistent.`,
      )
    : say('working', `${en}. Everyone uses schema ${list.en}.`, `${fr}. Tout le monde utilise le schéma ${list.fr}.`)
}
