// The status of a Raft cluster: whether a majority is left, who leads it, and whether the clients can reach that leader.

import { counting, say, tolerating } from '../../pattern-api/say.ts'
import type { Present, Ruling, Status, StatusRules } from '../../pattern-api/status.ts'
import type { InterventionKind } from '../../sim/intervention.ts'
import type { NodeSnapshot } from '../../sim/replay/nodeSnapshot.ts'
import { US_PER_S } from '../../sim/time.ts'
import type { LocalizedText } from '../../text/localizedText.ts'
import { counted, toSentence } from '../../text/sentences.ts'
import { explainDamagedDisk, withDamage } from '../status/damageFold.ts'
import { absorbCopies, CLIENT_RETRIES, findMisledClient, findRepeatedWrites } from '../status/leaderClient.ts'
import { roundTripMs } from '../status/messaging.ts'
import { describeMissing, describeOut, membersOf } from '../status/obstacles.ts'
import { describeTooFew, largestGroup, majorityOf, promptPeers } from '../status/quorum.ts'
import { combineFolds, sinceLatestAction } from '../status/statusFolds.ts'
import { describeStrain, findStrain, type Hop, roundTrip, STRAINS, type Strain } from '../status/strain.ts'
import { electionsFold, successionFold, wipedLogsFold } from './succession.ts'
import { membershipFields, voterFields } from './trace.ts'

/** The status without a leader, if the heartbeat interval is 0. */
export const TIMERS_OFF: Status = say(
  null,
  'There is no working leader. This run’s settings turn the timers off. Use a node’s “Start an election” action.',
  'Aucun leader n’est en fonction. Les paramètres de cette exécution désactivent les temporisateurs. Choisissez «\u00a0Lancer une élection\u00a0» dans le menu d’un nœud.',
)

interface RaftOptions {
  /** The servers' role, and what the pattern calls them, in the plural. */
  readonly role: string
  readonly noun: LocalizedText
  readonly settings: {
    readonly preVote: boolean
    readonly checkQuorum: boolean
    readonly heartbeatInterval: number
    readonly electionTimeoutMax: number
    readonly latency: number
    readonly requestRate: number
    readonly sessions?: boolean
  }
  readonly randomizedTimeouts: boolean
  /** True if clients send reads that a leader answers without asking the others. */
  readonly hasLocalReads: boolean
  /** The index of the last entry in a node's log. */
  lastIndexOf(node: NodeSnapshot | undefined): number
}

const fold = withDamage(
  combineFolds({ succession: successionFold, elections: sinceLatestAction(electionsFold), wiped: wipedLogsFold }),
)

type Folded = typeof fold.start

/** After this many elections with no new fault, a leader must last a while to count as stable. */
const UNSTABLE = { elections: 3, forUs: 10 * US_PER_S }
const LOST_ENTRY = { en: 'at least one committed entry was lost', fr: 'au moins une entrée validée a été perdue' }
const ONLY_TIMERS = {
  en: 'Raft only uses clocks for its timers, never to order entries',
  fr: 'Raft n’utilise les horloges que pour ses temporisateurs, jamais pour ordonner les entrées',
}
const KNOWN_ENTRY = {
  en: 'a follower ignores an entry that it already has',
  fr: 'un follower ignore une entrée qu’il a déjà',
}
const REASONS: Partial<Record<InterventionKind, LocalizedText>> = {
  skew: ONLY_TIMERS,
  drift: ONLY_TIMERS,
  traffic: {
    en: 'the leader sends each entry without waiting for the previous commit',
    fr: 'le leader envoie chaque entrée sans attendre le commit précédent',
  },
}

interface Cluster extends Present<Folded>, RaftOptions {
  readonly servers: readonly string[]
  /** Those that are running. */
  readonly clients: readonly string[]
  /** The running servers that consider themselves the leader, with the latest term first. */
  readonly leaders: readonly string[]
  readonly strain: Strain | undefined
}

export function raftStatus(options: RaftOptions): StatusRules<Folded> {
  return {
    fold,
    examines: [...STRAINS, 'duplicate'],
    absorbs: (kind, node = '', present) =>
      kind === 'duplicate'
        ? absorbCopies(present, { reason: KNOWN_ENTRY, recognizesRequests: options.settings.sessions === true })
        : (REASONS[kind] ?? findDiskReason(kind, node, present.folded)),
    findLoss: ({ folded }) => (folded.violated.includes('leader-completeness') ? LOST_ENTRY : undefined),
    status(present) {
      const servers = membersOf(present, options.role)
      const clients = membersOf(present, 'client').filter(present.isRunning)
      const leaders = servers
        .filter((node) => present.isRunning(node) && present.nodes[node]?.state === 'leader')
        .sort((a, b) => termOf(present, b) - termOf(present, a))
      const strain = findStrain(present, [...servers, ...clients])
      const cluster = { ...present, ...options, servers, clients, leaders, strain }
      const leader = leaders.find((node) => hasMajority(cluster, node) && rivalsOf(cluster, node).length === 0)
      return leader ? withLeader(cluster, leader) : withoutLeader(cluster)
    },
  }
}

/** Says why a damaged disk does no harm. A server's first record, which corruption hits, is its term. */
function findDiskReason(kind: InterventionKind, node: string, folded: Folded): LocalizedText | undefined {
  if (kind !== 'diskLose' && kind !== 'diskCorrupt') return undefined
  const afterRestart =
    kind === 'diskLose'
      ? { en: `@${node} has copied the log back from the leader`, fr: `@${node} a recopié le journal du leader` }
      : {
          en: `@${node} only forgot its term, which every heartbeat carries`,
          fr: `@${node} n’a oublié que son mandat, que chaque heartbeat rappelle`,
        }
  return explainDamagedDisk(folded, node, afterRestart)
}

/** The configuration in the server's own log. */
function membersFor({ nodes, folded, servers }: Cluster, server: string): readonly string[] {
  return membershipFields.of(nodes[server]).members ?? folded.succession.members ?? servers
}

function groupOf(cluster: Cluster, server: string): string[] {
  return membersFor(cluster, server).filter((other) => cluster.canTalk(server, other))
}

function hasMajority(cluster: Cluster, server: string, voters = groupOf(cluster, server)): boolean {
  return voters.length >= majorityOf(membersFor(cluster, server).length)
}

const termOf = ({ nodes }: Present<Folded>, server: string) => voterFields.of(nodes[server]).term ?? 0

/** The servers within its reach that have a higher term. */
function rivalsOf(cluster: Cluster, server: string): string[] {
  return groupOf(cluster, server).filter((other) => termOf(cluster, other) > termOf(cluster, server))
}

/** Describes a leader that still has a majority in its term, and so commits until a rival's higher term reaches it. */
function describeChallengedLeader(cluster: Cluster): LocalizedText | undefined {
  const { count, at } = cluster.folded.elections
  for (const leader of cluster.leaders) {
    const rivals = rivalsOf(cluster, leader)
    const followers = groupOf(cluster, leader).filter((server) => !rivals.includes(server))
    if (!hasMajority(cluster, leader, followers)) continue
    if (count >= UNSTABLE.elections && cluster.t - at < UNSTABLE.forUs)
      return {
        en: 'A leader is elected and deposed again and again.',
        fr: 'Les leaders sont élus puis destitués, les uns après les autres.',
      }
    return {
      en: `@${leader} still leads, but @${rivals[0]} has a higher term.`,
      fr: `@${leader} est encore leader, mais @${rivals[0]} a un mandat plus élevé.`,
    }
  }
  return undefined
}

function canWinInTime(cluster: Cluster, server: string): boolean {
  const { latency, electionTimeoutMax } = cluster.settings
  const isQuick = (other: string) =>
    other === server || roundTripMs(cluster, latency, server, other) < electionTimeoutMax
  return hasMajority(cluster, server, groupOf(cluster, server).filter(isQuick))
}

function withoutLeader(cluster: Cluster): Status {
  const { servers, clients, leaders, canTalk, noun, settings, strain } = cluster
  const electable = servers.filter((server) => hasMajority(cluster, server))
  const members = membersFor(cluster, leaders[0] ?? electable[0] ?? servers.find(cluster.isRunning) ?? '')
  const needed = majorityOf(members.length)
  const group = largestGroup(cluster, members)
  const voters = group.length
  const reader = leaders.find((leader) => cluster.hasLocalReads && clients.some((client) => canTalk(client, leader)))
  if (reader)
    return say(
      'partly-down',
      `@${reader} has lost its majority and cannot commit, but it still answers reads, which may be stale.`,
      `@${reader} a perdu sa majorité et ne valide plus rien, mais répond encore aux lectures, qui peuvent être périmées.`,
    )
  if (electable.length === 0) {
    const { en, fr } = describeTooFew(cluster, members, voters, noun)
    return leaders.length > 0
      ? say('stopped', `${en}, and a commit needs ${needed}.`, `${fr}, et il en faut ${needed} pour un commit.`)
      : say(
          'stopped',
          `${en}, and an election needs ${needed} votes.`,
          `${fr}, et il faut ${needed} voix pour élire un leader.`,
        )
  }
  if (!clients.some((client) => electable.some((server) => canTalk(client, server))))
    return say(
      'stopped',
      `The ${noun.en} that have a majority are cut off from the ${clients.length > 1 ? 'clients' : 'client'}, so nothing commits.`,
      `Les ${noun.fr} qui ont la majorité sont coupés ${clients.length > 1 ? 'des clients' : 'du client'}, donc aucune requête n’aboutit.`,
    )
  const stuck = leaders.find((leader) => blocksElections(cluster, leader))
  if (stuck)
    return say(
      strain ? null : 'stopped',
      `The leader, @${stuck}, gets too few replies to commit. Without CheckQuorum it stays, and its heartbeats prevent an election.`,
      `Le leader, @${stuck}, reçoit trop peu de réponses pour un commit. Sans CheckQuorum il reste en place, et ses heartbeats empêchent toute élection.`,
    )
  const electing = strain || isPartlyConnected(cluster) ? null : 'degraded'
  const { leader = '', rival, rivalSide } = cluster.folded.succession
  // If a majority was on the rival's side, it is the leader that was away, and Pre-Vote would have changed nothing.
  const wasAway = members.filter((server) => rivalSide.includes(server)).length < needed
  if (rival && wasAway && !settings.preVote && canTalk(rival, leader) && !findStrain(cluster, [[leader, rival]]))
    return say(
      cluster.randomizedTimeouts ? electing : null,
      `@${rival} is back with a higher term, so @${leader} steps down. Without Pre-Vote, even a failed election raises the term.`,
      `@${rival} revient avec un mandat plus élevé, donc @${leader} perd sa place de leader. Sans Pre-Vote, même une candidature ratée augmente le mandat.`,
    )
  const challenged = describeChallengedLeader(cluster)
  if (strain) {
    const missing = members.filter((server) => !group.includes(server))
    const out = missing.length > 0 && describeMissing(cluster, missing, members.length, noun)
    const { en, fr } = toSentence(describeStrain(strain, out))
    if (challenged) return say(null, `${en} ${challenged.en}`, `${fr} ${challenged.fr}`)
    if (electable.some((server) => canWinInTime(cluster, server)))
      return say(null, `${en} There is no working leader.`, `${fr} Aucun leader n’est en fonction.`)
    const why = {
      en: 'a round trip outlasts the election timeout',
      fr: 'un aller-retour dépasse le timeout d’élection',
    }
    return say(null, `${en} There is no leader, as ${why.en}.`, `${fr} Il n’y a pas de leader, car ${why.fr}.`)
  }
  const candidates = servers.filter((server) => cluster.nodes[server]?.state === 'candidate')
  const isIdle = settings.heartbeatInterval === 0 && candidates.length === 0
  if (challenged) return say(cluster.randomizedTimeouts && !isIdle ? electing : null, challenged.en, challenged.fr)
  if (isIdle) return TIMERS_OFF
  if (!cluster.randomizedTimeouts)
    return say(
      null,
      'There is no working leader. Without randomized timeouts, candidates may keep splitting the vote.',
      'Aucun leader n’est en fonction. Sans timeouts aléatoires, les candidats risquent de se partager les voix sans fin.',
    )
  const [en, fr] =
    voters < members.length
      ? [
          `${voters} of ${members.length} ${noun.en} can still vote, which is enough`,
          `${voters} ${noun.fr} sur ${members.length} peuvent encore voter, ce qui suffit`,
        ]
      : [`It takes ${needed} votes`, `Il faut ${needed} voix`]
  return say(
    electing,
    `There is no working leader. ${en} to elect one.`,
    `Aucun leader n’est en fonction. ${fr} pour en élire un.`,
  )
}

/** True if the followers that a leader without a majority still reaches will never vote for anyone else. */
function blocksElections(cluster: Cluster, leader: string): boolean {
  const { servers, settings, isRunning, canSend } = cluster
  if (settings.checkQuorum || hasMajority(cluster, leader)) return false
  const isLoyal = (server: string) => canSend(leader, server)
  const others = servers.filter((server) => isRunning(server) && !isLoyal(server))
  const canWin = (server: string) =>
    hasMajority(
      cluster,
      server,
      groupOf(cluster, server).filter((voter) => !isLoyal(voter)),
    )
  return !others.some(canWin) && findDisruptor(cluster, leader) === undefined
}

/** Returns a server that misses the heartbeats. Without Pre-Vote or CheckQuorum, it deposes the leader with its higher terms. */
function findDisruptor({ servers, settings, canSend }: Cluster, leader: string): string | undefined {
  if (settings.preVote || settings.checkQuorum || settings.heartbeatInterval === 0) return undefined
  const followers = servers.filter((server) => canSend(leader, server))
  return servers.find((server) => !followers.includes(server) && followers.some((other) => canSend(server, other)))
}

/** True if the winner of an election may be a server that the clients, or some voters, cannot reach. */
function isPartlyConnected({ faults, servers, clients, canTalk }: Cluster): boolean {
  const isPartlyReached = (client: string) =>
    servers.some((server) => canTalk(server, server) && !canTalk(client, server))
  return faults.cuts.length > 0 && clients.every(isPartlyReached)
}

function withLeader(cluster: Cluster, leader: string): Ruling {
  const { clients, canTalk, noun, strain, settings } = cluster
  const disruptor = findDisruptor(cluster, leader)
  if (disruptor)
    return say(
      null,
      `@${disruptor} misses the heartbeats of @${leader}. Without Pre-Vote, each election that it starts deposes the leader.`,
      `@${disruptor} ne reçoit pas les heartbeats de @${leader}. Sans Pre-Vote, chacune de ses candidatures destitue le leader.`,
    )
  const [stranded, ...alsoStranded] = clients.filter((client) => !canTalk(client, leader))
  if (stranded) return withStrandedClients(cluster, leader, stranded, alsoStranded.length + 1)
  const misled = findMisledClient(cluster, clients, leader, settings.requestRate)
  if (misled) return say(strain ? null : 'degraded', misled.en, misled.fr)
  const members = membersFor(cluster, leader)
  const missing = members.filter((server) => !canTalk(leader, server))
  const out = missing.length > 0 && describeMissing(cluster, missing, members.length, noun)
  const hops = [...members, ...clients].flatMap((node) => roundTrip(leader, node))
  const strained = strain && withStrain(cluster, leader, findStrain(cluster, hops) ?? strain, out)
  if (strained && strained.level !== 'working') return strained
  const { count, at } = cluster.folded.elections
  if (!strain && count >= UNSTABLE.elections && cluster.t - at < UNSTABLE.forUs)
    return say(
      null,
      `@${leader} is the leader, but timeouts have caused ${count} elections in a row.`,
      `@${leader} est le leader, mais des timeouts ont provoqué ${count} élections de suite.`,
    )
  const repeats = settings.sessions ? undefined : findRepeatedWrites(cluster, clients, leader, out)
  const unusual = findWipedFollower(cluster, leader) ?? repeats ?? strained
  if (unusual) return unusual
  if (out) return withMissingServers(cluster, leader, missing, members.length)
  return say(
    'working',
    `@${leader} is the leader, and all ${members.length} ${noun.en} are running.`,
    `@${leader} est le leader, et les ${members.length} ${noun.fr} sont en marche.`,
  )
}

function withStrain(cluster: Cluster, leader: string, strain: Strain, out: LocalizedText | false): Ruling {
  const cause = describeStrain(strain, out)
  const members = membersFor(cluster, leader)
  const needed = majorityOf(members.length)
  const followers = counted(needed - 1, ['# follower', '# followers'], ['# follower', '# followers'])
  const requestHops = cluster.clients.flatMap((client) => roundTrip(client, leader))
  const onRequests = findStrain(cluster, requestHops)
  if (!hasMajority(cluster, leader, promptPeers(cluster, leader, members)))
    return counting(cause, {
      en: `Commits need ${followers.en} besides the leader, @${leader}.`,
      fr: `Un commit exige ${followers.fr}, outre le leader @${leader}.`,
    })
  if (onRequests)
    return counting(describeStrain(onRequests, out), onRequests.lossPercent > 0 ? CLIENT_RETRIES : undefined)
  const heartbeatHops = members.map((server): Hop => [leader, server])
  if (!cluster.settings.preVote && findStrain(cluster, heartbeatHops))
    return counting(cause, {
      en: 'Without Pre-Vote, a follower that timed out would depose the leader.',
      fr: 'Sans Pre-Vote, un follower dont le timeout expirerait destituerait le leader.',
    })
  return tolerating(cause, {
    en: `the leader, @${leader}, commits with the fastest ${needed} of ${members.length}`,
    fr: `le leader, @${leader}, valide avec les ${needed} plus rapides sur ${members.length}`,
  })
}

function findWipedFollower(cluster: Cluster, leader: string): Status | undefined {
  const { nodes, folded, lastIndexOf } = cluster
  const total = lastIndexOf(nodes[leader])
  for (const server of groupOf(cluster, leader)) {
    const copied = lastIndexOf(nodes[server])
    if (
      folded.damagedDisks[server]?.readAt === undefined ||
      copied >= Math.min(total, folded.wiped.byServer[server] ?? 0)
    )
      continue
    const entries = counted(total, ['# entry', '# entries'], ['# entrée', '# entrées'])
    return say(
      'behind',
      `@${server} lost its log, and has copied ${copied} of ${entries.en} from the leader, @${leader}.`,
      `@${server} a perdu son journal. Le leader, @${leader}, a ${entries.fr}, et @${server} en a recopié ${copied}.`,
    )
  }
  return undefined
}

function withStrandedClients(cluster: Cluster, leader: string, client: string, count: number): Status {
  const who =
    count > 1
      ? { en: `${count} clients cannot`, fr: `${count} clients ne peuvent pas` }
      : { en: `@${client} cannot`, fr: `@${client} ne peut pas` }
  // Under strain, the leader may be replaced by one that they can reach. A former leader may still answer local reads.
  const mayChange = cluster.strain !== undefined || (cluster.hasLocalReads && cluster.leaders.length > 1)
  const status = count < cluster.clients.length ? 'partly-down' : 'stopped'
  return say(
    mayChange ? null : status,
    `${who.en} reach the leader, @${leader}, and only the leader can commit a request.`,
    `${who.fr} joindre le leader, @${leader}, qui seul peut valider une requête.`,
  )
}

function withMissingServers(cluster: Cluster, leader: string, missing: readonly string[], total: number): Status {
  const { nodes, noun, folded, leaders, lastIndexOf } = cluster
  const count = total - missing.length
  // A leader that was elected before the latest fault is no news.
  const isNew = folded.elections.count > 0 && missing.includes(folded.succession.previous ?? '')
  const lead = {
    en: `@${leader} is the ${isNew ? 'new ' : ''}leader, with ${count} of ${total} ${noun.en}.`,
    fr: `@${leader} est le ${isNew ? 'nouveau ' : ''}leader, avec ${count} ${noun.fr} sur ${total}.`,
  }
  const withLead = (en: string, fr: string) => say('working', `${lead.en} ${en}`, `${lead.fr} ${fr}`)
  const deposed = leaders.find((other) => other !== leader)
  if (deposed)
    return withLead(
      `@${deposed} still acts as one, but cannot commit.`,
      `@${deposed} se croit encore leader, mais ne peut rien valider.`,
    )
  if (count === majorityOf(total))
    return withLead('One more crash would stop the cluster.', 'Une panne de plus arrêterait le cluster.')
  const [absent = ''] = missing
  const lag = nodes[absent]?.status === 'crashed' ? 0 : lastIndexOf(nodes[leader]) - lastIndexOf(nodes[absent])
  const needed = majorityOf(total)
  if (lag <= 0) return withLead(`A commit needs only ${needed}.`, `Il n’en faut que ${needed} pour un commit.`)
  const out = describeOut(cluster, absent)
  const entries = counted(lag, ['# entry', '# entries'], ['# entrée', '# entrées'])
  return withLead(`${out.en}, and lacks ${entries.en}.`, `${out.fr}, avec ${entries.fr} de retard.`)
}
