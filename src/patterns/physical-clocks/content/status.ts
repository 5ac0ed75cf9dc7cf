// The status: whether the clients can correct their clocks, and how far the worst one is from true time.

import { type Outlook, say, tolerating } from '../../../pattern-api/say.ts'
import type { Present, Ruling, StatusRules } from '../../../pattern-api/status.ts'
import { absorbing } from '../../../pattern-parts/status/absorbed.ts'
import { describeMissing, describeOut, membersOf } from '../../../pattern-parts/status/obstacles.ts'
import { combineFolds, sinceLatestAction } from '../../../pattern-parts/status/statusFolds.ts'
import { findStrain, roundTrip, STRAINS } from '../../../pattern-parts/status/strain.ts'
import { joinSentences, toSentence } from '../../../text/sentences.ts'
import { exceeds, type Reading, readingsFold } from '../claims/readings.ts'
import { describeError, formatMs } from '../claims/wording.ts'
import { type ClockSettings, SYNCHRONIZED } from '../parameters.ts'
import { SERVER } from '../protocol/trace.ts'
import { jumpFold, pollsFold } from './polls.ts'

const fold = combineFolds({ readings: readingsFold, jumped: jumpFold, polls: sinceLatestAction(pollsFold) })

type Folded = typeof fold.start

interface Clocks extends Present<Folded> {
  readonly settings: ClockSettings
  /** The clients that are running, and the reading that is furthest from true time. */
  readonly clients: readonly string[]
  readonly worst: Reading
}

const CLIENTS = { en: 'clients', fr: 'clients' }
const LOST_POLL = { en: 'Clocks drift until a poll succeeds.', fr: 'Une horloge dérive jusqu’à la prochaine réponse.' }
const UNEVEN_DELAY = {
  en: 'Clients assume that both directions take equally long.',
  fr: 'Les clients supposent que l’aller dure autant que le retour.',
}
const LONG_TRIP = {
  en: 'A longer round trip makes a sample less certain.',
  fr: 'Un aller-retour plus long rend une mesure moins sûre.',
}
const NO_REPLIES = { en: 'replies do not arrive in time', fr: 'les réponses n’arrivent pas à temps' }
const COPY = {
  en: 'a client only accepts the first reply to its latest poll',
  fr: 'un client n’accepte que la première réponse à sa dernière requête',
}

export function statusRules(settings: ClockSettings, variant: string): StatusRules<Folded> {
  return {
    fold,
    examines: [...STRAINS, 'skew', 'drift'],
    absorbs: absorbing({ duplicate: COPY }),
    status(present) {
      const all = membersOf(present, 'client')
      const clients = all.filter(present.isRunning)
      const worst = findWorst(present.folded, clients)
      if (!worst) {
        const { en, fr } = describeMissing(present, all, all.length, CLIENTS)
        return clients.length > 0
          ? undefined
          : say('stopped', `${en}, so no clock is read.`, `${fr}, donc aucune horloge n’est lue.`)
      }
      const clocks = { ...present, settings, clients, worst }
      if (!SYNCHRONIZED.includes(variant)) return describeFreeClocks(clocks)
      return (
        findUncorrected(clocks) ??
        findBadSamples(clocks) ??
        findStrainedPolls(clocks, variant) ??
        describeAccuracy(clocks)
      )
    },
  }
}

function findWorst({ readings }: Folded, clients: readonly string[]): Reading | undefined {
  return clients.flatMap((id) => readings.byClient[id] ?? []).sort((a, b) => Math.abs(b.error) - Math.abs(a.error))[0]
}

/** Ends a status with the largest error, if there is room. */
function withError({ worst, folded: { jumped }, clients }: Clocks, level: Outlook, en: string, fr: string): Ruling {
  const error = describeError(worst.error)
  const mechanism =
    jumped && clients.includes(jumped)
      ? { en: `The clock of @${jumped} has just jumped.`, fr: `L’horloge de @${jumped} vient de sauter.` }
      : { en: `@${worst.node} is ${error.en}.`, fr: `@${worst.node} est ${error.fr}.` }
  return { ...say(level, en, fr), mechanism }
}

const hasClockFault = ({ faults }: Clocks, node: string) =>
  Boolean(faults.skewUs[node]) || (faults.drift[node] ?? 1) !== 1

function describeFreeClocks(clocks: Clocks): Ruling {
  const level = clocks.clients.some((id) => hasClockFault(clocks, id)) ? 'behind' : 'working'
  return withError(
    clocks,
    level,
    'Nothing corrects these clocks, so each drifts on its own.',
    'Rien ne corrige ces horloges, donc chacune dérive de son côté.',
  )
}

function findUncorrected(clocks: Clocks): Ruling | undefined {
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

function findBadSamples(clocks: Clocks): Ruling | undefined {
  const { faults, clients, folded } = clocks
  const level = folded.polls.hasSample || !findStrain(clocks, [...clients, SERVER]) ? 'behind' : null
  if (hasClockFault(clocks, SERVER))
    return withError(
      clocks,
      level,
      'The clock of @server is wrong, and the clients copy it.',
      'L’horloge de @server est fausse, et les clients la recopient.',
    )
  const drifting = clients.find((id) => (faults.drift[id] ?? 1) !== 1)
  if (drifting)
    return withError(
      clocks,
      level,
      `The clock of @${drifting} drifts abnormally, and polls never correct its rate.`,
      `L’horloge de @${drifting} dérive anormalement, et rien ne corrige sa vitesse.`,
    )
  return undefined
}

function findStrainedPolls(clocks: Clocks, variant: string): Ruling | undefined {
  const { settings, faults, clients, folded } = clocks
  const { hasSample, unanswered } = folded.polls
  const level = hasSample ? 'degraded' : null
  const strain = findStrain(clocks, [...clients, SERVER])
  const strained = clients.filter((id) => findStrain(clocks, roundTrip(id, SERVER)))
  // The latest poll is still under way.
  const starved = clients.find((id) => (unanswered[id] ?? 0) > 2)
  if (starved) {
    const onPolls = findStrain(clocks, roundTrip(starved, SERVER))
    const { en, fr } = onPolls && onPolls.clause !== onPolls.brief ? onPolls.clause : NO_REPLIES
    const missed = `${(unanswered[starved] ?? 0) - 1} corrections`
    const own = { ...clocks, worst: findWorst(folded, [starved]) ?? clocks.worst }
    return withError(
      own,
      level,
      `${en}, so @${starved} has missed ${missed}.`,
      `${fr}, donc @${starved} a manqué ${missed}.`,
    )
  }
  const worst = findWorst(folded, strained)
  if (!strain || !worst) return undefined
  const isOnlyServer = strain.delayMs === 0 && strain.lossPercent === 0 && !clients.some((id) => faults.slow[id])
  if (variant === 'ntp' && isOnlyServer && hasSample && !exceeds(worst, settings.target) && !folded.jumped)
    return tolerating(strain.clause, {
      en: 'NTP subtracts its processing time',
      fr: 'NTP retranche son temps de traitement',
    })
  const isUneven = faults.delays.some(({ link }) => link.way === 'one')
  const rule = strain.lossPercent > 0 ? LOST_POLL : isUneven ? UNEVEN_DELAY : LONG_TRIP
  // No one rule explains several faults.
  const { en, fr } = joinSentences([toSentence(strain.clause), strain.clause !== strain.brief && rule])
  return withError({ ...clocks, worst }, level, en, fr)
}

function describeAccuracy(clocks: Clocks): Ruling {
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
    `${fr}, mais aucun client ne dépend d’un autre. Toutes les horloges actives sont à moins de ${target.fr} de l’heure exacte.`,
  )
}
