// The status: whether each key in use still has its quorums, and whether its replicas agree.

import { counting, formatMs, type Outlook, say, tolerating } from '../../../pattern-api/say.ts'
import type { Present, Ruling, Status, StatusRules } from '../../../pattern-api/status.ts'
import { type Damage, explainDamagedDisk, LOST_DATA, withDamage } from '../../../pattern-parts/status/damageFold.ts'
import { withFullDisk } from '../../../pattern-parts/status/fullDisk.ts'
import { describeCut, describeMissing, findNoReply } from '../../../pattern-parts/status/obstacles.ts'
import { findOffPathStrain } from '../../../pattern-parts/status/offPath.ts'
import { findCutPair } from '../../../pattern-parts/status/peerObstacle.ts'
import { describeTooFew } from '../../../pattern-parts/status/quorum.ts'
import { kindByClient, readOrWrite } from '../../../pattern-parts/status/requestKinds.ts'
import { describeStrain, findStrain, roundTrips, STRAINS } from '../../../pattern-parts/status/strain.ts'
import { findWrongClock, NO_CLOCKS } from '../../../pattern-parts/status/wrongClock.ts'
import { US_PER_MS } from '../../../sim/time.ts'
import type { LocalizedText } from '../../../text/localizedText.ts'
import { counted } from '../../../text/sentences.ts'
import { quoteText } from '../../../text/userText.ts'
import { copyCount, KEYS, type QuorumSettings, quorumsOverlap } from '../parameters.ts'
import { copiesOf, hintsIn, truncate } from '../picture/copies.ts'
import { type Quorums, quorumsFold } from '../picture/quorums.ts'
import { keyField, replicaFields } from '../protocol/fields.ts'
import { clientIds, clockwise, preferenceList, rangeOf, replicaIds } from '../protocol/ring.ts'
import type { QuorumTrace } from '../protocol/trace.ts'

type Folded = Quorums & Damage

interface Store extends Present<Folded, QuorumTrace> {
  readonly settings: QuorumSettings
  readonly ring: readonly string[]
  /** Those that are running. */
  readonly clients: readonly string[]
  /** The key in the picture, then those of the generated requests. */
  readonly keys: readonly string[]
}

const REPLICAS = { en: 'replicas', fr: 'réplicas' }

const CAUGHT_UP = { en: 'that replica has caught up with the others', fr: 'ce réplica a rattrapé les autres' }
const CLIENT_CLOCKS = { en: 'timestamps come from the clients', fr: 'les horodatages viennent des clients' }
const ONE_COPY = {
  en: 'a replica stores each version only once',
  fr: 'un réplica ne stocke chaque version qu’une fois',
}
const NO_LEADER = { en: 'the replicas take turns to coordinate', fr: 'les réplicas coordonnent à tour de rôle' }

export function statusRules(settings: QuorumSettings): StatusRules<Folded, QuorumTrace> {
  const [ring, allClients] = [replicaIds(settings), clientIds(settings)]
  const generated = settings.requestRate > 0 ? KEYS.slice(0, settings.keys) : []
  const stampers = settings.conflict === 'lww' ? allClients : []
  return {
    fold: withDamage(quorumsFold(settings)),
    examines: [...STRAINS, 'skew', 'drift', 'diskLose', 'diskCorrupt', 'diskFull'],
    absorbs(kind, node = '', { folded }) {
      if (kind === 'diskLose' || kind === 'diskCorrupt')
        return explainDamagedDisk(folded, node, settings.fanOut === 'all' ? CAUGHT_UP : undefined)
      if ((kind === 'skew' || kind === 'drift') && !stampers.includes(node))
        return stampers.length > 0 ? CLIENT_CLOCKS : NO_CLOCKS
      return kind === 'duplicate' ? ONE_COPY : kind === 'traffic' ? NO_LEADER : undefined
    },
    kindOf: settings.R === settings.W ? kindByClient(allClients) : readOrWrite,
    findLoss: ({ folded }) => (folded.violated.includes('acked-not-lost') ? LOST_DATA : undefined),
    status(present) {
      const clients = allClients.filter(present.isRunning)
      const keys = [...new Set([present.folded.followedKey, ...generated])]
      const store = { ...present, settings, ring, clients, keys }
      const ruling =
        findLostQuorum(store) ??
        findBadCoordinator(store) ??
        findMissedWrites(store) ??
        findStaleCopy(store) ??
        findIdleClient(store) ??
        findSpareReplica(store) ??
        findWrongClock(store, stampers) ??
        withQuorums(settings)
      return withFullDisk(present, ruling)
    },
  }
}

const replicasOf = ({ ring, settings }: Store, key: string) => preferenceList(ring, key, copyCount(settings))
const usedReplicas = (store: Store) => [...new Set(store.keys.flatMap((key) => replicasOf(store, key)))]
const strainOn = (store: Store) => findStrain(store, [...store.clients, ...usedReplicas(store)])

/** The nodes whose responses count towards a quorum of the key. */
const votersOf = (store: Store, key: string) =>
  store.settings.quorum === 'sloppy' ? store.ring : replicasOf(store, key)

const responsesTo = (store: Store, coordinator: string, key: string) =>
  Math.min(copyCount(store.settings), votersOf(store, key).filter((node) => store.canTalk(coordinator, node)).length)

/** The most responses that a request for the key can get. A client uses the first N nodes that answer it. */
function bestCount(store: Store, key: string, clients = store.clients): number {
  const { ring, settings, canTalk } = store
  const nodes = clockwise(ring, rangeOf(key, ring.length))
  const coordinators = clients.flatMap((client) => nodes.filter((node) => canTalk(client, node)).slice(0, settings.N))
  return Math.max(0, ...coordinators.map((coordinator) => responsesTo(store, coordinator, key)))
}

function findLostQuorum(store: Store): Status | undefined {
  const { keys, settings } = store
  const { R, W } = settings
  const counts = keys.map((key) => ({ key, count: bestCount(store, key) }))
  const short = counts.filter(({ count }) => count < Math.max(R, W))
  const [worst] = short.sort((a, b) => a.count - b.count)
  if (!worst) return undefined
  const { en, fr } = describeShortage(store, worst.key, worst.count)
  let needs = { en: `a quorum needs ${Math.min(R, W)}`, fr: `il en faut ${Math.min(R, W)} pour un quorum` }
  if (worst.count >= R) needs = { en: `a write needs ${W}`, fr: `il en faut ${W} pour écrire` }
  if (worst.count >= W) needs = { en: `a read needs ${R}`, fr: `il en faut ${R} pour lire` }
  const status = (level: Outlook, then: LocalizedText) =>
    say(level, `${en}, and ${needs.en}.${then.en}`, `${fr}, et ${needs.fr}.${then.fr}`)
  const nothing = { en: '', fr: '' }
  if (counts.every(({ count }) => count < Math.min(R, W)))
    return status(
      'stopped',
      keys.length > 1 ? { en: ' No key is served.', fr: ' Aucune clé n’est disponible.' } : nothing,
    )
  const others = counted(
    keys.length - short.length,
    [' # other key is still served.', ' # other keys are still served.'],
    [' # autre clé reste disponible.', ' # autres clés restent disponibles.'],
  )
  if (strainOn(store)) return status(null, nothing)
  return status('partly-down', short.length < keys.length ? others : nothing)
}

function describeShortage(store: Store, key: string, count: number): LocalizedText {
  if (count === copyCount(store.settings))
    return {
      en: `the number of replicas per key is only ${count}`,
      fr: `le nombre de réplicas par clé n’est que de ${count}`,
    }
  const { en, fr } = quoteText(truncate(key))
  const isSloppy = store.settings.quorum === 'sloppy'
  const noun = isSloppy ? { en: 'nodes', fr: 'nœuds' } : { en: `replicas of key ${en}`, fr: `réplicas de la clé ${fr}` }
  const voters = votersOf(store, key)
  if (voters.length > 1) return describeTooFew(store, voters, count, noun)
  return { en: `key ${en} has lost its only replica`, fr: `la clé ${fr} a perdu son unique réplica` }
}

function describeHints(store: Store): LocalizedText {
  const count = hintsIn(store, store.ring).reduce((sum, { keys }) => sum + keys.length, 0)
  if (count === 0) return { en: '', fr: '' }
  return counted(
    count,
    [' # hint is waiting.', ' # hints are waiting.'],
    [' # hint est en attente.', ' # hints sont en attente.'],
  )
}

const REQUESTS = { en: 'requests', fr: 'requêtes' }
const READS = { en: 'reads', fr: 'lectures' }
const WRITES = { en: 'writes', fr: 'écritures' }

function findBadCoordinator(store: Store): Ruling | undefined {
  const { ring, keys, clients, settings, canTalk } = store
  const needed = Math.max(settings.R, settings.W)
  const stranded = clients.find((client) => keys.some((key) => bestCount(store, key, [client]) < needed))
  if (stranded)
    return say(
      strainOn(store) ? null : 'partly-down',
      `@${stranded} reaches too few replicas for a quorum of ${needed}, although another client still can.`,
      `@${stranded} joint trop peu de réplicas pour un quorum de ${needed}, alors qu’un autre client y parvient.`,
    )
  const used = usedReplicas(store)
  const isBad = (node: string) =>
    !clients.some((client) => canTalk(client, node)) ||
    keys.some((key) => replicasOf(store, key).includes(node) && responsesTo(store, node, key) < needed)
  const bad = used.filter(isBad)
  const [cut] = clients.flatMap((client) => used.flatMap((node) => findNoReply(store, client, node) ?? []))
  const obstacle = bad.length > 0 ? describeMissing(store, bad, ring.length, REPLICAS) : cut
  const strain = obstacle && strainOn(store)
  if (strain) return counting(describeStrain(strain, obstacle))
  if (!obstacle) return undefined
  const hasStandIns =
    settings.quorum === 'sloppy' && bad.length > 0 && ring.filter(store.isRunning).length >= settings.N
  const rule = hasStandIns
    ? { en: 'Other nodes can stand in', fr: 'D’autres nœuds peuvent prendre le relais' }
    : { en: `A quorum of ${needed} remains`, fr: `Il reste un quorum de ${needed}` }
  const [it, replica] = bad.length > 1 ? ['them', 'ces réplicas'] : ['it', 'ce réplica']
  const hasSmallerQuorum = (node: string) =>
    clients.some((client) => canTalk(client, node)) &&
    keys.some(
      (key) =>
        replicasOf(store, key).includes(node) && responsesTo(store, node, key) >= Math.min(settings.R, settings.W),
    )
  const failing =
    settings.R === settings.W || !bad.some(hasSmallerQuorum) ? REQUESTS : settings.R > settings.W ? READS : WRITES
  const hints = describeHints(store)
  return say(
    'degraded',
    `${obstacle.en}. ${rule.en}, but ${failing.en} that pick ${it} as coordinator fail.${hints.en}`,
    `${obstacle.fr}. ${rule.fr}, mais les ${failing.fr} confiées à ${replica} échouent.${hints.fr}`,
  )
}

const NO_RETRY = { en: 'Clients never retry a request.', fr: 'Les clients ne réessaient jamais une requête.' }
const ROUND_TRIP = {
  en: 'Each request on that path waits longer, whatever the quorum.',
  fr: 'Toute requête qui passe par là attend davantage, quel que soit le quorum.',
}
const COORDINATOR = {
  en: 'Each replica coordinates some requests, so those take longer.',
  fr: 'Chaque réplica coordonne une partie des requêtes, qui prennent alors plus de temps.',
}

/** Strain, or a cut between two replicas, while every coordinator has its quorums. */
function findMissedWrites(store: Store): Ruling | undefined {
  const { keys, clients, faults, settings } = store
  const [from, to] = keys.map((key) => findCutPair(store, replicasOf(store, key))).find(Boolean) ?? []
  const cut = from && to ? describeCut(from, to) : undefined
  const strain = strainOn(store)
  if (strain) {
    const [used, out] = [usedReplicas(store), cut ?? describeIdleClients(store)]
    const cause = describeStrain(strain, out)
    if (findStrain(store, roundTrips(clients, used)))
      return counting(cause, strain.lossPercent > 0 ? NO_RETRY : findStrain(store, used) ? COORDINATOR : ROUND_TRIP)
    const [needed, all] = [Math.max(settings.R, settings.W), copyCount(settings)]
    const isOneLink = !out && faults.drops.length + faults.delays.length === 1
    if (!isOneLink || needed === all || settings.fanOut === 'quorum') return counting(cause)
    return tolerating(cause, {
      en: `a quorum needs only ${needed} of ${all} replicas`,
      fr: `un quorum n’exige que ${needed} des ${all} réplicas`,
    })
  }
  if (!cut) return undefined
  if (settings.fanOut === 'quorum') return counting(cut)
  const hints = describeHints(store)
  const [en, fr] = from && to && store.canSend(to, from) ? [`@${to}`, `@${to}`] : ['either', 'chacun des deux']
  return say(
    'behind',
    `${cut.en}. Quorums remain, but ${en} may miss writes.${hints.en}`,
    `${cut.fr}. Les quorums restent possibles, mais ${fr} risque de manquer des écritures.${hints.fr}`,
  )
}

function findStaleCopy(store: Store): Status | undefined {
  const { t, nodes, keys, ring, folded, settings } = store
  // Writing to only W replicas leaves the others stale by design.
  if (settings.fanOut === 'quorum') return undefined
  const hints = hintsIn(store, ring)
  // A newer write may still be on its way, unless it dates from before a replica restarted with a damaged disk.
  const restarts = Object.values(folded.damagedDisks).map(({ readAt = 0 }) => readAt)
  const settledBefore = Math.max(t - settings.requestTimeout * US_PER_MS, ...restarts)
  const isSettled = (node: string, key: string) =>
    (replicaFields.changedAt(nodes[node])[keyField(key)] ?? t) < settledBefore
  const stale = keys.flatMap((key) => {
    const copies = copiesOf(store, settings, key, hints)
    const old = copies.filter(({ status }) => status === 'stale' || status === 'missing')
    return copies.some((copy) => !old.includes(copy) && isSettled(copy.node, key)) ? old : []
  })
  const [first] = stale
  if (!first) return undefined
  const count = stale.filter(({ node }) => node === first.node).length
  const lag = counted(count, ['# key', '# keys'], ['# clé', '# clés'])
  const { en, fr } = describeRepair(
    settings,
    first.hintedBy.find((holder) => store.canSend(holder, first.node)),
  )
  const [is, est] =
    first.status === 'missing' && folded.damagedDisks[first.node]
      ? ['lost data with its disk, and still lacks', 'a perdu des données avec son disque, et il lui manque encore']
      : ['is behind on', 'est en retard sur']
  return say('behind', `@${first.node} ${is} ${lag.en}. ${en}.`, `@${first.node} ${est} ${lag.fr}. ${fr}.`)
}

function describeRepair({ antiEntropy, readRepair }: QuorumSettings, holder: string | undefined): LocalizedText {
  if (holder) return { en: `@${holder} holds a hint for it`, fr: `@${holder} garde un hint à lui remettre` }
  const { en, fr } = formatMs(antiEntropy)
  if (antiEntropy > 0)
    return {
      en: `Anti-entropy compares replicas in pairs, every ${en}`,
      fr: `L’anti-entropie compare les réplicas deux à deux, à ${fr} d’intervalle`,
    }
  return readRepair === 'off'
    ? { en: 'Only a new write can update it', fr: 'Seule une nouvelle écriture peut le mettre à jour' }
    : {
        en: 'Only a read repair or a new write can update it',
        fr: 'Seul un read repair ou une nouvelle écriture peut le mettre à jour',
      }
}

function describeIdleClients(store: Store): LocalizedText | undefined {
  const all = clientIds(store.settings)
  const idle = all.filter((client) => !store.isRunning(client))
  return idle.length > 0 ? describeMissing(store, idle, all.length, { en: 'clients', fr: 'clients' }) : undefined
}

function findIdleClient(store: Store): Status | undefined {
  const idle = describeIdleClients(store)
  if (!idle) return undefined
  return say(
    'partly-down',
    `${idle.en}. Any other client can still reach its quorums.`,
    `${idle.fr}. Tout autre client peut encore réunir ses quorums.`,
  )
}

function findSpareReplica(store: Store): Ruling | undefined {
  const out = store.ring.filter((node) => !store.isRunning(node))
  if (out.length === 0) return findOffPathStrain(store)
  return tolerating(describeMissing(store, out, store.ring.length, REPLICAS), {
    en: 'every key in use still has all its replicas',
    fr: 'chaque clé utilisée a encore tous ses réplicas',
  })
}

function withQuorums(settings: QuorumSettings): Status {
  const sizes = `N\u00a0=\u00a0${copyCount(settings)}, R\u00a0=\u00a0${settings.R}`
  const [en, fr] = [`With ${sizes} and W\u00a0=\u00a0${settings.W}`, `Avec ${sizes} et W\u00a0=\u00a0${settings.W}`]
  if (quorumsOverlap(settings))
    return say(
      'working',
      `${en}, every read quorum shares a replica with every write quorum.`,
      `${fr}, tout quorum de lecture a un réplica en commun avec tout quorum d’écriture.`,
    )
  return settings.R + settings.W > copyCount(settings)
    ? say(
        'working',
        `${en}, quorums overlap, unless they use stand-ins.`,
        `${fr}, les quorums se recoupent, sauf s’ils comptent des remplaçants.`,
      )
    : say(
        'working',
        `${en}, a read may miss the latest write.`,
        `${fr}, une lecture peut manquer la dernière écriture.`,
      )
}
