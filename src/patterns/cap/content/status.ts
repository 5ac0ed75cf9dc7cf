// The status: which ATMs can serve their customers, and how far apart their replicas are.

import { joinClauses } from '../../../pattern-api/joinClauses.ts'
import { counting, explain, explainWith, formatMs, say } from '../../../pattern-api/say.ts'
import type { Present, Ruling, Status, StatusRules } from '../../../pattern-api/status.ts'
import { absorbing, ONLY_TIMEOUTS } from '../../../pattern-parts/status/absorbed.ts'
import { withFullDisk } from '../../../pattern-parts/status/fullDisk.ts'
import { describeMissing, describeOut } from '../../../pattern-parts/status/obstacles.ts'
import { findOffPathStrain } from '../../../pattern-parts/status/offPath.ts'
import { findPeerObstacle } from '../../../pattern-parts/status/peerObstacle.ts'
import { kindByClient } from '../../../pattern-parts/status/requestKinds.ts'
import { trafficOf } from '../../../pattern-parts/status/routes.ts'
import { describeStrain, findStrain, roundTrips, STRAINS } from '../../../pattern-parts/status/strain.ts'
import { US_PER_MS } from '../../../sim/time.ts'
import type { LocalizedText } from '../../../text/localizedText.ts'
import { formatEuros } from '../../../text/numbers.ts'
import { counted } from '../../../text/sentences.ts'
import { atmsOf, type CapSettings } from '../parameters.ts'
import { atmFields } from '../protocol/atm.ts'
import { isQuorum, votesOf } from '../protocol/quorum.ts'
import type { CapTrace } from '../protocol/trace.ts'

interface Bank extends Present<unknown, CapTrace> {
  readonly settings: CapSettings
  readonly variant: string
  readonly atms: readonly string[]
  readonly running: readonly string[]
  /** The ATMs that can gather a majority of the votes. */
  readonly served: readonly string[]
  readonly primary: string | undefined
  readonly obstacle: LocalizedText | undefined
}

const ATMS = { en: 'ATMs', fr: 'distributeurs' }
/** With this many new requests in the time of one round, they start to queue, or to outbid each other. */
const COLLIDING = 0.75

export function statusRules(settings: CapSettings, variant: string): StatusRules<unknown, CapTrace> {
  const atms = atmsOf(settings)
  const votes = votesOf(atms, variant === 'ca')
  const primary = atms.find((atm) => isQuorum(votes, [atm]))
  return {
    examines: [...STRAINS, 'skew', 'diskFull'],
    absorbs: absorbing({
      duplicate: {
        en: 'an ATM applies each request only once',
        fr: 'un distributeur n’applique chaque requête qu’une fois',
      },
      drift: ONLY_TIMEOUTS,
      traffic:
        variant === 'ap'
          ? { en: 'no ATM waits for another', fr: 'aucun distributeur n’attend les autres' }
          : {
              en: 'decisions are still quick enough to keep up',
              fr: 'les décisions restent assez rapides pour suivre',
            },
    }),
    kindOf: kindByClient(atms),
    status(present) {
      const running = atms.filter(present.isRunning)
      const obstacle = findPeerObstacle(present, atms, ATMS)
      if (obstacle && running.length === 0)
        return say(
          'stopped',
          `${obstacle.en}, so no customer is served.`,
          `${obstacle.fr}, donc aucun client n’est servi.`,
        )
      const reachedBy = (atm: string) => atms.filter((other) => present.canTalk(atm, other))
      const served = running.filter((atm) => isQuorum(votes, reachedBy(atm)))
      const bank = { ...present, settings, variant, atms, running, served, primary, obstacle }
      if (variant === 'ap') return withFullDisk(present, withoutVotes(bank))
      const ruling = findNoMajority(bank) ?? findStrained(bank) ?? findSlowRounds(bank) ?? withMajority(bank)
      return withFullDisk(present, ruling)
    },
  }
}

/** Returns nothing if the running ATMs all show the same balance. */
function findDrift({ nodes, running }: Bank): LocalizedText | undefined {
  const balances = running.flatMap((atm) => atmFields.of(nodes[atm]).balance ?? [])
  const gap = Math.max(...balances) - Math.min(...balances)
  if (gap <= 0) return undefined
  return { en: `differ by ${formatEuros(gap, 'en')}`, fr: `diffèrent de ${formatEuros(gap, 'fr')}` }
}

const MAY_DRIFT = { en: 'may drift apart', fr: 'peuvent diverger' }

function withoutVotes(bank: Bank): Status {
  const { atms, running, obstacle, flights } = bank
  const level = running.length < atms.length ? 'partly-down' : 'behind'
  const drift = findDrift(bank)
  const cause = obstacle ?? findStrain(bank, atms)?.clause
  if (cause) {
    const { en, fr } = drift ?? MAY_DRIFT
    const then = {
      en: `Each running ATM answers from its own replica, and the balances ${en}.`,
      fr: `Chaque distributeur en marche répond d’après son réplica, et les soldes ${fr}.`,
    }
    return explainWith({ level, cause }, then)
  }
  if (drift && flights.size === 0)
    return say(
      'behind',
      `The balances still ${drift.en}, because an ATM is missing updates.`,
      `Les soldes ${drift.fr}, car il manque des mises à jour à un distributeur.`,
    )
  return say(
    'working',
    'Each ATM answers at once from its own replica, and then updates the others.',
    'Chaque distributeur répond aussitôt d’après son réplica, puis met les autres à jour.',
  )
}

function findNoMajority(bank: Bank): Status | undefined {
  const { settings, variant, atms, running, served, primary, obstacle } = bank
  if (!obstacle || served.length === running.length) return undefined
  const isPrimaryOut = primary !== undefined && !bank.isRunning(primary)
  const blocked = atms.filter((atm) => !served.includes(atm))
  const minority = primary && !isPrimaryOut ? describeMissing(bank, blocked, atms.length, ATMS) : obstacle
  const cause = isPrimaryOut ? describeOut(bank, primary) : minority
  if (!settings.majority) {
    const [timeout, drift] = [formatMs(settings.patience), findDrift(bank) ?? MAY_DRIFT]
    const then = {
      en: `After ${timeout.en} without a quorum, an ATM answers alone. The balances ${drift.en}.`,
      fr: `Après ${timeout.fr} sans quorum, un distributeur répond seul. Les soldes ${drift.fr}.`,
    }
    return explainWith({ level: running.length < atms.length ? 'partly-down' : 'behind', cause }, then)
  }
  const fate = variant === 'ca' ? { en: 'wait', fr: 'attendent' } : { en: 'time out', fr: 'expirent' }
  if (isPrimaryOut)
    return say(
      'stopped',
      `${cause.en}. It is the primary, which decides every request, so they all ${fate.en}.`,
      `${cause.fr}. C’est le primaire, qui traite toutes les requêtes\u00a0: elles ${fate.fr} donc toutes.`,
    )
  if (served.length === 0)
    return say(
      'stopped',
      `${cause.en}. No ATM can gather a majority of the votes, so every request times out.`,
      `${cause.fr}. Aucun distributeur ne réunit la majorité des voix, donc toutes les requêtes expirent.`,
    )
  if (primary)
    return say(
      'partly-down',
      `${cause.en}. @${primary}, the primary, still serves customers, but an isolated ATM’s requests ${fate.en}.`,
      `${cause.fr}. Le primaire, @${primary}, sert toujours ses clients, mais les requêtes d’un distributeur isolé ${fate.fr}.`,
    )
  return say(
    'partly-down',
    `${cause.en}. Only ${served.length} of the ATMs can still gather a majority of the votes, and requests elsewhere time out.`,
    `${cause.fr}. La majorité des voix n’est plus accessible qu’à ${served.length} des distributeurs, et ailleurs les requêtes expirent.`,
  )
}

function findStrained(bank: Bank): Ruling | undefined {
  const { atms, primary, obstacle } = bank
  const strain = findStrain(bank, roundTrips(primary ? [primary] : atms, atms))
  if (!strain) return undefined
  const mechanism = primary
    ? {
        en: `An ATM must consult @${primary}, the primary.`,
        fr: `Un distributeur doit consulter le primaire, @${primary}.`,
      }
    : {
        en: 'A request takes two round trips to a majority.',
        fr: 'Une requête exige deux allers-retours avec une majorité.',
      }
  return counting(describeStrain(strain, obstacle), mechanism)
}

/** An ATM runs one round at a time. Without a primary, the rounds of all the ATMs compete. */
function findSlowRounds(bank: Bank): Ruling | undefined {
  const { settings, atms, running, primary, obstacle } = bank
  const roundMs = (primary ? 2 : 4) * settings.latency
  const ratePerAtm = (settings.requestRate * trafficOf(bank)) / atms.length
  const load = (ratePerAtm * (primary ? 1 : running.length) * roundMs) / 1000
  const { en, fr } = formatMs(roundMs)
  if (running.length === 1) return undefined
  // These timeouts count as plain failures, so the marks would not refute `working`.
  if (!primary && roundMs >= settings.patience)
    return counting(joinClauses([obstacle, { en: `a vote takes ${en}`, fr: `un vote prend ${fr}` }]))
  if (load < COLLIDING) return undefined
  const limit = primary
    ? {
        en: `a round trip to the primary takes ${en}, so requests queue up`,
        fr: `un aller-retour vers le primaire prend ${fr}, donc les requêtes s’accumulent`,
      }
    : {
        en: `a vote takes ${en}, so rounds overlap and cancel each other`,
        fr: `un vote prend ${fr}, donc les tours se chevauchent et s’annulent`,
      }
  // Rounds collide at random, so a series of failures is no stop.
  return explain({ level: !primary && load > 1 ? 'degraded' : null, cause: joinClauses([obstacle, limit]) })
}

function withMajority(bank: Bank): Ruling {
  const { t, settings, atms, running, primary, obstacle } = bank
  if (obstacle && running.length < atms.length) {
    const then = primary
      ? { en: `@${primary}, the primary, decides alone`, fr: `le primaire, @${primary}, décide seul` }
      : { en: 'the others still hold a majority of the votes', fr: 'les autres gardent la majorité des voix' }
    return say(
      'partly-down',
      `${obstacle.en}, so some customers are not served, but ${then.en}.`,
      `${obstacle.fr}, donc certains clients ne sont pas servis, mais ${then.fr}.`,
    )
  }
  const limitMs = settings.patience / (bank.wasWorking ? 1 : 2)
  const late = bank.openRequests().filter(({ invoked }) => t - invoked > limitMs * US_PER_MS).length
  if (primary && late > 0) {
    const { en, fr } = counted(late, ['# request is', '# requests are'], ['# requête attend', '# requêtes attendent'])
    return say(
      'degraded',
      `The primary is reachable, but ${en} still waiting.`,
      `Le primaire est joignable, mais ${fr} encore.`,
    )
  }
  if (primary)
    return (
      findOffPathStrain(bank) ??
      say(
        'working',
        `Every ATM can reach @${primary}, the primary, which decides each request.`,
        `Tous les distributeurs peuvent joindre le primaire, @${primary}, qui traite chaque requête.`,
      )
    )
  if (obstacle)
    return say(
      'degraded',
      `${obstacle.en}, but each ATM can still gather a majority of the votes.`,
      `${obstacle.fr}, mais chaque distributeur peut encore réunir la majorité des voix.`,
    )
  return say(
    'working',
    'Each ATM can gather a majority of the votes, which every request needs.',
    'Chaque distributeur peut réunir la majorité des voix, nécessaire à toute requête.',
  )
}
