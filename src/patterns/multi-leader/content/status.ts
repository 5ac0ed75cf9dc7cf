// The status: which sites serve their users, and which writes the leaders have yet to exchange.
import type { Present, Status, StatusRules } from '../../../pattern-api/status.ts'
import { hasSeen } from '../../../pattern-parts/algorithms/causalContext.ts'
import type { Versions } from '../../../pattern-parts/algorithms/versions.ts'
import { strainStatus } from '../../../pattern-parts/status/formulas.ts'
import { joinClauses } from '../../../pattern-parts/status/joinClauses.ts'
import { type Copies, findDivergence, findLag } from '../../../pattern-parts/status/missingWrites.ts'
import { describeMissing, findObstacle } from '../../../pattern-parts/status/obstacles.ts'
import { say } from '../../../pattern-parts/status/say.ts'
import { findStrain, STRAINS } from '../../../pattern-parts/status/strain.ts'
import type { MultiLeaderSettings } from '../parameters.ts'
import { CLIENTS, citiesOf } from '../protocol/cities.ts'
import { PRODUCT_KEY, productRecord } from '../protocol/leader.ts'
import { LIKES_KEY, type Product } from '../protocol/product.ts'
import type { MultiLeaderTrace } from '../protocol/trace.ts'
import { followCopies } from './copies.ts'

type Now = Present<Copies<Product>, MultiLeaderTrace>

const LEADERS = { en: 'leaders', fr: 'leaders' }
/** A delay that brings a round trip close to a user's timeout. */
const LONG_DELAY_MS = 400

export function statusRules(settings: MultiLeaderSettings): StatusRules<Copies<Product>, MultiLeaderTrace> {
  const leaders = { ids: citiesOf(settings), noun: LEADERS, network: settings, antiEntropyMs: settings.compareInterval }
  return {
    fold: followCopies(settings),
    examines: [...STRAINS, 'duplicate', 'skew', 'drift'],
    status: (present) =>
      findUnservedSite(present, settings) ??
      findLostCounter(present, settings) ??
      findDivergence(present, leaders) ??
      findConflict(present, settings) ??
      withWritesFlowing(present, settings),
  }
}

function findUnservedSite(present: Now, settings: MultiLeaderSettings): Status | undefined {
  const cities = citiesOf(settings)
  const obstacles = cities.map((city, index) => findObstacle(present, CLIENTS[index] as string, city))
  const served = cities.filter((_, index) => !obstacles[index])
  const unserved = cities.filter((city) => !served.includes(city))
  const [first, second] = obstacles.filter((obstacle) => obstacle !== undefined)
  if (!first) return undefined
  const isLeadersFault = second && !unserved.some(present.isRunning)
  const tally = isLeadersFault ? describeMissing(present, unserved, cities.length, LEADERS) : undefined
  if (served.length === 0) {
    const { en, fr } = tally ?? joinClauses([first, second])
    return say('stopped', `${en}, so no site serves its users.`, `${fr}, donc aucun site ne sert ses usagers.`)
  }
  const { en, fr } = tally ?? first
  const others =
    served.length > 1
      ? {
          en: `${served.length} sites still accept writes`,
          fr: `${served.length} sites acceptent encore les écritures`,
        }
      : { en: `@${served[0]} still accepts writes`, fr: `@${served[0]} accepte encore les écritures` }
  const then = joinClauses([others, findLag(present, settings)])
  const rule = unserved.some((city) => present.isRunning(CLIENTS[cities.indexOf(city)] as string))
    ? { en: ', and users cannot switch sites', fr: ', et un usager ne peut pas changer de site' }
    : { en: '', fr: '' }
  return say('partly-down', `${en}${rule.en}. ${then.en}.`, `${fr}${rule.fr}. ${then.fr}.`)
}

/** A leader that has lost its disk numbers its versions from 1 again, so the others take them for old ones. */
function findLostCounter({ nodes }: Now, settings: MultiLeaderSettings): Status | undefined {
  if (settings.conflict === 'lww') return undefined
  const cities = citiesOf(settings)
  const storedAt = (city: string) => productRecord.read(PRODUCT_KEY, nodes[city]?.disk[PRODUCT_KEY]?.value)
  const registers = cities.flatMap((city) => Object.entries(storedAt(city)?.product.values ?? {}))
  const isNextSuperseded = (city: string, key: string, versions: Versions) =>
    versions.some(({ seen }) => hasSeen(seen, { by: city, n: (storedAt(city)?.written[key] ?? 0) + 1 }))
  const city = cities.find((id) =>
    registers.some(([key, versions]) => key !== LIKES_KEY && isNextSuperseded(id, key, versions)),
  )
  if (!city) return undefined
  return say(
    null,
    `@${city} lost its version counter with its disk, so its new writes to a key look older than its former ones, and are discarded.`,
    `@${city} a perdu son compteur de versions avec son disque\u00a0: ses nouvelles écritures d’une clé paraissent antérieures aux anciennes, et sont écartées.`,
  )
}

function findConflict({ nodes }: Now, settings: MultiLeaderSettings): Status | undefined {
  const city = citiesOf(settings).find((id) => nodes[id]?.state === 'undecided')
  if (!city || settings.conflict !== 'manual') return undefined
  return say(
    'partly-down',
    `@${city} holds conflicting versions of a key, and refuses to write it until an operator picks one.`,
    `@${city} détient des versions concurrentes d’une clé, et refuse de la modifier tant qu’un opérateur n’a pas tranché.`,
  )
}

function withWritesFlowing(present: Now, settings: MultiLeaderSettings): Status {
  const { nodes, faults } = present
  const strain = findStrain(present, Object.keys(nodes))
  if (strain) return strainStatus(strain, strain.delayMs > LONG_DELAY_MS)
  if (citiesOf(settings).some((city) => nodes[city]?.state === 'undecided'))
    return say(
      'working',
      'The leaders keep conflicting writes as siblings, until a new write replaces them.',
      'Les leaders gardent toutes les versions en conflit, jusqu’à ce qu’une nouvelle écriture les remplace.',
    )
  const usesClocks = settings.conflict === 'lww' || settings.conflict === 'fww'
  const hasWrongClock = Object.values(faults.skewUs).some(Boolean) || Object.keys(faults.drift).length > 0
  if (usesClocks && hasWrongClock)
    return say(
      'working',
      'Every site accepts writes, but the clocks disagree, so timestamps may keep the wrong write.',
      'Chaque site accepte les écritures, mais les horloges divergent\u00a0: les horodatages risquent de retenir la mauvaise.',
    )
  const lead = { en: 'Every site accepts and replicates writes.', fr: 'Chaque site accepte et réplique les écritures.' }
  return usesClocks
    ? say(
        'working',
        `${lead.en} When two conflict, timestamps decide, and one is silently discarded.`,
        `${lead.fr} En cas de conflit, les horodatages tranchent, et l’une d’elles est écartée sans prévenir.`,
      )
    : say(
        'working',
        `${lead.en} Version vectors detect conflicts without using clocks.`,
        `${lead.fr} Les vecteurs de versions détectent les conflits sans horloge.`,
      )
}
