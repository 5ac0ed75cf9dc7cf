// The status compares what the monitor believes with the truth. A crash that it has detected is `working`.

import { explain, formatMs, say, tolerating } from '../../../pattern-api/say.ts'
import type { Present, Ruling, Status, StatusRules } from '../../../pattern-api/status.ts'
import { absorbing } from '../../../pattern-parts/status/absorbed.ts'
import { describeMissing, describeOut, membersOf } from '../../../pattern-parts/status/obstacles.ts'
import { findOffPathCut } from '../../../pattern-parts/status/offPath.ts'
import { describeStrain, findStrain, type Hop, STRAINS, type Strain } from '../../../pattern-parts/status/strain.ts'
import { US_PER_S } from '../../../sim/time.ts'
import type { LocalizedText } from '../../../text/localizedText.ts'
import { counted } from '../../../text/sentences.ts'
import { shownFor } from '../claims/fields.ts'
import { type Observations, observationsFold } from '../claims/observations.ts'
import type { HeartbeatSettings } from '../parameters.ts'
import { detectorFields } from '../protocol/detector.ts'
import { MONITOR } from '../protocol/messages.ts'
import type { HeartbeatTrace } from '../protocol/trace.ts'

const SERVERS = { en: 'servers', fr: 'serveurs' }
/** This many false positives for one server are a habit, until none has happened for a while. */
const HABIT = { count: 3, forgottenAfterUs: 10 * US_PER_S }

interface Watch extends Present<Observations, HeartbeatTrace> {
  readonly settings: HeartbeatSettings
  readonly isSwim: boolean
  readonly servers: readonly string[]
  /** Those that the monitor has declared dead, and those that have really crashed or hung. */
  readonly dead: readonly string[]
  readonly failed: readonly string[]
  /** On the messages that the monitor depends on. */
  readonly strain: Strain | undefined
}

const ONLY_HEARTBEATS = {
  en: `only the heartbeats that @${MONITOR} receives matter`,
  fr: `seuls comptent les heartbeats que reçoit @${MONITOR}`,
}

export function statusRules(settings: HeartbeatSettings, variant: string): StatusRules<Observations, HeartbeatTrace> {
  const isSwim = variant === 'swim'
  return {
    fold: observationsFold(settings, variant),
    examines: STRAINS,
    absorbs: absorbing({
      duplicate: { en: 'a copy is just one more sign of life', fr: 'une copie n’est qu’un signe de vie de plus' },
      skew: { en: 'silence is timed on a monotonic clock', fr: 'le silence se mesure sur une horloge monotone' },
      drift: { en: 'the timeout leaves room for that', fr: 'le timeout laisse assez de marge' },
    }),
    status(present) {
      if (!present.isRunning(MONITOR)) {
        const { en, fr } = describeOut(present, MONITOR)
        return say(
          'stopped',
          `${en}, and no other node detects failures.`,
          `${fr}, et aucun autre nœud ne détecte les pannes.`,
        )
      }
      const servers = membersOf(present, 'node')
      const { dead = [] } = detectorFields.of(present.nodes[MONITOR])
      const failed = servers.filter((id) => ['crashed', 'stuck'].includes(present.nodes[id]?.state ?? ''))
      const hops = servers.flatMap((server): Hop[] => [
        [server, server],
        [server, MONITOR],
      ])
      const strain = isSwim ? findStrain(present, [MONITOR, ...servers]) : findStrain(present, hops)
      const watch = { ...present, settings, isSwim, servers, dead, failed, strain }
      return findWrongBelief(watch) ?? findFalsePositives(watch) ?? withRightBeliefs(watch)
    },
  }
}

const isMute = ({ nodes, settings }: Watch, server: string) =>
  nodes[server]?.state === 'stuck' && settings.beatsAsItWorks

function isHeardDirectly(watch: Watch, server: string): boolean {
  return !isMute(watch, server) && (watch.isSwim ? watch.canTalk : watch.canSend)(server, MONITOR)
}

function isHeard(watch: Watch, server: string): boolean {
  const { isSwim, settings, servers, canTalk } = watch
  if (isHeardDirectly(watch, server)) return true
  if (!isSwim || !settings.othersAsk || isMute(watch, server)) return false
  return servers.some((relay) => isHeardDirectly(watch, relay) && canTalk(relay, server))
}

function describeServers(watch: Watch, some: readonly string[]): LocalizedText {
  const { length } = watch.servers
  if (!some.some((id) => watch.nodes[id]?.state === 'stuck')) return describeMissing(watch, some, length, SERVERS)
  if (some.length === 1) return { en: `@${some[0]} is stuck`, fr: `@${some[0]} est bloqué` }
  return {
    en: `${some.length} of ${length} servers have failed`,
    fr: `${some.length} serveurs sur ${length} sont défaillants`,
  }
}

/** The French pronoun and adjective agree with "serveur". */
const pronounsOf = ({ length }: readonly string[]) =>
  length > 1 ? { them: 'them', les: 'les', morts: 'morts' } : { them: 'it', les: 'le', morts: 'mort' }

function findWrongBelief(watch: Watch): Status | undefined {
  const { servers, dead, failed, isSwim, nodes } = watch
  const hidden = failed.find((id) => isHeard(watch, id))
  if (hidden)
    return say(
      'partly-down',
      `@${hidden} is stuck, but a separate thread keeps signalling that it is alive, so @${MONITOR} cannot tell.`,
      `@${hidden} est bloqué, mais un thread séparé continue de donner signe de vie\u00a0: @${MONITOR} n’y voit rien.`,
    )
  const silent = servers.filter((id) => !isHeard(watch, id))
  const accused = silent.filter((id) => dead.includes(id) && !failed.includes(id))
  if (accused.length > 0) {
    const { en, fr } = describeServers(watch, accused)
    const { them, les, morts } = pronounsOf(accused)
    return say(
      'partly-down',
      `${en}, but @${MONITOR} cannot tell silence from a crash, and wrongly considers ${them} dead.`,
      `${fr}, mais @${MONITOR} ne distingue pas un silence d’un crash, et ${les} croit ${morts} à tort.`,
    )
  }
  const unnoticed = silent.filter((id) => !dead.includes(id))
  if (unnoticed.length > 0) {
    const { en, fr } = describeServers(watch, unnoticed)
    const { them, les, morts } = pronounsOf(unnoticed)
    const wait = formatMs(Math.max(...unnoticed.map((id) => shownFor(nodes[MONITOR], 'patience', id) ?? 0)))
    const cause = isSwim ? 'suspicion' : 'silence'
    return say(
      'degraded',
      `${en}. @${MONITOR} will declare ${them} dead after ${wait.en} of ${cause}.`,
      `${fr}. @${MONITOR} ${les} déclarera ${morts} après ${wait.fr} de ${cause}.`,
    )
  }
  const alive = dead.find((id) => !failed.includes(id))
  if (!alive) return undefined
  if (watch.strain) {
    const { en, fr } = watch.strain.clause
    return say(
      'degraded',
      `${en}, and @${MONITOR} wrongly considers @${alive} dead.`,
      `${fr}, et @${MONITOR} croit à tort que @${alive} est mort.`,
    )
  }
  const news = isSwim ? 'ack' : 'heartbeat'
  return say(
    'degraded',
    `@${alive} is running, but @${MONITOR} considers it dead until its next ${news} arrives.`,
    `@${alive} est en marche, mais @${MONITOR} le croit mort jusqu’à l’arrivée de son prochain ${news}.`,
  )
}

function findFalsePositives(watch: Watch): Ruling | undefined {
  const { t, failed, strain, isSwim, folded } = watch
  const [server = '', accusedAt = -Infinity] =
    Object.entries(folded.wronglyAccusedAt).sort((a, b) => b[1] - a[1])[0] ?? []
  const count = folded.falsePositivesByServer[server] ?? 0
  const isHabit = count >= HABIT.count && t - accusedAt < HABIT.forgottenAfterUs
  const isSteady = !strain || (!isSwim && strain.lossPercent === 0 && !watch.faults.slow[MONITOR])
  if (isSteady && !isHabit) return undefined
  const cause = strain
    ? describeStrain(strain, failed.length > 0 && describeServers(watch, failed))
    : { en: 'some silences outlast the timeout', fr: 'certains silences dépassent le timeout' }
  const times = counted(count, ['once', '# times'], ['une fois', '# fois'])
  const effect =
    count > 0
      ? {
          en: `@${server} has been wrongly declared dead ${times.en}.`,
          fr: `@${server} a été déclaré mort à tort ${times.fr}.`,
        }
      : {
          en: 'No silence has lasted long enough for a false positive yet.',
          fr: 'Aucun silence n’a encore duré assez pour causer un faux positif.',
        }
  return explain({ level: isHabit || strain?.lossPercent ? 'degraded' : null, cause }, effect)
}

function withRightBeliefs(watch: Watch): Status {
  const { servers, failed, strain } = watch
  const out = failed.length > 0 && describeServers(watch, failed)
  const relayed = servers.find((id) => !failed.includes(id) && !isHeardDirectly(watch, id))
  if (relayed)
    return say(
      'working',
      `@${MONITOR} gets no direct ack from @${relayed}, but other servers can probe it and relay its acks.`,
      `@${MONITOR} ne reçoit aucun ack direct de @${relayed}, mais d’autres serveurs peuvent le sonder et relayer ses acks.`,
    )
  if (strain)
    return tolerating(describeStrain(strain, out), {
      en: 'a steady delay lengthens only one silence',
      fr: 'un retard constant n’allonge qu’un seul silence',
    })
  if (out) {
    const { them, les, morts } = pronounsOf(failed)
    return say(
      'working',
      `${out.en}, and @${MONITOR} rightly considers ${them} dead.`,
      `${out.fr}, et @${MONITOR} ${les} tient à juste titre pour ${morts}.`,
    )
  }
  const unused = findStrain(watch, [MONITOR, ...servers])
  if (unused) return tolerating(unused.clause, ONLY_HEARTBEATS)
  const cut = findOffPathCut(watch, { reason: ONLY_HEARTBEATS })
  if (cut) return cut
  return say(
    'working',
    `Every server is running, and @${MONITOR} considers them all alive.`,
    `Tous les serveurs sont en marche, et @${MONITOR} les considère tous comme vivants.`,
  )
}
