// Lists the kinds of question and their cases, without loading their code. Links and progress store these ids.
import type { LocalizedText } from '../text/localizedText.ts'
import type { Kind } from './kind.ts'

export interface PracticeCard {
  readonly id: string
  readonly pattern: string
  readonly title: LocalizedText
  /** A case's title can give the answer away, so a student sees it only afterwards. */
  readonly cases: readonly { readonly id: string; readonly title: LocalizedText }[]
  load(): Promise<Kind>
}

const titled = (id: string, en: string, fr: string) => ({ id, title: { en, fr } })

export const practiceCards: readonly PracticeCard[] = [
  {
    ...titled('timestamps', 'Which timestamps do the events get?', 'Quelles sont les estampilles des événements ?'),
    pattern: 'logical-clocks',
    cases: [
      titled('receiver-behind', 'Lamport clocks, receiver behind', 'Horloges de Lamport, récepteur en retard'),
      titled('receiver-ahead', 'Lamport clocks, receiver ahead', 'Horloges de Lamport, récepteur en avance'),
      titled('vectors', 'Vector clocks', 'Horloges vectorielles'),
      titled('relay', 'Vector clocks, through a third node', 'Horloges vectorielles, via un troisième nœud'),
      titled('concurrency', 'Concurrent events', 'Événements concurrents'),
    ],
    load: async () => (await import('./kinds/timestamps.ts')).timestamps,
  },
  {
    ...titled('broadcasts', 'Which broadcasts are held back?', 'Quelles diffusions sont retenues ?'),
    pattern: 'logical-clocks',
    cases: [
      titled('dependency', 'A reply that overtakes its question', 'Une réponse qui double sa question'),
      titled('gap', 'Two messages from one sender', 'Deux messages d’un même émetteur'),
      titled('concurrent', 'Concurrent messages', 'Des messages concurrents'),
    ],
    load: async () => (await import('./kinds/broadcasts.ts')).broadcasts,
  },
  {
    ...titled('round-trip', 'How far off is the clock?', 'De combien l’horloge est-elle décalée ?'),
    pattern: 'physical-clocks',
    cases: [
      titled('cristian', 'Half of the round trip', 'La moitié de l’aller-retour'),
      titled('minimum', 'A known minimum travel time', 'Un temps de trajet minimal connu'),
      titled('ntp', 'The server’s processing time', 'Le temps de traitement du serveur'),
      titled('client-ahead', 'A client that is ahead', 'Un client en avance'),
    ],
    load: async () => (await import('./kinds/roundTrip.ts')).roundTrip,
  },
  {
    ...titled('snapshot', 'What does the snapshot contain?', 'Que contient le snapshot ?'),
    pattern: 'distributed-snapshot',
    cases: [
      titled('in-transit', 'A cut with messages in transit', 'Une coupe avec des messages en transit'),
      titled('orphan', 'A cut with an orphan message', 'Une coupe avec un message orphelin'),
      titled('before-recording', 'A transfer before the first marker', 'Un virement avant le premier marqueur'),
      titled('behind-marker', 'A transfer behind a marker', 'Un virement derrière un marqueur'),
    ],
    load: async () => (await import('./kinds/snapshot.ts')).snapshot,
  },
  {
    ...titled('deferrals', 'Who enters the critical section first?', 'Qui entre en premier en section critique ?'),
    pattern: 'mutual-exclusion',
    cases: [
      titled('sent-first', 'Timestamps, not real time', 'Les estampilles, pas le temps réel'),
      titled('lost-tie', 'A tie with a lower id', 'Égalité avec un identifiant plus petit'),
      titled('won-tie', 'A tie with a higher id', 'Égalité avec un identifiant plus grand'),
      titled('occupied', 'A peer that is already inside', 'Un pair déjà en section critique'),
    ],
    load: async () => (await import('./kinds/deferrals.ts')).deferrals,
  },
  {
    ...titled('quorums', 'What may a quorum read return?', 'Que peut renvoyer une lecture par quorum ?'),
    pattern: 'quorum-store',
    cases: [
      titled('too-small', 'Quorums that are too small', 'Des quorums trop petits'),
      titled('equal', 'R + W equals N', 'R + W égale N'),
      titled('uneven', 'An overlap without two majorities', 'Un recoupement sans deux majorités'),
      titled('failed-write', 'A write that misses its quorum', 'Une écriture sans quorum'),
      titled('crashes', 'Quorums of different sizes', 'Des quorums de tailles différentes'),
    ],
    load: async () => (await import('./kinds/quorums.ts')).quorums,
  },
  {
    ...titled('histories', 'Is the history linearizable?', 'L’historique est-il linéarisable ?'),
    pattern: 'consistency-models',
    cases: [
      titled('overlap', 'Operations that overlap', 'Des opérations qui se chevauchent'),
      titled('stale-read', 'A stale read', 'Une lecture obsolète'),
      titled('two-keys', 'Two writers who miss each other', 'Deux écritures qui s’ignorent'),
      titled('long-fork', 'A long fork', 'Un long fork'),
    ],
    load: async () => (await import('./kinds/histories.ts')).histories,
  },
  {
    ...titled('bucket', 'Which requests does the bucket reject?', 'Quelles requêtes le seau rejette-t-il ?'),
    pattern: 'rate-limiter',
    cases: [
      titled('burst', 'A burst on a full bucket', 'Une rafale sur un seau plein'),
      titled('pause', 'A long pause', 'Une longue pause'),
      titled('fractions', 'Fractions of a token', 'Des fractions de jeton'),
      titled('after-rejection', 'After a rejection', 'Après un rejet'),
    ],
    load: async () => (await import('./kinds/bucket.ts')).bucket,
  },
  {
    ...titled('calls', 'Which calls does the breaker let through?', 'Quels appels le disjoncteur laisse-t-il passer ?'),
    pattern: 'circuit-breaker',
    cases: [
      titled('minimum', 'Too few calls to judge', 'Trop peu d’appels pour juger'),
      titled('sliding', 'The window slides', 'La fenêtre glisse'),
      titled('failed-probe', 'A failed probe', 'Un appel de test en échec'),
      titled('recovery', 'A fresh window after recovery', 'Une fenêtre vide après le rétablissement'),
    ],
    load: async () => (await import('./kinds/calls.ts')).calls,
  },
  {
    ...titled('offsets', 'Where does the consumer resume?', 'Où le consommateur reprend-il ?'),
    pattern: 'partitioned-log',
    cases: [
      titled('up-to-date', 'An up-to-date commit', 'Un commit à jour'),
      titled('uncommitted', 'Processed but not committed', 'Traité, mais pas validé'),
      titled('commit-first', 'Committed but not processed', 'Validé, mais pas traité'),
      titled('lost-commit', 'A lost commit', 'Un commit perdu'),
    ],
    load: async () => (await import('./kinds/offsets.ts')).offsets,
  },
  {
    ...titled('vote', 'Who gets the vote?', 'Qui obtient le vote ?'),
    pattern: 'consensus',
    cases: [
      titled('new-term', 'A new term, a new vote', 'Nouveau mandat, nouveau vote'),
      titled('shorter', 'The same last term, but shorter', 'Même dernier mandat, mais plus court'),
      titled('older-but-longer', 'Older but longer', 'Plus ancien, mais plus long'),
      titled('newer-but-shorter', 'Newer but shorter', 'Plus récent, mais plus court'),
      titled('already-voted', 'A vote already cast', 'Un vote déjà accordé'),
      titled('stale-term', 'A candidate from an earlier term', 'Un candidat d’un mandat passé'),
      titled('same-term', 'The same term, and no vote yet', 'Même mandat, sans avoir encore voté'),
      titled('repeated', 'A repeated request', 'Une demande répétée'),
    ],
    load: async () => (await import('./kinds/vote.ts')).vote,
  },
  {
    ...titled('append', 'What does AppendEntries do to the log?', 'Que devient le journal après AppendEntries ?'),
    pattern: 'consensus',
    cases: [
      titled('gap', 'A missing entry', 'Une entrée manquante'),
      titled('conflict', 'Conflicting entries', 'Des entrées en conflit'),
      titled('mismatch', 'Another term at prevLogIndex', 'Un autre mandat à prevLogIndex'),
      titled('delayed', 'A delayed message', 'Un message retardé'),
      titled('stale-term', 'A leader from an earlier term', 'Un leader d’un mandat passé'),
      titled('overlap', 'Some entries already present', 'Des entrées déjà présentes'),
    ],
    load: async () => (await import('./kinds/append.ts')).append,
  },
  {
    ...titled('election', 'Who could be elected?', 'Qui pourrait être élu ?'),
    pattern: 'consensus',
    cases: [
      titled('same-term', 'The same last term', 'Le même dernier mandat'),
      titled('longest-loses', 'The longest log cannot win', 'Le plus long journal ne peut pas gagner'),
      titled('good-enough', 'Not the best log, but good enough', 'Pas le meilleur journal, mais assez à jour'),
    ],
    load: async () => (await import('./kinds/election.ts')).election,
  },
  {
    ...titled('commit', 'Which entries are committed?', 'Quelles entrées sont validées ?'),
    pattern: 'consensus',
    cases: [
      titled('bare-majority', 'A bare majority', 'Une majorité tout juste atteinte'),
      titled('earlier-term', 'An earlier term’s entry on a majority', 'Une entrée d’un mandat passé sur une majorité'),
      titled('indirect', 'Committed by a later entry', 'Validée par une entrée ultérieure'),
      titled('other-term', 'The same index, another term', 'Même index, autre mandat'),
    ],
    load: async () => (await import('./kinds/commit.ts')).commit,
  },
  {
    ...titled('proposal', 'Which value is proposed?', 'Quelle valeur est proposée ?'),
    pattern: 'paxos',
    cases: [
      titled('one-report', 'A reported value', 'Une valeur signalée'),
      titled('unreported', 'A value that is not reported', 'Une valeur qui n’est pas signalée'),
      titled('two-values', 'Two reported values', 'Deux valeurs signalées'),
      titled('outbid', 'A higher promise', 'Une promesse plus élevée'),
    ],
    load: async () => (await import('./kinds/proposal.ts')).proposal,
  },
  {
    ...titled('locks', 'Who waits for a lock, and who aborts?', 'Qui attend un verrou, et qui est annulé ?'),
    pattern: 'two-phase-locking',
    cases: [
      titled('wait-die', 'Conflicts under wait-die', 'Des conflits avec wait-die'),
      titled('wound-wait', 'Conflicts under wound-wait', 'Des conflits avec wound-wait'),
      titled('released', 'A lock that has been released', 'Un verrou déjà libéré'),
      titled('bystander', 'Waiting for a cycle', 'En attente derrière un cycle'),
      titled('chain', 'Waits without a cycle', 'Des attentes sans cycle'),
      titled('long-cycle', 'A cycle of three', 'Un cycle à trois'),
    ],
    load: async () => (await import('./kinds/locks.ts')).locks,
  },
  {
    ...titled('decisions', 'Who commits after a crash or a timeout?', 'Qui valide après un crash ou un timeout ?'),
    pattern: 'two-phase-commit',
    cases: [
      titled('timeout', 'A timeout after a yes vote', 'Un timeout après un vote oui'),
      titled('restart', 'A crash after a yes vote', 'Un crash après un vote oui'),
      titled('no-decision', 'Yes votes, but no decision', 'Des votes oui, mais pas de décision'),
      titled('missing-vote', 'A missing vote', 'Un vote manquant'),
      titled('peer-knows', 'Another bank knows the outcome', 'Une autre banque connaît l’issue'),
      titled('not-voted', 'Another bank has not voted', 'Une autre banque n’a pas voté'),
      titled('all-yes', 'Three yes votes, then a crash', 'Trois votes oui, puis un crash'),
      titled('voter-down', 'Three yes votes, then a long outage', 'Trois votes oui, puis une longue panne'),
      titled('one-no', 'Two yes votes and a no', 'Deux votes oui et un non'),
    ],
    load: async () => (await import('./kinds/decisions.ts')).decisions,
  },
  {
    ...titled('compensations', 'Which compensations run?', 'Quelles compensations sont exécutées ?'),
    pattern: 'saga',
    cases: [
      titled('rejection', 'A rejected step', 'Une étape refusée'),
      titled('order', 'Several steps to undo', 'Plusieurs étapes à annuler'),
      titled('no-reply', 'A step that never replies', 'Une étape qui ne répond jamais'),
      titled('late-reply', 'A reply after a retry', 'Une réponse après une relance'),
      titled('resent', 'A compensation that is sent again', 'Une compensation renvoyée'),
    ],
    load: async () => (await import('./kinds/compensations.ts')).compensations,
  },
]

export function findPracticeCard(pattern: string, id: string): PracticeCard | undefined {
  return practiceCards.find((card) => card.pattern === pattern && card.id === id)
}
