// The status: how many nodes have the latest update, and whether it can still reach the others.

import { type Outlook, say, tolerating } from '../../../pattern-api/say.ts'
import type { Present, Ruling, StatusRules } from '../../../pattern-api/status.ts'
import { absorbing } from '../../../pattern-parts/status/absorbed.ts'
import { findFullDisk } from '../../../pattern-parts/status/fullDisk.ts'
import { describeCut, describeMissing, describeOut } from '../../../pattern-parts/status/obstacles.ts'
import { describeStrain, findStrain, STRAINS } from '../../../pattern-parts/status/strain.ts'
import { isFullyConnected } from '../../../sim/interventions/activeFaults.ts'
import { US_PER_MS } from '../../../sim/time.ts'
import { counted } from '../../../text/sentences.ts'
import { isInformed, type Knowledge, NO_KNOWLEDGE, nextKnowledge } from '../claims/knowledge.ts'
import type { GossipSettings } from '../parameters.ts'
import { peerFields } from '../protocol/peer.ts'
import type { GossipTrace } from '../protocol/trace.ts'

interface Network extends Present<Knowledge, GossipTrace> {
  readonly settings: GossipSettings
  readonly variant: string
  readonly peers: readonly string[]
  readonly running: readonly string[]
  /** The running nodes that have the latest update. */
  readonly informed: readonly string[]
}

const NODES = { en: 'nodes', fr: 'nœuds' }
const NO_CLOCK = {
  en: 'version numbers order the updates',
  fr: 'les mises à jour sont ordonnées par numéro de version',
}
const ONLY_ROUNDS = { en: 'only the pace of its rounds depends on it', fr: 'seul le rythme de ses tours en dépend' }
/** A slow node takes at most about this long to store an update and to forward it. */
const FORWARDING_MS = 200

export function statusRules(settings: GossipSettings, variant: string): StatusRules<Knowledge, GossipTrace> {
  return {
    fold: { start: NO_KNOWLEDGE, next: nextKnowledge },
    examines: STRAINS,
    absorbs: absorbing({
      duplicate: {
        en: 'a node stores each update only once',
        fr: 'un nœud n’enregistre chaque mise à jour qu’une fois',
      },
      drift: variant === 'flooding' ? NO_CLOCK : ONLY_ROUNDS,
      skew: NO_CLOCK,
    }),
    status(present) {
      const { latest, known } = present.folded
      const peers = present.topology.nodes.map(({ id }) => id)
      const running = peers.filter(present.isRunning)
      if (latest.news === 0) {
        if (present.isRunning('n1'))
          return say('working', 'No update has been published yet.', 'Aucune mise à jour n’a encore été publiée.')
        const { en, fr } = describeOut(present, 'n1')
        return say(
          'stopped',
          `${en}, and has not published the first update.`,
          `${fr}, et n’a pas publié la première mise à jour.`,
        )
      }
      const network = {
        ...present,
        settings,
        variant,
        peers,
        running,
        informed: running.filter((id) => isInformed(latest, known[id])),
      }
      const isOver = running.length > 0 && network.informed.length === running.length
      const status = isOver ? describeEnd(network) : describeSpread(network)
      return (status.level === 'working' && findFullDisk(present, running)) || status
    },
  }
}

/** Ends a status with the picture's count. */
function withCount({ folded, peers: { length } }: Network, level: Outlook, en: string, fr: string): Ruling {
  const count = counted(
    folded.informed,
    [`# of ${length} nodes has it`, `# of ${length} nodes have it`],
    [`# nœud sur ${length} l’a reçue`, `# nœuds sur ${length} l’ont reçue`],
  )
  return say(level, `${en} ${count.en}.`, `${fr} ${count.fr}.`)
}

/** The nodes that an update can reach from `sources`, hop by hop. A pull needs both directions of a link. */
function reachOf(network: Network, sources: readonly string[]): Set<string> {
  const { topology, faults, peers, running } = network
  const isIntact = running.length === peers.length && isFullyConnected(faults) && faults.drops.length === 0
  if (isIntact && sources.length > 0) return new Set(peers)
  const canPass = network.variant === 'pull' ? network.canTalk : network.canSend
  const reached = new Set(sources)
  for (let size = 0; size < reached.size;) {
    size = reached.size
    for (const { a, b } of topology.links) {
      if (reached.has(a) && !reached.has(b) && canPass(a, b)) reached.add(b)
      if (reached.has(b) && !reached.has(a) && canPass(b, a)) reached.add(a)
    }
  }
  return reached
}

function findAbsent(network: Network) {
  const absent = network.peers.filter((id) => !network.isRunning(id))
  return absent.length > 0 ? describeMissing(network, absent, network.peers.length, NODES) : undefined
}

function findCutLink({ faults, topology, canSend, canTalk }: Network) {
  const link = isFullyConnected(faults) ? undefined : topology.links.find(({ a, b }) => !canTalk(a, b))
  if (!link) return undefined
  const [from, to] = canSend(link.a, link.b) ? [link.b, link.a] : [link.a, link.b]
  return describeCut(from, to)
}

function describeEnd(network: Network): Ruling {
  const { running, peers } = network
  if (reachOf(network, running.slice(0, 1)).size < running.length)
    return say(
      'partly-down',
      'Every running node has the update, but the network is split, so the next one cannot reach them all.',
      'Tous les nœuds en marche ont la mise à jour, mais le réseau est coupé\u00a0: la prochaine ne pourra pas tous les atteindre.',
    )
  const fault = findAbsent(network) ?? findCutLink(network) ?? findStrain(network, peers)?.clause
  return fault
    ? tolerating(fault, {
        en: 'every running node has the update',
        fr: 'tous les nœuds en marche ont la mise à jour',
      })
    : say('working', `All ${peers.length} nodes have the update.`, `Les ${peers.length} nœuds ont la mise à jour.`)
}

function isOnItsWay({ flights, folded, informed, nodes, settings, t }: Network): boolean {
  const since = t - (settings.latency + FORWARDING_MS) * US_PER_MS
  const isCarried = [...flights.values()].some(
    ({ to, message }) => message.type !== 'ask' && isInformed(folded.latest, message) && !informed.includes(to),
  )
  return isCarried || informed.some((id) => (peerFields.changedAt(nodes[id]).news ?? 0) > since)
}

function describeSpread(network: Network): Ruling {
  const { variant, settings, running, informed, nodes, peers } = network
  const say = (level: Outlook, en: string, fr: string) => withCount(network, level, en, fr)
  const isMoving = isOnItsWay(network)
  const stuck = isMoving ? null : 'stopped'
  if (informed.length === 0)
    return say(
      stuck,
      'No running node has the latest update, so none can pass it on.',
      'Aucun nœud en marche n’a la dernière mise à jour, donc aucun ne peut la transmettre.',
    )
  const mayTire = variant === 'push' && !settings.keepTelling
  const areTired = informed.every((id) => nodes[id]?.state === 'tired')
  const reach = reachOf(network, informed).size
  if (reach < running.length) {
    const out = counted(
      running.length - reach,
      ['# running node', '# running nodes'],
      ['# nœud en marche', '# nœuds en marche'],
    )
    const hasEnded = variant === 'flooding' || areTired || reach === informed.length
    const spreading = mayTire ? null : 'partly-down'
    return say(
      hasEnded ? stuck : spreading,
      `The update has no path to ${out.en}.`,
      `La mise à jour n’a aucun chemin vers ${out.fr}.`,
    )
  }
  const strain = findStrain(network, peers)
  const out = findAbsent(network) ?? findCutLink(network)
  if (variant === 'flooding' && !isMoving)
    return say(
      'stopped',
      'Flooding never resends the update to a node that missed it.',
      'L’inondation ne renvoie jamais la mise à jour à un nœud qui l’a manquée.',
    )
  if (mayTire)
    return areTired
      ? say(
          stuck,
          'Every node with the update has stopped gossiping, after too many redundant calls.',
          'Après trop d’appels inutiles, plus personne ne diffuse la mise à jour.',
        )
      : say(
          null,
          'Nodes stop after too many redundant calls, so the update may miss some.',
          'Les nœuds s’arrêtent après trop d’appels inutiles, donc la mise à jour risque d’en oublier.',
        )
  // Under loss, there is no room to name what is slow.
  const loss = findStrain({ ...network, faults: { ...network.faults, delays: [], slow: {} } }, peers)
  const fault = strain ? describeStrain(loss ?? strain, out) : out
  if (!fault) return say('working', 'The update is spreading.', 'La mise à jour se propage.')
  const { en, fr } = fault
  if (!strain?.lossPercent)
    return network.faults.delays.some(({ link }) => link.a === '*' && link.b === '*')
      ? say('behind', `${en}, so the update spreads more slowly.`, `${fr}, donc la mise à jour se propage moins vite.`)
      : say('working', `${en}, but the update still spreads.`, `${fr}, mais la mise à jour se propage quand même.`)
  return variant === 'flooding'
    ? say(
        null,
        `${en}, and flooding never resends the update.`,
        `${fr}, et l’inondation ne renvoie jamais la mise à jour.`,
      )
    : say('behind', `${en}, but gossip retries every round.`, `${fr}, mais le gossip réessaie à chaque tour.`)
}
