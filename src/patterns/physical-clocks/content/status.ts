// The status: whether the clients can correct their clocks, and how far the worst one is from true time.
import type { Present, Status, StatusRules } from '../../../pattern-api/status.ts'
import { isHeavyLoss } from '../../../pattern-parts/status/formulas.ts'
import { describeMissing, describeOut, membersOf } from '../../../pattern-parts/status/obstacles.ts'
import { type Outlook, say } from '../../../pattern-parts/status/say.ts'
import { findStrain, STRAINS } from '../../../pattern-parts/status/strain.ts'
import type { TraceFold } from '../../../sim/replay/traceFold.ts'
import { exceeds, type Reading, type Readings, readingsFold } from '../claims/readings.ts'
import { describeError, formatMs } from '../claims/wording.ts'
import { type ClockSettings, SYNCHRONIZED } from '../parameters.ts'
import { SERVER } from '../protocol/trace.ts'

/** `jumped` is a client whose clock has jumped since its last reading. */
type Folded = { readonly readings: Readings; readonly jumped: string | null }

interface Clocks extends Present<Folded> {
  readonly settings: ClockSettings
  /** The clients that are running, and the reading that is furthest from true time. */
  readonly clients: readonly string[]
  readonly worst: Reading
}

const CLIENTS = { en: 'clients', fr: 'clients' }

const fold: TraceFold<Folded> = {
  start: { readings: readingsFold.start, jumped: null },
  next(before, event, id) {
    const [kind, node = null] = event.type === 'intervention' ? event.text.split(' ') : []
    if (kind === 'skew') return { ...before, jumped: node }
    const readings = readingsFold.next(before.readings, event, id)
    if (readings === before.readings) return before
    return { readings, jumped: readings.latest?.node === before.jumped ? null : before.jumped }
  },
}

export function statusRules(settings: ClockSettings, variant: string): StatusRules<Folded> {
  return {
    fold,
    examines: [...STRAINS, 'skew', 'drift', 'duplicate'],
    status(present) {
      const all = membersOf(present, 'client')
      const clients = all.filter(present.isRunning)
      const [worst] = clients
        .flatMap((id) => present.folded.readings.byClient[id] ?? [])
        .sort((a, b) => Math.abs(b.error) - Math.abs(a.error))
      if (!worst) {
        const { en, fr } = describeMissing(present, all, all.length, CLIENTS)
        return clients.length > 0
          ? undefined
          : say('stopped', `${en}, so no clock is read.`, `${fr}, donc aucune horloge n’est lue.`)
      }
      const clocks = { ...present, settings, clients, worst }
      if (!SYNCHRONIZED.includes(variant)) return describeFreeClocks(clocks)
      return findUncorrected(clocks) ?? findBadSamples(clocks, variant) ?? describeAccuracy(clocks)
    },
  }
}

/** Ends a status with the largest error. */
function withError({ worst, folded, clients }: Clocks, status: Outlook, en: string, fr: string): Status {
  const { jumped } = folded
  if (jumped && clients.includes(jumped))
    return say(
      status,
      `${en} The clock of @${jumped} has just jumped.`,
      `${fr} L’horloge de @${jumped} vient de sauter.`,
    )
  const error = describeError(worst.error)
  return say(status, `${en} @${worst.node} is ${error.en}.`, `${fr} @${worst.node} est ${error.fr}.`)
}

const hasClockFault = ({ faults }: Clocks, node: string) =>
  Boolean(faults.skewUs[node]) || (faults.drift[node] ?? 1) !== 1

function describeFreeClocks(clocks: Clocks): Status {
  const status = clocks.clients.some((id) => hasClockFault(clocks, id)) ? 'behind' : 'working'
  return withError(
    clocks,
    status,
    'Nothing corrects these clocks, so each drifts on its own.',
    'Rien ne corrige ces horloges, donc chacune dérive de son côté.',
  )
}

function findUncorrected(clocks: Clocks): Status | undefined {
  const cutOff = clocks.clients.filter((id) => !clocks.canTalk(id, SERVER))
  if (cutOff.length === 0) return undefined
  if (cutOff.length === clocks.clients.length) {
    const { en, fr } = describeOut(clocks, SERVER)
    return withError(
      clocks,
      'stopped',
      `${en}, so no clock is corrected.`,
      `${fr}, donc aucune horloge n’est corrigée.`,
    )
  }
  const { en, fr } = describeMissing(clocks, cutOff, clocks.settings.clients, CLIENTS)
  return withError(
    clocks,
    'partly-down',
    `${en}, and a clock drifts without replies from @server.`,
    `${fr}, et une horloge dérive sans les réponses de @server.`,
  )
}

function findBadSamples(clocks: Clocks, variant: string): Status | undefined {
  const { settings, faults, clients } = clocks
  const say = (status: Outlook, en: string, fr: string) => withError(clocks, status, en, fr)
  const strain = findStrain(clocks, [...clients, SERVER])
  const tripMs = 2 * (settings.latency + (strain?.delayMs ?? 0)) + settings.processingTime * (faults.slow[SERVER] ?? 1)
  if (tripMs >= settings.pollInterval)
    return say(
      null,
      'A reply can arrive after the next request, and is then discarded.',
      'Une réponse peut arriver après la requête suivante, et elle est alors ignorée.',
    )
  if (hasClockFault(clocks, SERVER))
    return say(
      'behind',
      'The clock of @server is wrong, and the clients copy it.',
      'L’horloge de @server est fausse, et les clients la recopient.',
    )
  const drifting = clients.find((id) => (faults.drift[id] ?? 1) !== 1)
  if (drifting)
    return say(
      'behind',
      `The clock of @${drifting} drifts abnormally, and polls never correct its rate.`,
      `L’horloge de @${drifting} dérive anormalement, et rien ne corrige sa vitesse.`,
    )
  if (!strain) return undefined
  const { en, fr } = strain.clause
  if (strain.lossPercent > 0)
    return say(
      isHeavyLoss(strain) ? null : 'degraded',
      `${en}, so clocks may drift for longer.`,
      `${fr}, donc les horloges risquent de dériver plus longtemps.`,
    )
  const isOnlyServer = strain.delayMs === 0 && !clients.some((id) => faults.slow[id])
  if (variant === 'ntp' && isOnlyServer && !exceeds(clocks.worst, settings.target) && !clocks.folded.jumped)
    return say(
      'working',
      `${en}, but NTP subtracts its processing time.`,
      `${fr}, mais NTP retranche son temps de traitement.`,
    )
  return say(
    'degraded',
    `${en}, and longer round trips make corrections less certain.`,
    `${fr}, et un aller-retour plus long rend les corrections moins sûres.`,
  )
}

function describeAccuracy(clocks: Clocks): Status {
  const { settings, worst, clients, folded } = clocks
  const [target, poll] = [formatMs(settings.target), formatMs(settings.pollInterval)]
  if (exceeds(worst, settings.target) || clients.includes(folded.jumped ?? ''))
    return worst.pending === 0 || folded.jumped
      ? withError(
          clocks,
          'behind',
          `Clocks are only checked every ${poll.en}, and the target is ${target.en}.`,
          `Il s’écoule ${poll.fr} entre deux vérifications, pour un objectif de ${target.fr}.`,
        )
      : withError(
          clocks,
          'behind',
          `Slewing corrects a clock by only ${10 * settings.slewRate} ms a second.`,
          `La correction progressive ne rattrape que ${formatMs(10 * settings.slewRate).fr} par seconde.`,
        )
  const missing = membersOf(clocks, 'client').filter((id) => !clients.includes(id))
  if (missing.length === 0)
    return say(
      'working',
      `Every clock is within ${target.en} of true time, and is checked every ${poll.en}.`,
      `Chaque horloge est à moins de ${target.fr} de l’heure exacte, avec ${poll.fr} entre deux vérifications.`,
    )
  const { en, fr } = describeMissing(clocks, missing, settings.clients, CLIENTS)
  return say(
    'working',
    `${en}, but no client depends on another. Every running clock is within ${target.en} of true time.`,
    `${fr}, mais aucun client ne dépend d’un autre. Toute horloge en marche est à moins de ${target.fr} de l’heure exacte.`,
  )
}
