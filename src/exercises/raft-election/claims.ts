// The rules of a Raft election. The claim of useful work is the pattern's own `a-leader-emerges`.
import type { ElectionSettings } from '../../patterns/leader-election/parameters.ts'
import type { Intervention } from '../../sim/intervention.ts'
import { ELECTS_ON_REQUEST, RESPONSIVE_NODES, SENDS_HEARTBEATS } from '../common/elections.ts'
import { sendsHeartbeats } from '../common/sendsHeartbeats.ts'
import type { ExerciseClaim } from '../exercise.ts'
import { readsDiskBack, savesTermFirst, savesVoteFirst } from './monitors/disk.ts'
import { electsOnTimeout, variesTimeout, waitsAfterVoting, waitsForTimeout } from './monitors/electionTimer.ts'
import { followsCurrentLeader, leadsByMajority, leadsOnMajority, rejectsOutdatedLeader } from './monitors/leadership.ts'
import { adoptsHigherTerm, incrementsTerm, respondsToRequests, usesHighestTerm } from './monitors/terms.ts'
import {
  becomesCandidate,
  electsOnRequest,
  grantsFreeVote,
  refusesSecondCandidate,
  requestsAllVotes,
  votesOnlyOnRequest,
} from './monitors/votes.ts'
import type { ProgramTrace } from './trace.ts'

/** These parameters change the rules that the built-in node follows. */
const ASSUMPTIONS = {
  ...RESPONSIVE_NODES,
  assumes: {
    en: `${RESPONSIVE_NODES.assumes.en} Votes are saved to disk, and Pre-Vote and CheckQuorum are off.`,
    fr: `${RESPONSIVE_NODES.assumes.fr} Les votes sont enregistrés sur disque, et Pre-Vote et CheckQuorum sont désactivés.`,
  },
  promised: ({ votesOnDisk, preVote, checkQuorum }: ElectionSettings) => votesOnDisk && !preVote && !checkQuorum,
}

const RANDOMIZED = {
  ...ASSUMPTIONS,
  assumes: {
    en: `${ASSUMPTIONS.assumes.en} Timeouts are randomized.`,
    fr: `${ASSUMPTIONS.assumes.fr} Les timeouts sont aléatoires.`,
  },
  promised: (settings: ElectionSettings) => ASSUMPTIONS.promised(settings) && settings.randomizedTimeouts,
}

/** The built-in node also refuses a candidate whose log is behind its own. */
const EMPTY_LOGS = {
  ...ASSUMPTIONS,
  assumes: {
    en: `${ASSUMPTIONS.assumes.en} The client sends no writes.`,
    fr: `${ASSUMPTIONS.assumes.fr} Le client n’envoie aucune écriture.`,
  },
  promised: (settings: ElectionSettings, _: string, interventions: readonly Intervention[]) =>
    ASSUMPTIONS.promised(settings) && settings.requestRate === 0 && interventions.every(({ kind }) => kind !== 'ask'),
}

export const claims: readonly ExerciseClaim<ElectionSettings>[] = [
  {
    id: 'leads-by-majority',
    kind: 'safety',
    title: { en: 'Election by a majority', fr: 'Élection à la majorité' },
    sentence: {
      en: 'A node acts as the leader of a term only after a majority of the nodes have voted for it in that term.',
      fr: 'Un nœud n’agit en leader d’un mandat qu’après avoir reçu les voix d’une majorité de nœuds dans ce mandat.',
    },
    failure: {
      en: 'A node acted as the leader without votes from more than half of the nodes in its current term. Refusals, duplicates and votes from earlier terms do not count.',
      fr: 'Un nœud a agi en leader sans avoir reçu les voix de plus de la moitié des nœuds dans son mandat courant. Les refus, les doublons et les voix des mandats précédents ne comptent pas.',
    },
    ...ASSUMPTIONS,
    monitor: leadsByMajority,
  },
  {
    id: 'saves-vote-first',
    kind: 'safety',
    title: { en: 'Votes are saved first', fr: 'Le vote est d’abord enregistré' },
    sentence: {
      en: 'A node has its term and its vote on disk before it grants a vote or requests votes for itself.',
      fr: 'Un nœud a son mandat et son vote sur disque avant d’accorder sa voix ou de solliciter celles des autres.',
    },
    failure: {
      en: 'A node granted a vote or sent `RequestVote` before the matching `currentTerm` and `votedFor` were on its disk. After a crash, it could vote again in the same term.',
      fr: 'Un nœud a accordé sa voix ou envoyé `RequestVote` avant d’avoir enregistré les valeurs correspondantes de `currentTerm` et `votedFor`. Après un crash, il pourrait revoter dans le même mandat.',
    },
    ...ASSUMPTIONS,
    monitor: () => savesVoteFirst,
  },
  {
    id: 'votes-only-on-request',
    kind: 'safety',
    title: { en: 'Votes match their requests', fr: 'Chaque vote correspond à une demande' },
    sentence: {
      en: 'A node grants its vote only to a candidate that has requested it for the same term.',
      fr: 'Un nœud n’accorde sa voix qu’à un candidat qui l’a sollicitée pour le même mandat.',
    },
    failure: {
      en: 'A node granted or recorded a vote although the request was not for its current term. A request from an older term must be refused, and leaves `node.votedFor` unchanged.',
      fr: 'Un nœud a accordé ou noté une voix alors que la demande ne concernait pas son mandat courant. Une demande issue d’un mandat plus ancien doit être refusée, sans modifier `node.votedFor`.',
    },
    ...ASSUMPTIONS,
    monitor: () => votesOnlyOnRequest,
  },
  {
    id: 'uses-highest-term',
    kind: 'safety',
    title: { en: 'Terms never go back', fr: 'Les mandats ne reculent jamais' },
    sentence: {
      en: 'Once a node has seen a term, it never sends a message with a lower one, even after a restart.',
      fr: 'Une fois qu’un nœud a vu un mandat, il n’envoie plus aucun message portant un mandat inférieur, même après un redémarrage.',
    },
    failure: {
      en: 'A node sent a message with a lower term than one that it had already sent or received.',
      fr: 'Un nœud a envoyé un message dont le mandat est inférieur à un mandat qu’il avait déjà envoyé ou reçu.',
    },
    ...ASSUMPTIONS,
    monitor: () => usesHighestTerm,
  },
  {
    id: 'rejects-outdated-leader',
    kind: 'safety',
    title: { en: 'Outdated leaders are rejected', fr: 'Un leader dépassé est rejeté' },
    sentence: {
      en: 'A node never follows the sender of a heartbeat from an older term.',
      fr: 'Un nœud ne suit jamais l’expéditeur d’un heartbeat issu d’un mandat plus ancien.',
    },
    failure: {
      en: 'A node stepped down or changed its leader on receiving an `AppendEntries`, although the message came from an older term.',
      fr: 'Un nœud est redevenu follower ou a changé de leader à la réception d’un `AppendEntries`, alors que ce message venait d’un mandat plus ancien.',
    },
    ...ASSUMPTIONS,
    monitor: () => rejectsOutdatedLeader,
  },
  {
    id: 'responds-to-requests',
    kind: 'liveness',
    title: { en: 'Every request gets a response', fr: 'Chaque requête reçoit une réponse' },
    sentence: {
      en: 'A node responds immediately to each RequestVote and AppendEntries, even if it rejects it.',
      fr: 'Un nœud répond immédiatement à chaque message RequestVote ou AppendEntries, même s’il le rejette.',
    },
    failure: {
      en: 'A node did not respond to a `RequestVote` or an `AppendEntries`. Even a rejection needs a response, which tells the sender the current term.',
      fr: 'Un nœud n’a pas répondu à un message `RequestVote` ou `AppendEntries`. Même un rejet exige une réponse, qui indique le mandat courant à l’expéditeur.',
    },
    ...ASSUMPTIONS,
    monitor: () => respondsToRequests,
  },
  {
    id: 'elects-on-timeout',
    kind: 'liveness',
    title: { en: 'Election after a timeout', fr: 'Élection après un timeout' },
    sentence: {
      en: 'A follower or a candidate starts an election if, for the maximum election timeout, it has granted no vote and received no heartbeat from the current leader.',
      fr: 'Un follower ou un candidat lance une élection s’il n’a accordé aucune voix ni reçu de heartbeat du leader actuel pendant le timeout d’élection maximal.',
    },
    failure: {
      en: 'A follower or a candidate did not start an election within `electionTimeoutMax`. Its election timer must always be running, even after a change of state. Refusing a vote or receiving an outdated heartbeat must not restart it.',
      fr: 'Un follower ou un candidat n’a pas lancé d’élection dans le délai `electionTimeoutMax`. Son temporisateur d’élection doit toujours être actif, même après un changement d’état. Ni un refus de vote ni un heartbeat périmé ne doivent le relancer.',
    },
    ...ASSUMPTIONS,
    monitor: electsOnTimeout,
  },
  {
    id: 'waits-after-voting',
    kind: 'safety',
    title: { en: 'Voters give the candidate time', fr: 'Les votants laissent du temps au candidat' },
    sentence: {
      en: 'After granting a vote, a node waits for an election timeout before it starts an election, unless an operator asks for one.',
      fr: 'Après avoir accordé sa voix, un nœud attend un timeout d’élection avant de se porter candidat, sauf si un opérateur le lui demande.',
    },
    failure: {
      en: 'A node started an election less than `electionTimeoutMin` after granting its vote. Granting a vote must restart the election timer.',
      fr: 'Un nœud a lancé une élection moins de `electionTimeoutMin` après avoir accordé sa voix. Chaque vote accordé doit relancer le temporisateur d’élection.',
    },
    ...ASSUMPTIONS,
    monitor: waitsAfterVoting,
  },
  {
    ...ELECTS_ON_REQUEST,
    sentence: {
      en: 'A follower or a candidate that is asked to start an election immediately requests votes for a new term.',
      fr: 'Un follower ou un candidat à qui l’on demande de lancer une élection sollicite immédiatement des voix pour un nouveau mandat.',
    },
    failure: {
      en: 'A follower or a candidate received `startElection`, but did not send `RequestVote` for a new term.',
      fr: 'Un follower ou un candidat a reçu `startElection`, mais n’a pas envoyé `RequestVote` pour un nouveau mandat.',
    },
    ...ASSUMPTIONS,
    monitor: () => electsOnRequest,
  },
  {
    id: 'adopts-higher-term',
    kind: 'liveness',
    title: { en: 'Higher terms are adopted', fr: 'Un mandat supérieur est adopté' },
    sentence: {
      en: 'A node that receives a higher term immediately adopts it, clears its vote and becomes a follower.',
      fr: 'Un nœud qui reçoit un mandat supérieur l’adopte immédiatement, efface son vote et redevient follower.',
    },
    failure: {
      en: 'A node received a message with a higher term, but did not adopt that term, clear `node.votedFor` and become a follower. This rule also applies to responses.',
      fr: 'Un nœud a reçu un message portant un mandat supérieur, mais n’a pas adopté ce mandat, effacé `node.votedFor` et repris l’état de follower. Cette règle vaut aussi pour les réponses.',
    },
    ...ASSUMPTIONS,
    monitor: () => adoptsHigherTerm,
  },
  {
    id: 'increments-term',
    kind: 'safety',
    title: { en: 'One new term per election', fr: 'Un nouveau mandat par élection' },
    sentence: {
      en: 'Only a candidate starts a new term, which follows the highest one that it has seen.',
      fr: 'Seul un candidat ouvre un nouveau mandat, qui suit le plus élevé qu’il a vu.',
    },
    failure: {
      en: 'A node skipped a term, or started a new one without sending `RequestVote`.',
      fr: 'Un nœud a sauté un mandat, ou en a ouvert un nouveau sans envoyer `RequestVote`.',
    },
    ...ASSUMPTIONS,
    monitor: () => incrementsTerm,
  },
  {
    id: 'waits-for-timeout',
    kind: 'safety',
    title: { en: 'No early election', fr: 'Pas d’élection prématurée' },
    sentence: {
      en: 'Unless an operator asks for one, a node starts an election only after a full election timeout, and never while it is the leader.',
      fr: 'Sauf demande d’un opérateur, un nœud ne lance une élection qu’après un timeout d’élection complet, et jamais tant qu’il est leader.',
    },
    failure: {
      en: 'A node started an election while it was the leader, or less than `electionTimeoutMin` after its start, its previous election or a heartbeat from the current leader.',
      fr: 'Un nœud a lancé une élection alors qu’il était leader, ou moins de `electionTimeoutMin` après son démarrage, son élection précédente ou un heartbeat du leader actuel.',
    },
    ...ASSUMPTIONS,
    monitor: waitsForTimeout,
  },
  {
    id: 'varies-timeout',
    kind: 'safety',
    title: { en: 'Randomized timeouts', fr: 'Timeouts aléatoires' },
    sentence: {
      en: 'A node picks a new random timeout for each election.',
      fr: 'Un nœud tire un nouveau timeout au hasard pour chaque élection.',
    },
    failure: {
      en: 'A candidate used almost the same timeout ten times. Pick a new one from the whole range each time, or the same split vote can repeat for ever.',
      fr: 'Un candidat a utilisé dix fois presque le même timeout. Tirez-en un nouveau à chaque fois, dans tout l’intervalle : sinon, le même partage des voix peut se répéter indéfiniment.',
    },
    ...RANDOMIZED,
    monitor: variesTimeout,
  },
  {
    id: 'becomes-candidate',
    kind: 'liveness',
    title: { en: 'Candidates vote for themselves', fr: 'Un candidat vote pour lui-même' },
    sentence: {
      en: 'A node that requests votes is a candidate in that term, and has voted for itself.',
      fr: 'Un nœud qui sollicite des voix est candidat pour ce mandat, et a voté pour lui-même.',
    },
    failure: {
      en: "A node sent `RequestVote`, but `node.state` was not `'candidate'`, `node.votedFor` was not its own id, or `node.term` was not the term of the request.",
      fr: "Un nœud a envoyé `RequestVote`, mais `node.state` ne valait pas `'candidate'`, `node.votedFor` n’était pas son identifiant, ou `node.term` n’était pas le mandat de la demande.",
    },
    ...ASSUMPTIONS,
    monitor: () => becomesCandidate,
  },
  {
    id: 'requests-all-votes',
    kind: 'liveness',
    title: { en: 'Every vote is requested', fr: 'Toutes les voix sont sollicitées' },
    sentence: {
      en: 'A candidate immediately requests a vote from every other node.',
      fr: 'Un candidat sollicite immédiatement la voix de chacun des autres nœuds.',
    },
    failure: {
      en: 'A candidate sent `RequestVote` to only some of the other nodes.',
      fr: 'Un candidat n’a envoyé `RequestVote` qu’à une partie des autres nœuds.',
    },
    ...ASSUMPTIONS,
    monitor: requestsAllVotes,
  },
  {
    id: 'grants-free-vote',
    kind: 'safety',
    title: { en: 'No vote is withheld', fr: 'Aucune voix n’est refusée à tort' },
    sentence: {
      en: 'A node grants its vote to a candidate of its current term, unless it has voted for another node.',
      fr: 'Un nœud accorde sa voix à un candidat de son mandat courant, sauf s’il a voté pour un autre nœud.',
    },
    failure: {
      en: 'A node refused a `RequestVote` for its current term, although it had not voted for another node. A repeated request from the same candidate is granted again.',
      fr: 'Un nœud a refusé un `RequestVote` de son mandat courant, alors qu’il n’avait pas voté pour un autre nœud. Si le même candidat répète sa demande, il obtient de nouveau la voix.',
    },
    ...EMPTY_LOGS,
    monitor: () => grantsFreeVote,
  },
  {
    id: 'refuses-second-candidate',
    kind: 'safety',
    title: { en: 'A second candidate is refused', fr: 'Un second candidat est refusé' },
    sentence: {
      en: 'A node that has voted refuses every other candidate of that term.',
      fr: 'Un nœud qui a voté refuse tous les autres candidats de ce mandat.',
    },
    failure: {
      en: 'A node granted a vote although it had already voted for another node in that term. A candidate’s vote for itself counts.',
      fr: 'Un nœud a accordé sa voix alors qu’il avait déjà voté pour un autre nœud dans ce mandat. Le vote d’un candidat pour lui-même compte.',
    },
    ...ASSUMPTIONS,
    monitor: () => refusesSecondCandidate,
  },
  {
    id: 'leads-on-majority',
    kind: 'liveness',
    title: { en: 'A majority is enough', fr: 'La majorité suffit' },
    sentence: {
      en: 'A candidate becomes the leader as soon as a majority of the nodes have voted for it.',
      fr: 'Un candidat devient leader dès qu’une majorité de nœuds ont voté pour lui.',
    },
    failure: {
      en: 'A candidate had the votes of more than half of the nodes, including its own, but did not become the leader.',
      fr: 'Un candidat avait les voix de plus de la moitié des nœuds, la sienne comprise, mais n’est pas devenu leader.',
    },
    ...ASSUMPTIONS,
    monitor: leadsOnMajority,
  },
  {
    ...SENDS_HEARTBEATS,
    failure: {
      en: 'A leader did not send `AppendEntries` to every other node on winning, or then let more than `heartbeatInterval` ms pass without one.',
      fr: 'Un leader n’a pas envoyé `AppendEntries` à tous les autres nœuds dès sa victoire, ou a ensuite laissé passer plus de `heartbeatInterval` ms sans le faire.',
    },
    ...ASSUMPTIONS,
    monitor: (settings) =>
      sendsHeartbeats<ProgramTrace>(settings, { heartbeat: 'AppendEntries', isFirstImmediate: true }),
  },
  {
    id: 'follows-current-leader',
    kind: 'liveness',
    title: { en: 'The current leader is followed', fr: 'Le leader actuel est suivi' },
    sentence: {
      en: 'A node that receives a heartbeat of its current term immediately follows the sender.',
      fr: 'Un nœud qui reçoit un heartbeat de son mandat courant suit immédiatement l’expéditeur.',
    },
    failure: {
      en: 'A node received `AppendEntries` for its current term, but did not become a follower with the sender in `node.leader`. A candidate must do so too.',
      fr: 'Un nœud a reçu un `AppendEntries` de son mandat courant, mais n’est pas devenu follower avec l’expéditeur dans `node.leader`. Un candidat doit le faire lui aussi.',
    },
    ...ASSUMPTIONS,
    monitor: () => followsCurrentLeader,
  },
  {
    id: 'saves-term-first',
    kind: 'safety',
    title: { en: 'Terms are saved first', fr: 'Le mandat est d’abord enregistré' },
    sentence: {
      en: 'A node has its current term and vote on disk before it sends a heartbeat, responds to one or refuses a vote.',
      fr: 'Un nœud a son mandat et son vote courants sur disque avant d’envoyer un heartbeat, d’y répondre ou de refuser sa voix.',
    },
    failure: {
      en: 'A node sent a message while `currentTerm` or `votedFor` on its disk was out of date. Adopting a higher term changes both.',
      fr: 'Un nœud a envoyé un message alors que `currentTerm` ou `votedFor` n’était pas à jour sur son disque. L’adoption d’un mandat supérieur modifie les deux.',
    },
    ...ASSUMPTIONS,
    monitor: () => savesTermFirst,
  },
  {
    id: 'reads-disk-back',
    kind: 'safety',
    title: { en: 'Recovery from disk', fr: 'Reprise à partir du disque' },
    sentence: {
      en: 'A node restarts with the term and the vote that are on its disk.',
      fr: 'Un nœud redémarre avec le mandat et le vote enregistrés sur son disque.',
    },
    failure: {
      en: 'A node restarted, but `node.term` and `node.votedFor` did not match the records on its disk.',
      fr: 'Un nœud a redémarré, mais `node.term` et `node.votedFor` ne correspondaient pas aux enregistrements de son disque.',
    },
    ...ASSUMPTIONS,
    monitor: () => readsDiskBack,
  },
]
