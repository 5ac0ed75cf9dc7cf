// The status: whether each key in use still has its quorums, and whether its replicas agree.
import type { Present, Status, StatusRules } from '../../../pattern-api/status.ts'
import { isHeavyLoss, strainStatus } from '../../../pattern-parts/status/formulas.ts'
import { describeMissing, findObstacle } from '../../../pattern-parts/status/obstacles.ts'
import { findCutPair } from '../../../pattern-parts/status/peerObstacle.ts'
import { describeTooFew } from '../../../pattern-parts/status/quorum.ts'
import { formatMs, type Outlook, say } from '../../../pattern-parts/status/say.ts'
import { findStrain, STRAINS } from '../../../pattern-parts/status/strain.ts'
import { handlingUs } from '../../../sim/interventions/slowdown.ts'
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

interface Store extends Present<Quorums, QuorumTrace> {
  readonly settings: QuorumSettings
  readonly ring: readonly string[]
  /** Those that are running. */
  readonly clients: readonly string[]
  /** The key in the picture, then those of the generated requests. */
  readonly keys: readonly string[]
}

const REPLICAS = { en: 'replicas', fr: 'réplicas' }

export function statusRules(settings: QuorumSettings): StatusRules<Quorums, QuorumTrace> {
  const ring = replicaIds(settings)
  const generated = settings.requestRate > 0 ? KEYS.slice(0, settings.keys) : []
  return {
    fold: quorumsFold(settings),
    examines: [...STRAINS, 'duplicate', 'skew'],
    status(present) {
      const clients = clientIds(settings).filter(present.isRunning)
      const keys = [...new Set([present.folded.followedKey, ...generated])]
      const store = { ...present, settings, ring, clients, keys }
      return (
        findLostQuorum(store) ??
        findBadCoordinator(store) ??
        findStaleCopy(store) ??
        findIdleClient(store) ??
        withQuorums(store)
      )
    },
  }
}

const replicasOf = ({ ring, settings }: Store, key: string) => preferenceList(ring, key, copyCount(settings))
const usedReplicas = (store: Store) => [...new Set(store.keys.flatMap((key) => replicasOf(store, key)))]
const strainOn = (store: Store) => findStrain(store, Object.keys(store.nodes))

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

function isNearTimeout(store: Store): boolean {
  const { latency, requestTimeout, requestRate, N } = store.settings
  const { delayMs = 0, slowdown = 1 } = strainOn(store) ?? {}
  const handlingMs = handlingUs(slowdown) / US_PER_MS
  return 2 * (latency + delayMs + handlingMs) > 0.8 * requestTimeout || handlingMs * N * (requestRate + 2) > 1000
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
  return status(isNearTimeout(store) ? null : 'partly-down', short.length < keys.length ? others : nothing)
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

function findBadCoordinator(store: Store): Status | undefined {
  const { ring, keys, clients, settings, canTalk } = store
  const needed = Math.max(settings.R, settings.W)
  const hints = describeHints(store)
  const level = (firm: Outlook) => (isNearTimeout(store) ? null : firm)
  const stranded = clients.find((client) => keys.some((key) => bestCount(store, key, [client]) < needed))
  if (stranded)
    return say(
      level('partly-down'),
      `@${stranded} reaches too few replicas for a quorum of ${needed}, although another client still can.`,
      `@${stranded} joint trop peu de réplicas pour un quorum de ${needed}, alors qu’un autre client y parvient.`,
    )
  const used = usedReplicas(store)
  const isBad = (node: string) =>
    !clients.some((client) => canTalk(client, node)) ||
    keys.some((key) => replicasOf(store, key).includes(node) && responsesTo(store, node, key) < needed)
  const bad = used.filter(isBad)
  const [cut] = clients.flatMap((client) => used.flatMap((node) => findObstacle(store, client, node) ?? []))
  const obstacle = bad.length > 0 ? describeMissing(store, bad, ring.length, REPLICAS) : cut
  if (obstacle) {
    const hasStandIns =
      settings.quorum === 'sloppy' && bad.length > 0 && ring.filter(store.isRunning).length >= settings.N
    const rule = hasStandIns
      ? { en: 'Other nodes can stand in', fr: 'D’autres nœuds peuvent prendre le relais' }
      : { en: `A quorum of ${needed} remains`, fr: `Il reste un quorum de ${needed}` }
    const [it, le] = bad.length > 1 ? ['them', 'les'] : ['it', 'le']
    return say(
      level('degraded'),
      `${obstacle.en}. ${rule.en}, but requests that pick ${it} as coordinator fail.${hints.en}`,
      `${obstacle.fr}. ${rule.fr}, mais les requêtes qui ${le} prennent pour coordinateur échouent.${hints.fr}`,
    )
  }
  const [from, to] = keys.map((key) => findCutPair(store, replicasOf(store, key))).find(Boolean) ?? []
  if (!from) return undefined
  const risk =
    settings.fanOut === 'quorum'
      ? { en: 'a request that needs that link may fail', fr: 'une requête qui passe par ce lien risque d’échouer' }
      : { en: `@${to} may miss writes`, fr: `@${to} risque de manquer des écritures` }
  return say(
    level('behind'),
    `@${from} cannot reach @${to}. Quorums remain, but ${risk.en}.${hints.en}`,
    `@${from} ne peut pas joindre @${to}. Les quorums restent possibles, mais ${risk.fr}.${hints.fr}`,
  )
}

function findStaleCopy(store: Store): Status | undefined {
  const { t, nodes, keys, ring, settings } = store
  // Writing to only W replicas leaves the others stale by design.
  if (settings.fanOut === 'quorum' || strainOn(store)) return undefined
  const hints = hintsIn(store, ring)
  const isSettled = (node: string, key: string) =>
    t - (replicaFields.changedAt(nodes[node])[keyField(key)] ?? t) > settings.requestTimeout * US_PER_MS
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
  return say(
    'behind',
    `@${first.node} is behind on ${lag.en}. ${en}.`,
    `@${first.node} est en retard sur ${lag.fr}. ${fr}.`,
  )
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

function findIdleClient(store: Store): Status | undefined {
  const all = clientIds(store.settings)
  const idle = all.filter((client) => !store.isRunning(client))
  if (idle.length === 0) return undefined
  const { en, fr } = describeMissing(store, idle, all.length, { en: 'clients', fr: 'clients' })
  return say(
    isNearTimeout(store) || isHeavyLoss(strainOn(store)) ? null : 'partly-down',
    `${en}. Any other client can still reach its quorums.`,
    `${fr}. Tout autre client peut encore réunir ses quorums.`,
  )
}

function withQuorums(store: Store): Status {
  const { ring, settings, faults, isRunning } = store
  const out = ring.filter((node) => !isRunning(node))
  const spare = out.length > 0 ? describeMissing(store, out, ring.length, REPLICAS) : undefined
  const strain = strainOn(store)
  if (strain) return strainStatus(strain, isNearTimeout(store), spare)
  const status = isNearTimeout(store) ? null : 'working'
  if (spare)
    return say(
      status,
      `${spare.en}, but every key in use still has all its replicas.`,
      `${spare.fr}, mais chaque clé utilisée a encore tous ses réplicas.`,
    )
  if (settings.conflict === 'lww' && clientIds(settings).some((client) => faults.skewUs[client]))
    return say(
      status,
      'The clients’ clocks disagree, so timestamps may keep the wrong one of two writes.',
      'Les horloges des clients divergent\u00a0: entre deux écritures, les horodatages risquent de retenir la mauvaise.',
    )
  const sizes = `N\u00a0=\u00a0${copyCount(settings)}, R\u00a0=\u00a0${settings.R}`
  const [en, fr] = [`With ${sizes} and W\u00a0=\u00a0${settings.W}`, `Avec ${sizes} et W\u00a0=\u00a0${settings.W}`]
  if (quorumsOverlap(settings))
    return say(
      status,
      `${en}, every read quorum shares a replica with every write quorum.`,
      `${fr}, tout quorum de lecture a un réplica en commun avec tout quorum d’écriture.`,
    )
  return settings.R + settings.W > copyCount(settings)
    ? say(
        status,
        `${en}, quorums overlap, unless they use stand-ins.`,
        `${fr}, les quorums se recoupent, sauf s’ils comptent des remplaçants.`,
      )
    : say(status, `${en}, a read may miss the latest write.`, `${fr}, une lecture peut manquer la dernière écriture.`)
}
