// The status: which sites serve their users, and which writes the leaders have yet to exchange.

import { joinClauses } from '../../../pattern-api/joinClauses.ts'
import { explain, say } from '../../../pattern-api/say.ts'
import type { Present, Ruling, Status, StatusRules } from '../../../pattern-api/status.ts'
import { hasSeen } from '../../../pattern-parts/algorithms/causalContext.ts'
import type { Versions } from '../../../pattern-parts/algorithms/versions.ts'
import { withFullDisk } from '../../../pattern-parts/status/fullDisk.ts'
import { findDivergence, findLag } from '../../../pattern-parts/status/missingWrites.ts'
import { describeMissing, findNoReply } from '../../../pattern-parts/status/obstacles.ts'
import { findPeerObstacle } from '../../../pattern-parts/status/peerObstacle.ts'
import { kindByClient } from '../../../pattern-parts/status/requestKinds.ts'
import { describeStrain, findStrain, roundTrips, STRAINS } from '../../../pattern-parts/status/strain.ts'
import { findWrongClock, NO_CLOCKS } from '../../../pattern-parts/status/wrongClock.ts'
import type { LocalizedText } from '../../../text/localizedText.ts'
import { counted, toSentence } from '../../../text/sentences.ts'
import type { MultiLeaderSettings } from '../parameters.ts'
import { CLIENTS, citiesOf } from '../protocol/cities.ts'
import { PRODUCT_KEY, productRecord } from '../protocol/leader.ts'
import { LIKES_KEY } from '../protocol/product.ts'
import type { MultiLeaderTrace } from '../protocol/trace.ts'
import { followLeaders, type Leaders } from './copies.ts'

type Now = Present<Leaders, MultiLeaderTrace>

const LEADERS = { en: 'leaders', fr: 'leaders' }
const ONCE = { en: 'a leader applies each write only once', fr: 'un leader n’applique chaque écriture qu’une fois' }
const LOCAL = { en: 'no leader waits for another', fr: 'aucun leader n’attend les autres' }
const LEADER_CLOCKS = {
  en: 'only the leaders put timestamps on writes',
  fr: 'seuls les leaders horodatent les écritures',
}

const describeLostUpdates = (count: number) =>
  counted(
    count,
    ['# saved update was lost', '# saved updates were lost'],
    ['# mise à jour enregistrée a été perdue', '# mises à jour enregistrées ont été perdues'],
  )

const usesClocks = ({ conflict }: MultiLeaderSettings) => conflict === 'lww' || conflict === 'fww'

export function statusRules(settings: MultiLeaderSettings): StatusRules<Leaders, MultiLeaderTrace> {
  const leaders = { ids: citiesOf(settings), noun: LEADERS, network: settings, antiEntropyMs: settings.compareInterval }
  const stampers = usesClocks(settings) || !settings.ownRows ? leaders.ids : []
  return {
    fold: followLeaders(settings),
    examines: [...STRAINS, 'skew', 'drift', 'diskFull'],
    absorbs(kind, node = '') {
      if ((kind === 'skew' || kind === 'drift') && !stampers.includes(node))
        return stampers.length > 0 ? LEADER_CLOCKS : NO_CLOCKS
      return kind === 'duplicate' ? ONCE : kind === 'traffic' ? LOCAL : undefined
    },
    kindOf: kindByClient(CLIENTS),
    findLoss: ({ folded: { updates } }) =>
      updates.lostCount > 0 ? { ...describeLostUpdates(updates.lostCount), count: updates.lostCount } : undefined,
    status(present) {
      const ruling =
        findUnservedSite(present, settings) ??
        findLostCounter(present, settings) ??
        findStrainedSite(present, settings, findPeerObstacle(present, leaders.ids, LEADERS)) ??
        findDivergence(present, leaders) ??
        findConflict(present, settings) ??
        findWrongClock(present, stampers) ??
        withWritesFlowing(present, settings)
      return withFullDisk(present, ruling)
    },
  }
}

/** Strain between a user and the local leader, which is all that a request goes through. */
function findStrainedSite(present: Now, settings: MultiLeaderSettings, out?: LocalizedText): Ruling | undefined {
  const sites = citiesOf(settings).map((city, index) => [city, CLIENTS[index] as string] as const)
  const strain = findStrain(
    present,
    sites.flatMap(([city, user]) => roundTrips([city], [user])),
  )
  if (!strain) return undefined
  const [spared] = sites.find(([city, user]) => present.canTalk(city, user) && !findStrain(present, [city, user])) ?? []
  const local = {
    en: `requests in @${spared} are served as usual`,
    fr: `à @${spared}, les requêtes sont servies normalement`,
  }
  const then = findLag(present, settings) ?? (spared ? local : undefined)
  return explain({ level: spared ? 'degraded' : null, cause: describeStrain(strain, out) }, then && toSentence(then))
}

function findUnservedSite(present: Now, settings: MultiLeaderSettings): Ruling | undefined {
  const cities = citiesOf(settings)
  const obstacles = cities.map((city, index) => findNoReply(present, CLIENTS[index] as string, city))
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
  const strained = findStrainedSite(present, settings, tally ?? first)
  if (strained) return { ...strained, kind: 'partly-down' }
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
  const { nodes } = present
  if (citiesOf(settings).some((city) => nodes[city]?.state === 'undecided'))
    return say(
      'working',
      'The leaders keep conflicting writes as siblings, until a new write replaces them.',
      'Les leaders gardent toutes les versions en conflit, jusqu’à ce qu’une nouvelle écriture les remplace.',
    )
  const lead = { en: 'Every site accepts and replicates writes.', fr: 'Chaque site accepte et réplique les écritures.' }
  return usesClocks(settings)
    ? say(
        'working',
        `${lead.en} When two conflict, timestamps decide which one is kept.`,
        `${lead.fr} En cas de conflit, les horodatages désignent celle qui est gardée.`,
      )
    : say(
        'working',
        `${lead.en} Version vectors detect conflicts without using clocks.`,
        `${lead.fr} Les vecteurs de versions détectent les conflits sans horloge.`,
      )
}
