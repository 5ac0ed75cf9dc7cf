// The status: the shards that reads and writes need, and what a wrong clock does to commit wait and to the timestamps.

import { joinClauses } from '../../../pattern-api/joinClauses.ts'
import { counting, explain, explainWith, formatMs, say } from '../../../pattern-api/say.ts'
import type { Present, Ruling, Status, StatusRules } from '../../../pattern-api/status.ts'
import { describeMissing, findNoReply } from '../../../pattern-parts/status/obstacles.ts'
import { READS, WRITES } from '../../../pattern-parts/status/requestKinds.ts'
import { describeStrain, findStrain, STRAINS, type Strain } from '../../../pattern-parts/status/strain.ts'
import type { InterventionKind } from '../../../sim/intervention.ts'
import { US_PER_MS } from '../../../sim/time.ts'
import type { LocalizedText } from '../../../text/localizedText.ts'
import type { TimestampSettings } from '../parameters.ts'
import { clockOf } from '../protocol/clock.ts'
import { shardFields } from '../protocol/shard.ts'
import { READER, SHARDS, WRITERS } from '../protocol/trace.ts'

type Setup = TimestampSettings & { readonly variant: string }

const CLIENTS = [READER, ...WRITERS]
/** A shorter queue happens by chance. */
const LONG_QUEUE = 4
const ON_PATH = {
  en: 'Each request on that path waits longer.',
  fr: 'Chaque requête sur ce trajet attend plus longtemps.',
}
const NO_RETRY = { en: 'Clients never retry.', fr: 'Les clients ne réessaient jamais.' }

export function statusRules(settings: TimestampSettings, variant: string): StatusRules {
  const setup = { ...settings, variant }
  return {
    examines: [...STRAINS, 'skew'],
    absorbs: (kind, node) => findReason(kind, node, variant),
    kindOf: ({ operation }) => (operation.type === 'read' ? READS : WRITES),
    status(present) {
      const strain = findStrain(present, [...CLIENTS, ...SHARDS])
      return (
        findMissingShard(present, strain) ??
        (strain && counting(strain.clause, strain.lossPercent > 0 ? NO_RETRY : ON_PATH)) ??
        findLongWait(present, setup) ??
        describeOrder(present, setup)
      )
    },
  }
}

function findReason(kind: InterventionKind, node: string | undefined, variant: string): LocalizedText | undefined {
  if (kind === 'duplicate')
    return { en: 'a shard ignores a write that it already has', fr: 'un shard ignore une écriture déjà reçue' }
  if ((kind !== 'skew' && kind !== 'drift') || !WRITERS.some((writer) => writer === node)) return undefined
  return variant === 'hybrid'
    ? {
        en: 'a hybrid clock moves past every timestamp that it receives',
        fr: 'une horloge hybride dépasse toute estampille reçue',
      }
    : {
        en: 'a write gets its timestamp from the shard’s clock',
        fr: 'c’est l’horloge du shard qui estampille une écriture',
      }
}

function findMissingShard(present: Present, strain: Strain | undefined): Ruling | undefined {
  const { canSend, canTalk } = present
  const missing = SHARDS.filter((shard) => !CLIENTS.some((client) => canTalk(client, shard)))
  const isAbsent = (client: string) => !SHARDS.some((shard) => canTalk(client, shard))
  const absent = missing.length < SHARDS.length ? CLIENTS.filter(isAbsent) : []
  const cuts = CLIENTS.filter((client) => !isAbsent(client)).flatMap((client) =>
    SHARDS.flatMap((shard) => (missing.includes(shard) ? [] : (findNoReply(present, client, shard) ?? []))),
  )
  const [first, second] = [
    ...(missing.length > 0 ? [describeMissing(present, missing, SHARDS.length, { en: 'shards', fr: 'shards' })] : []),
    ...(absent.length > 0 ? [describeMissing(present, absent, CLIENTS.length, { en: 'clients', fr: 'clients' })] : []),
    ...cuts,
  ]
  if (!first) return undefined
  const cause = joinClauses([first, second])
  const canRead = SHARDS.every((shard) => canTalk(READER, shard))
  const writes = WRITERS.flatMap((writer) => SHARDS.map((shard) => canTalk(writer, shard)))
  if (!canRead && !writes.includes(true)) {
    const effect = { en: 'no read or write succeeds', fr: 'aucune lecture ni écriture n’aboutit' }
    return explain({ level: 'stopped', cause, effect })
  }
  if (strain) return counting(describeStrain(strain, first))
  const [unheard] = WRITERS.flatMap((writer) =>
    SHARDS.filter((shard) => canSend(writer, shard) && !canSend(shard, writer)).map((shard) => ({ writer, shard })),
  )
  if (unheard && !second) {
    const { writer, shard } = unheard
    return say(
      'partly-down',
      `@${shard} still commits the writes of @${writer}, but its replies are lost, so @${writer} never learns it.${canRead ? '' : ' Reads fail.'}`,
      `@${shard} valide encore les écritures de @${writer}, mais ses réponses se perdent\u00a0: @${writer} n’en sait rien.${canRead ? '' : ' Les lectures échouent.'}`,
    )
  }
  if (canRead && missing.length + cuts.length === 0 && writes.includes(true))
    return explainWith(
      { level: 'partly-down', cause },
      { en: 'The other clients still read and write.', fr: 'Les autres clients continuent de lire et d’écrire.' },
    )
  if (canRead) {
    const effect = writes.includes(true)
      ? { en: 'only some writes succeed', fr: 'seule une partie des écritures aboutit' }
      : { en: 'only reads get through', fr: 'seules les lectures aboutissent' }
    return explain({ level: 'partly-down', cause, effect })
  }
  const effect = writes.includes(false)
    ? { en: 'all reads and some writes fail', fr: 'toutes les lectures et certaines écritures échouent' }
    : { en: 'only writes get through', fr: 'seules les écritures aboutissent' }
  const rule = { en: 'A read needs both shards.', fr: 'Une lecture exige les deux shards.' }
  return explain({ level: 'partly-down', cause, effect }, missing.length > 0 && !second ? rule : undefined)
}

const errorMsOf = ({ faults }: Present, id: string, settings: Setup) =>
  clockOf({ id, settings, variant: settings.variant }).errorMs + (faults.skewUs[id] ?? 0) / US_PER_MS

function findLongWait(present: Present, setup: Setup): Status | undefined {
  const { variant, commitWait, safeTime, uncertainty, requestRate } = setup
  if (variant !== 'trueTime' || !commitWait) return undefined
  for (const shard of SHARDS) {
    const { highest, queuedWrites = 0 } = shardFields.of(present.nodes[shard])
    const errorMs = errorMsOf(present, shard, setup)
    // The next timestamp must exceed those of earlier writes, and those that the reader's clock gives to its reads.
    const leadMs = Math.max(
      Number(highest) - (present.t / US_PER_MS + errorMs + uncertainty),
      safeTime && requestRate > 0 ? errorMsOf(present, READER, setup) - errorMs : 0,
      0,
    )
    const waitMs = 2 * uncertainty + leadMs
    const wait = formatMs(Math.round(waitMs / 10) * 10)
    if (leadMs > uncertainty / 2)
      return say(
        null,
        `The timestamps of @${shard} are ahead of its clock, so its commit wait has grown to ${wait.en}.`,
        `@${shard} a des estampilles en avance sur son horloge\u00a0: son commit wait s’allonge à ${wait.fr}.`,
      )
    if (queuedWrites >= (present.wasWorking ? LONG_QUEUE : 2))
      return say(
        null,
        `${queuedWrites} writes are queued at @${shard}, because each locks it for a commit wait of ${wait.en}.`,
        `${queuedWrites} écritures attendent sur @${shard}, car chacune le verrouille pendant un commit wait de ${wait.fr}.`,
      )
  }
  return undefined
}

/** Every request succeeds, so what matters is whether its timestamp can be trusted. */
function describeOrder(present: Present, setup: Setup): Status {
  const { variant, commitWait, safeTime, uncertainty } = setup
  const errorOf = (node: string) => errorMsOf(present, node, setup)
  if (!safeTime)
    return say(
      'working',
      'Without safe time, a write can appear in a snapshot that has already been read.',
      'Sans safe time, une écriture peut apparaître dans un snapshot déjà lu.',
    )
  if (variant === 'hybrid')
    return say(
      'working',
      'Nothing waits. Timestamps follow the order of the database’s messages, but not always that of real time.',
      'Rien n’attend. Les estampilles suivent l’ordre des messages de la base, mais pas toujours celui du temps réel.',
    )
  if (variant === 'wallClock' || !commitWait) {
    const gapMs = Math.round(Math.abs(errorOf('a') - errorOf('b')))
    const gap = formatMs(gapMs)
    if (gapMs === 0)
      return say(
        'working',
        'The shards’ clocks agree, but nothing would detect an error in them.',
        'Les horloges des shards concordent, mais rien ne détecterait leur erreur.',
      )
    return say(
      'working',
      `The shards’ clocks are ${gap.en} apart and nothing waits, so a later write can get a smaller timestamp.`,
      `Les horloges des shards diffèrent de ${gap.fr} et rien n’attend\u00a0: une écriture ultérieure peut recevoir une estampille plus petite.`,
    )
  }
  const bound = formatMs(uncertainty)
  const wrong = [...SHARDS, READER].find((node) => Math.abs(errorOf(node)) > uncertainty)
  if (wrong) {
    const error = formatMs(Math.round(Math.abs(errorOf(wrong))))
    return say(
      'working',
      `The clock of @${wrong} is off by ${error.en}, more than ε (${bound.en}), so timestamps can be out of order.`,
      `@${wrong} a une erreur d’horloge de ${error.fr}, supérieure à ε (${bound.fr})\u00a0: l’ordre des estampilles n’est plus garanti.`,
    )
  }
  return say(
    'working',
    `The shards’ clocks are within ε (${bound.en}), and each write waits out that uncertainty before it becomes visible.`,
    `L’erreur d’horloge des shards ne dépasse pas ε (${bound.fr}), et chaque écriture laisse passer cette incertitude avant d’être visible.`,
  )
}
