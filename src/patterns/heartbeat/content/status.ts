// The status compares what the monitor believes with the truth. A crash that it has detected is `working`.
import type { Present, Status, StatusRules } from '../../../pattern-api/status.ts'
import { describeMissing, describeOut, membersOf } from '../../../pattern-parts/status/obstacles.ts'
import { formatMs, say } from '../../../pattern-parts/status/say.ts'
import { findStrain, STRAINS } from '../../../pattern-parts/status/strain.ts'
import { maxLatencyMs } from '../../../pattern-parts/topologies.ts'
import { handlingUs } from '../../../sim/interventions/slowdown.ts'
import { US_PER_MS } from '../../../sim/time.ts'
import type { LocalizedText } from '../../../text/localizedText.ts'
import { joinPhrases } from '../../../text/sentences.ts'
import { shownFor } from '../claims/fields.ts'
import type { HeartbeatSettings } from '../parameters.ts'
import { CHECK_INTERVAL_MS, detectorFields } from '../protocol/detector.ts'
import { MONITOR } from '../protocol/messages.ts'

const SERVERS = { en: 'servers', fr: 'serveurs' }

interface Watch extends Present {
  readonly settings: HeartbeatSettings
  readonly isSwim: boolean
  readonly servers: readonly string[]
  /** Those that the monitor has declared dead, and those that have really crashed or hung. */
  readonly dead: readonly string[]
  readonly failed: readonly string[]
}

export function statusRules(settings: HeartbeatSettings, variant: string): StatusRules {
  return {
    examines: [...STRAINS, 'duplicate', 'skew'],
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
      const watch = { ...present, settings, isSwim: variant === 'swim', servers, dead, failed }
      return findWrongBelief(watch) ?? withRightBeliefs(watch, variant)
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
  const news = isSwim ? 'ack' : 'heartbeat'
  return say(
    'degraded',
    `@${alive} is running, but @${MONITOR} considers it dead until its next ${news} arrives.`,
    `@${alive} est en marche, mais @${MONITOR} le croit mort jusqu’à l’arrivée de son prochain ${news}.`,
  )
}

function withRightBeliefs(watch: Watch, variant: string): Status {
  const { servers, failed, settings, isSwim } = watch
  const out = failed.length > 0 && describeServers(watch, failed)
  const strain = findStrain(watch, [MONITOR, ...servers])
  const busyMs = (settings.nodes * handlingUs(strain?.slowdown ?? 1)) / US_PER_MS
  if (strain && (strain.lossPercent > 0 || strain.delayMs > 0 || busyMs > CHECK_INTERVAL_MS)) {
    const { en, fr } = joinPhrases([out, strain.clause])
    return say(
      'degraded',
      `${en}, so a live server may be declared dead.`,
      `${fr}, donc un serveur vivant risque d’être déclaré mort.`,
    )
  }
  const isTight = isSwim
    ? 2 * maxLatencyMs(settings) >= settings.interval + settings.suspicion
    : variant === 'fixed' && settings.timeout <= settings.interval + 2 * settings.jitter
  if (isTight)
    return say(
      null,
      'The timeout leaves no margin, so a live server may be declared dead.',
      'Le timeout ne laisse aucune marge, donc un serveur vivant risque d’être déclaré mort.',
    )
  const relayed = servers.find((id) => !failed.includes(id) && !isHeardDirectly(watch, id))
  if (relayed) {
    const hasTime = settings.answerTimeout + 4 * maxLatencyMs(settings) < settings.interval
    return say(
      hasTime ? 'working' : null,
      `@${MONITOR} gets no direct ack from @${relayed}, but other servers can probe it and relay its acks.`,
      `@${MONITOR} ne reçoit aucun ack direct de @${relayed}, mais d’autres serveurs peuvent le sonder et relayer ses acks.`,
    )
  }
  if (out) {
    const { them, les, morts } = pronounsOf(failed)
    return say(
      'working',
      `${out.en}, and @${MONITOR} rightly considers ${them} dead.`,
      `${out.fr}, et @${MONITOR} ${les} tient à juste titre pour ${morts}.`,
    )
  }
  if (strain)
    return say(
      'working',
      `${strain.clause.en}, but no silence lasts long enough to be taken for a crash.`,
      `${strain.clause.fr}, mais aucun silence ne dure assez pour passer pour un crash.`,
    )
  return say(
    'working',
    `Every server is running, and @${MONITOR} considers them all alive.`,
    `Tous les serveurs sont en marche, et @${MONITOR} les considère tous comme vivants.`,
  )
}
