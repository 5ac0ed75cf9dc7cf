// The rules that the log adds to Raft's election. The pattern has the five properties of the paper's figure 3.
import { maxLatencyMs } from '../../pattern-parts/topologies.ts'
import { RESPONSIVE_NODES } from '../common/elections.ts'
import type { ExerciseClaim } from '../exercise.ts'
import type { LogSettings } from './cluster.ts'
import {
  checksConsistency,
  copiesLeader,
  keepsMatchingEntries,
  sendsOwnLog,
  storesEntries,
} from './monitors/appendEntries.ts'
import { handlesRequests, respondsAfterCommit } from './monitors/clients.ts'
import { boundsCommitIndex, commitsOnMajority, commitsOwnTerm } from './monitors/commit.ts'
import { readsLogBack, savesLogFirst } from './monitors/disk.ts'
import { commitsInTime, followersLearnCommit, logsConverge, respondsInTime } from './monitors/progress.ts'
import { describesLastEntry, grantsDeservedVote, refusesOutdatedLog } from './monitors/restriction.ts'

/** The deadline of progress is counted in heartbeats. */
export const FAST_NETWORK = {
  ...RESPONSIVE_NODES,
  assumes: {
    en: `${RESPONSIVE_NODES.assumes.en} A round trip is shorter than the heartbeat interval.`,
    fr: `${RESPONSIVE_NODES.assumes.fr} Un aller-retour dure moins que l’intervalle de heartbeat.`,
  },
  promised: (settings: LogSettings) => 2 * maxLatencyMs(settings) < settings.heartbeatInterval,
}

export const claims: readonly ExerciseClaim<LogSettings>[] = [
  {
    id: 'describes-last-entry',
    kind: 'safety',
    title: { en: 'Candidates describe their log', fr: 'Un candidat décrit son journal' },
    sentence: {
      en: 'A candidate sends the index and the term of its last entry.',
      fr: 'Un candidat envoie l’index et le mandat de sa dernière entrée.',
    },
    failure: {
      en: 'In a `RequestVote`, `lastLogIndex` and `lastLogTerm` were missing, or did not describe the last entry of `node.raftLog`. Both are 0 for an empty log.',
      fr: 'Dans un `RequestVote`, `lastLogIndex` et `lastLogTerm` étaient absents, ou ne décrivaient pas la dernière entrée de `node.raftLog`. Tous deux valent 0 si le journal est vide.',
    },
    ...RESPONSIVE_NODES,
    monitor: () => describesLastEntry,
  },
  {
    id: 'refuses-outdated-log',
    kind: 'safety',
    title: { en: 'Election restriction', fr: 'Restriction d’élection' },
    sentence: {
      en: 'A server refuses a candidate whose log is less up to date than its own.',
      fr: 'Un serveur refuse un candidat dont le journal est moins à jour que le sien.',
    },
    failure: {
      en: 'A server voted for a candidate whose log was behind its own. Compare the terms of the last entries first, and the lengths only if those are equal.',
      fr: 'Un serveur a voté pour un candidat dont le journal était en retard sur le sien. Comparez d’abord les mandats des dernières entrées, puis les longueurs en cas d’égalité.',
    },
    ...RESPONSIVE_NODES,
    monitor: () => refusesOutdatedLog,
  },
  {
    id: 'grants-free-vote',
    kind: 'safety',
    title: { en: 'No vote is withheld', fr: 'Aucune voix n’est refusée à tort' },
    sentence: {
      en: 'A server votes for an up-to-date candidate of its current term, unless it has voted for another.',
      fr: 'Un serveur vote pour un candidat à jour de son mandat courant, sauf s’il a voté pour un autre.',
    },
    failure: {
      en: 'A server refused a candidate of its current term whose log was at least as up to date as its own, although it had not voted for another server.',
      fr: 'Un serveur a refusé un candidat de son mandat courant dont le journal était au moins aussi à jour que le sien, alors qu’il n’avait pas voté pour un autre serveur.',
    },
    ...RESPONSIVE_NODES,
    monitor: () => grantsDeservedVote,
  },
  {
    id: 'handles-requests',
    kind: 'liveness',
    title: { en: 'Requests are appended or redirected', fr: 'Chaque requête est ajoutée ou redirigée' },
    sentence: {
      en: 'A leader immediately appends a client’s command to its log, and any other server redirects the client.',
      fr: 'Un leader ajoute aussitôt la commande d’un client à son journal, et tout autre serveur redirige le client.',
    },
    failure: {
      en: 'A `request` was not handled. A leader must append its `command` to `node.raftLog`, with the current term. Any other server must send `redirect`, with the same `id` and `attempt`, and `node.leader`.',
      fr: 'Un message `request` n’a pas été traité. Un leader doit ajouter sa commande à `node.raftLog`, avec le mandat courant. Tout autre serveur doit envoyer `redirect`, avec les mêmes `id` et `attempt`, et `node.leader`.',
    },
    ...RESPONSIVE_NODES,
    monitor: () => handlesRequests,
  },
  {
    id: 'responds-after-commit',
    kind: 'safety',
    title: { en: 'No response before the commit', fr: 'Pas de réponse avant la validation' },
    sentence: {
      en: 'A client gets a response only once its command is committed.',
      fr: 'Un client ne reçoit de réponse qu’une fois sa commande validée.',
    },
    failure: {
      en: 'A server sent `response` for a command that was not among its entries up to `node.commitIndex`. That write could still be lost.',
      fr: 'Un serveur a envoyé `response` pour une commande absente de ses entrées jusqu’à `node.commitIndex`. Cette écriture pouvait encore être perdue.',
    },
    ...RESPONSIVE_NODES,
    monitor: () => respondsAfterCommit,
  },
  {
    id: 'responds-in-time',
    kind: 'liveness',
    title: { en: 'Clients get their response', fr: 'Les clients reçoivent leur réponse' },
    sentence: {
      en: 'A leader responds to each request whose command it has committed.',
      fr: 'Un leader répond à chaque requête dont il a validé la commande.',
    },
    failure: {
      en: 'A leader committed a command, but did not send `response` to its client in time. One step of `node.commitIndex` can cover several entries.',
      fr: 'Un leader a validé une commande, mais n’a pas envoyé `response` à son client dans le délai. `node.commitIndex` peut avancer de plusieurs entrées à la fois.',
    },
    ...FAST_NETWORK,
    monitor: respondsInTime,
  },
  {
    id: 'sends-own-log',
    kind: 'safety',
    title: { en: 'Leaders send their own log', fr: 'Un leader envoie son propre journal' },
    sentence: {
      en: 'Each AppendEntries agrees with the leader’s log and commit index.',
      fr: 'Chaque AppendEntries concorde avec le journal et le commit index du leader.',
    },
    failure: {
      en: 'An `AppendEntries` lacked a field, or did not agree with the leader’s log. Even a heartbeat needs `prevLogIndex`, that entry’s term in `prevLogTerm`, a list of the `entries` that follow it, and a `leaderCommit` no higher than `node.commitIndex`.',
      fr: 'Un `AppendEntries` était incomplet, ou ne concordait pas avec le journal du leader. Même un heartbeat doit porter `prevLogIndex`, le mandat de cette entrée dans `prevLogTerm`, une liste `entries` d’entrées qui la suivent, et un `leaderCommit` qui ne dépasse pas `node.commitIndex`.',
    },
    ...RESPONSIVE_NODES,
    monitor: () => sendsOwnLog,
  },
  {
    id: 'logs-converge',
    kind: 'liveness',
    title: { en: 'Logs converge', fr: 'Les journaux convergent' },
    sentence: {
      en: 'Once the faults end, every running server gets all the leader’s entries.',
      fr: 'Une fois les pannes terminées, chaque serveur en marche reçoit toutes les entrées du leader.',
    },
    failure: {
      en: 'A follower still lacked one of the leader’s entries at the deadline. After a rejection, the leader must try from an earlier index, and it must resend the entries that were lost.',
      fr: 'À la fin du délai, il manquait encore une entrée du leader à un follower. Après un rejet, le leader doit repartir d’un index antérieur, et il doit renvoyer les entrées perdues.',
    },
    ...FAST_NETWORK,
    monitor: logsConverge,
  },
  {
    id: 'checks-consistency',
    kind: 'safety',
    title: { en: 'Consistency check', fr: 'Contrôle de cohérence' },
    sentence: {
      en: 'A server accepts AppendEntries exactly when its term is current and the previous entry matches.',
      fr: 'Un serveur accepte un AppendEntries si et seulement si son mandat n’est pas périmé et que l’entrée précédente concorde.',
    },
    failure: {
      en: 'A server gave the wrong `success`. It must be true exactly when the message’s term is current and the entry at `prevLogIndex` has the term `prevLogTerm`, even for a heartbeat. Index 0 always matches.',
      fr: 'Un serveur s’est trompé dans `success`. Ce champ est vrai si et seulement si le mandat du message n’est pas périmé et que l’entrée `prevLogIndex` a le mandat `prevLogTerm`, même pour un heartbeat. L’index 0 concorde toujours.',
    },
    ...RESPONSIVE_NODES,
    monitor: () => checksConsistency,
  },
  {
    id: 'stores-entries',
    kind: 'safety',
    title: { en: 'Accepted entries are stored', fr: 'Les entrées acceptées sont conservées' },
    sentence: {
      en: 'A follower that accepts entries has them in its log, at the leader’s indexes.',
      fr: 'Un follower qui accepte des entrées les a dans son journal, aux mêmes index que le leader.',
    },
    failure: {
      en: 'A follower responded with `success: true`, but its log did not have the message’s entries right after `prevLogIndex`.',
      fr: 'Un follower a répondu `success: true`, mais son journal ne contenait pas les entrées du message juste après `prevLogIndex`.',
    },
    ...RESPONSIVE_NODES,
    monitor: () => storesEntries,
  },
  {
    id: 'copies-leader',
    kind: 'safety',
    title: { en: 'Followers copy the leader', fr: 'Les followers copient le leader' },
    sentence: {
      en: 'After a follower adds an entry, its log is a prefix of the leader’s.',
      fr: 'Quand un follower ajoute une entrée, son journal devient un préfixe de celui du leader.',
    },
    failure: {
      en: 'A follower added entries, but its log then held one that the leader does not have at that index. On a conflict, delete all the later entries too, and never append the same entry twice.',
      fr: 'Un follower a ajouté des entrées, mais son journal en contenait ensuite une que le leader n’a pas à cet index. En cas de conflit, supprimez aussi toutes les entrées suivantes, et n’ajoutez jamais deux fois la même.',
    },
    ...RESPONSIVE_NODES,
    monitor: () => copiesLeader,
  },
  {
    id: 'keeps-matching-entries',
    kind: 'safety',
    title: { en: 'Matching entries are kept', fr: 'Les entrées concordantes sont gardées' },
    sentence: {
      en: 'A follower deletes only entries that its leader does not have.',
      fr: 'Un follower ne supprime que des entrées que son leader n’a pas.',
    },
    failure: {
      en: 'A follower deleted an entry that did not conflict with the leader’s log. An old or duplicated `AppendEntries` must not shorten the log.',
      fr: 'Un follower a supprimé une entrée qui n’était pas en conflit avec le journal du leader. Un `AppendEntries` ancien ou dupliqué ne doit pas raccourcir le journal.',
    },
    ...RESPONSIVE_NODES,
    monitor: () => keepsMatchingEntries,
  },
  {
    id: 'commits-on-majority',
    kind: 'safety',
    title: { en: 'Commit by a majority', fr: 'Validation à la majorité' },
    sentence: {
      en: 'A leader commits an entry only once a majority has acknowledged it in the current term.',
      fr: 'Un leader ne valide une entrée que si une majorité l’a acquittée dans le mandat courant.',
    },
    failure: {
      en: 'A leader committed an entry before more than half of the servers had acknowledged it. Rejections, duplicates and responses from earlier terms do not count, and a late response says nothing about newer entries.',
      fr: 'Un leader a validé une entrée avant que plus de la moitié des serveurs l’aient acquittée. Les rejets, les doublons et les réponses des mandats précédents ne comptent pas, et une réponse tardive ne dit rien des entrées plus récentes.',
    },
    ...RESPONSIVE_NODES,
    monitor: commitsOnMajority,
  },
  {
    id: 'commits-own-term',
    kind: 'safety',
    title: { en: 'Current-term commit rule', fr: 'Règle de validation' },
    sentence: {
      en: 'A leader advances its commit index only to an entry of its own term.',
      fr: 'Un leader n’avance son commit index que jusqu’à une entrée de son propre mandat.',
    },
    failure: {
      en: 'A leader moved `node.commitIndex` to an entry that is not from its own term. Even if a majority has such an entry, a later leader can overwrite it (figure 8).',
      fr: 'Un leader a avancé `node.commitIndex` jusqu’à une entrée qui n’est pas de son mandat. Même présente sur une majorité, une telle entrée peut être écrasée par un futur leader (figure 8).',
    },
    ...RESPONSIVE_NODES,
    monitor: () => commitsOwnTerm,
  },
  {
    id: 'commits-in-time',
    kind: 'liveness',
    title: { en: 'Replicated entries are committed', fr: 'Les entrées répliquées sont validées' },
    sentence: {
      en: 'Once the faults end, a leader with a majority commits the entries of its term.',
      fr: 'Une fois les pannes terminées, un leader suivi par une majorité valide les entrées de son mandat.',
    },
    failure: {
      en: 'A majority had an entry of the leader’s term, but the leader did not commit it in time. Its own copy counts.',
      fr: 'Une majorité avait une entrée du mandat du leader, mais celui-ci ne l’a pas validée dans le délai. Sa propre copie compte.',
    },
    ...FAST_NETWORK,
    monitor: commitsInTime,
  },
  {
    id: 'bounds-commit-index',
    kind: 'safety',
    title: { en: 'Bounded commit index', fr: 'Commit index borné' },
    sentence: {
      en: 'A running server’s commit index never decreases, and a follower’s covers only entries that the leader has committed.',
      fr: 'Le commit index d’un serveur en marche ne recule jamais, et celui d’un follower ne couvre que des entrées validées par le leader.',
    },
    failure: {
      en: '`node.commitIndex` decreased, or covered an entry that the follower lacks or that the leader has not committed. Only raise it, after accepting a message, and no further than `leaderCommit` and that message’s last entry.',
      fr: '`node.commitIndex` a reculé, ou couvrait une entrée que le follower n’a pas ou que le leader n’a pas validée. Ne l’augmentez qu’après avoir accepté un message, sans dépasser ni `leaderCommit` ni la dernière entrée de ce message.',
    },
    ...RESPONSIVE_NODES,
    monitor: () => boundsCommitIndex,
  },
  {
    id: 'followers-learn-commit',
    kind: 'liveness',
    title: { en: 'Followers learn of commits', fr: 'Les followers apprennent les validations' },
    sentence: {
      en: 'Once the faults end, every running follower commits the entries that the leader commits.',
      fr: 'Une fois les pannes terminées, chaque follower en marche valide les entrées que valide le leader.',
    },
    failure: {
      en: 'A follower had a committed entry, but its `node.commitIndex` did not reach it in time. A heartbeat without entries also carries `leaderCommit`.',
      fr: 'Un follower avait une entrée validée, mais son `node.commitIndex` ne l’a pas atteinte dans le délai. Un heartbeat sans entrée porte lui aussi `leaderCommit`.',
    },
    ...FAST_NETWORK,
    monitor: followersLearnCommit,
  },
  {
    id: 'saves-log-first',
    kind: 'safety',
    title: { en: 'Entries are saved first', fr: 'Les entrées sont d’abord enregistrées' },
    sentence: {
      en: 'A server has an entry on disk before it acknowledges it or announces its commit.',
      fr: 'Un serveur a une entrée sur disque avant de l’acquitter ou d’annoncer sa validation.',
    },
    failure: {
      en: 'A follower acknowledged an entry, or a leader committed one, before it was in the record `log` on its disk. A crash could erase that copy.',
      fr: 'Un follower a acquitté une entrée, ou un leader en a validé une, avant de l’avoir écrite sur disque sous la clé `log`. Un crash pouvait effacer cette copie.',
    },
    ...RESPONSIVE_NODES,
    monitor: () => savesLogFirst,
  },
  {
    id: 'reads-log-back',
    kind: 'safety',
    title: { en: 'Recovery of the log', fr: 'Reprise du journal' },
    sentence: {
      en: 'A server starts with the log that is on its disk.',
      fr: 'Un serveur démarre avec le journal enregistré sur son disque.',
    },
    failure: {
      en: 'A server started with a `node.raftLog` that differed from `node.disk.log`. The disk may hold a log even at the first start. Without one, the log must be empty, with no placeholder at index 0.',
      fr: 'Un serveur a démarré avec un `node.raftLog` différent de `node.disk.log`. Le disque peut contenir un journal dès le premier démarrage. Sinon, le journal doit être vide, sans entrée factice à l’index 0.',
    },
    ...RESPONSIVE_NODES,
    monitor: () => readsLogBack,
  },
]

/** For the pattern's claims. */
export const failures = {
  'election-safety': {
    en: 'Two servers became the leader in the same term.',
    fr: 'Deux serveurs sont devenus leaders dans le même mandat.',
  },
  'leader-append-only': {
    en: 'A leader deleted or changed an entry of its own log.',
    fr: 'Un leader a supprimé ou modifié une entrée de son propre journal.',
  },
  'log-matching': {
    en: 'Two logs had an entry with the same index and term, but differed at that entry or before it.',
    fr: 'Deux journaux avaient une entrée de même index et de même mandat, mais différaient à cette entrée ou avant.',
  },
  'leader-completeness': {
    en: 'A server became the leader without an entry that was committed in an earlier term.',
    fr: 'Un serveur est devenu leader sans avoir une entrée validée lors d’un mandat précédent.',
  },
  'state-machine-safety': {
    en: 'Two servers committed different entries at the same index.',
    fr: 'Deux serveurs ont validé des entrées différentes au même index.',
  },
}
