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
    ...titled('compensations', 'Which compensations run?', 'Quelles compensations sont exécutées ?'),
    pattern: 'saga',
    cases: [
      titled('rejection', 'A rejected step', 'Une étape refusée'),
      titled('order', 'Several steps to undo', 'Plusieurs étapes à annuler'),
      titled('no-reply', 'A step that never replies', 'Une étape qui ne répond jamais'),
      titled('late-reply', 'A reply after a retry', 'Une réponse après une relance'),
    ],
    load: async () => (await import('./kinds/compensations.ts')).compensations,
  },
]

export function findPracticeCard(pattern: string, id: string): PracticeCard | undefined {
  return practiceCards.find((card) => card.pattern === pattern && card.id === id)
}
