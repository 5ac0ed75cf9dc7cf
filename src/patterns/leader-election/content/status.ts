// The status. Raft has shared rules. The bully and ring algorithms need no majority, and choose their leader by rank.

import { counting, type Outlook, say, tolerating } from '../../../pattern-api/say.ts'
import type { Present, Ruling, Status, StatusRules } from '../../../pattern-api/status.ts'
import { rank } from '../../../pattern-parts/election/rank.ts'
import { raftStatus, TIMERS_OFF } from '../../../pattern-parts/raft/status.ts'
import { ONLY_TIMEOUTS, type Reasons } from '../../../pattern-parts/status/absorbed.ts'
import {
  absorbCopies,
  CLIENT_RETRIES,
  findMisledClient,
  findRepeatedWrites,
} from '../../../pattern-parts/status/leaderClient.ts'
import { describeMissing, membersOf } from '../../../pattern-parts/status/obstacles.ts'
import {
  describeStrain,
  findStrain,
  type Hop,
  roundTrip,
  STRAINS,
  type Strain,
} from '../../../pattern-parts/status/strain.ts'
import type { ElectionSettings } from '../parameters.ts'
import { raftFields } from '../protocol/raft.ts'
import { rankedFields } from '../protocol/rankedNode.ts'
import { ELECTION_MESSAGES } from '../protocol/trace.ts'

const NODES = { en: 'nodes', fr: 'nœuds' }
const ALONE = {
  en: 'the leader accepts writes on its own',
  fr: 'le leader accepte seul les écritures',
}
const REASONS: Reasons = { skew: ONLY_TIMEOUTS, drift: ONLY_TIMEOUTS, traffic: ALONE }
const COPIES = {
  reason: { en: 'a second heartbeat changes nothing', fr: 'un heartbeat reçu deux fois ne change rien' },
  recognizesRequests: false,
}

interface Cluster extends Present {
  readonly settings: ElectionSettings
  readonly members: readonly string[]
  readonly running: readonly string[]
  readonly strain: Strain | undefined
}

export function statusRules(settings: ElectionSettings, variant: string): StatusRules {
  if (variant === 'raft')
    return raftStatus({
      role: 'raftNode',
      noun: NODES,
      settings,
      randomizedTimeouts: settings.randomizedTimeouts,
      hasLocalReads: false,
      lastIndexOf: (node) => raftFields.of(node).lastLogIndex ?? 0,
    })
  return {
    examines: [...STRAINS, 'duplicate'],
    absorbs: (kind, _, present) => (kind === 'duplicate' ? absorbCopies(present, COPIES) : REASONS[kind]),
    status(present) {
      const members = membersOf(present, `${variant}Node`)
      const strain = findStrain(present, [...members, 'client'])
      return rankedStatus({ ...present, settings, members, running: members.filter(present.isRunning), strain })
    },
  }
}

function rankedStatus(cluster: Cluster): Ruling {
  const { members, running, nodes, settings, strain, canTalk, canSend } = cluster
  if (!members.some((node) => canTalk('client', node))) {
    const { en, fr } = describeMissing(cluster, members, members.length, NODES)
    return say('stopped', `${en}, so no write is accepted.`, `${fr}, donc aucune écriture n’est acceptée.`)
  }
  const leaders = running.filter((node) => nodes[node]?.state === 'leader')
  const isPredictable = !strain && hasClearSides(cluster)
  // Each side elects its highest rank.
  const winners = running.filter((node) => !running.some((other) => rank(other) > rank(node) && canTalk(node, other)))
  const recovering = isPredictable && winners.some((node) => canTalk('client', node)) ? 'degraded' : null
  const [lower, higher, third] = leaders
  if (lower && higher && !third && isPredictable && canTalk(lower, higher))
    return say(
      recovering,
      `@${higher} is back and outranks @${lower}, so @${lower} is about to step down. Until then, both accept writes.`,
      `@${higher} est de retour, avec un rang supérieur\u00a0: @${lower} va lui céder la place. D’ici là, tous deux acceptent des écritures.`,
    )
  if (leaders.length > 1)
    return say(
      recovering,
      `${leaders.length} nodes act as the leader, because this algorithm requires no majority. Each can accept writes alone.`,
      `${leaders.length} nœuds se comportent en leader, car cet algorithme n’exige aucune majorité. Chacun peut accepter des écritures.`,
    )
  const [leader] = leaders
  if (!leader) return withoutLeader(cluster, winners, recovering)
  const [orphan, ...others] = running.filter((node) => !canSend(leader, node))
  if (!orphan || settings.heartbeatInterval === 0) return withLeader(cluster, leader)
  const [en, fr] =
    others.length > 0
      ? [`${others.length + 1} nodes no longer get`, `${others.length + 1} nœuds ne reçoivent plus`]
      : [`@${orphan} no longer gets`, `@${orphan} ne reçoit plus`]
  return say(
    recovering,
    `${en} the heartbeats of @${leader}. No majority is required, so a second leader may be elected.`,
    `${fr} les heartbeats de @${leader}. Aucune majorité n’étant exigée, un second leader risque d’être élu.`,
  )
}

/** True if the nodes form groups in which each can talk to every other, and to no one else. */
function hasClearSides({ running, canSend }: Cluster): boolean {
  const sideOf = (node: string) => running.filter((other) => canSend(node, other))
  return running.every((node) => sideOf(node).every((other) => sideOf(other).join() === sideOf(node).join()))
}

function withoutLeader(cluster: Cluster, [winner, ...others]: readonly string[], level: Outlook): Status {
  const { running, nodes, settings } = cluster
  if (settings.heartbeatInterval === 0 && running.every((node) => nodes[node]?.state === 'follower')) return TIMERS_OFF
  if (others.length > 0)
    return say(
      level,
      'There is no working leader. The nodes cannot all reach each other, so several may be elected.',
      'Aucun leader n’est en fonction. Les nœuds ne peuvent pas tous se joindre, donc plusieurs risquent d’être élus.',
    )
  return say(
    level,
    `There is no working leader. @${winner} has the highest rank among the running nodes, so it should be elected.`,
    `Aucun leader n’est en fonction. @${winner} a le plus haut rang parmi les nœuds en marche, et devrait donc être élu.`,
  )
}

function withLeader(cluster: Cluster, leader: string): Ruling {
  const { members, running, nodes, settings, strain, canTalk } = cluster
  const isSettled = running.every((node) => rankedFields.of(nodes[node]).leader === leader)
  if (!canTalk('client', leader))
    return say(
      isSettled && !strain ? 'stopped' : null,
      `@client cannot reach the leader, @${leader}, and no other node accepts writes.`,
      `@client ne peut pas joindre le leader, @${leader}, et aucun autre nœud n’accepte d’écritures.`,
    )
  const misled = findMisledClient(cluster, ['client'], leader, settings.requestRate)
  if (misled) return say(strain ? null : 'degraded', misled.en, misled.fr)
  const missing = members.filter((node) => !cluster.canSend(leader, node))
  const out = missing.length > 0 ? describeMissing(cluster, missing, members.length, NODES) : undefined
  const repeats = findRepeatedWrites(cluster, ['client'], leader, out)
  if (strain) {
    const cause = describeStrain(strain, out)
    const onWrites = findStrain(cluster, roundTrip('client', leader))
    if (onWrites) return counting(cause, onWrites.lossPercent > 0 ? CLIENT_RETRIES : undefined)
    const heartbeatHops = running.map((node): Hop => [leader, node])
    const isElecting = [...cluster.flights.values()].some(({ message }) =>
      ELECTION_MESSAGES.some((type) => type === message.type),
    )
    if (isSettled && !isElecting && !findStrain(cluster, heartbeatHops)) return repeats ?? tolerating(cause, ALONE)
    return counting(cause, {
      en: 'A node that misses heartbeats starts an election.',
      fr: 'Un nœud privé de heartbeats lance une élection.',
    })
  }
  if (!isSettled)
    return say(
      'degraded',
      `@${leader} is the leader, but some nodes do not follow it yet.`,
      `@${leader} est le leader, mais certains nœuds ne le suivent pas encore.`,
    )
  if (repeats) return repeats
  if (out)
    return say(
      'working',
      `${out.en}, but @${leader} is the leader, and accepts writes without consulting any other node.`,
      `${out.fr}, mais @${leader} est le leader et accepte les écritures sans consulter aucun autre nœud.`,
    )
  return say(
    'working',
    `@${leader} is the leader, and all ${members.length} nodes are running.`,
    `@${leader} est le leader, et les ${members.length} nœuds sont en marche.`,
  )
}
