// Whether a Raft follower accepts AppendEntries, and its log afterwards (Ongaro and Ousterhout 2014, figure 2 and §5.3).
import { termAt } from '../../pattern-parts/raft/log.ts'
import type { ConsensusTrace } from '../../patterns/consensus/protocol/trace.ts'
import type { Random } from '../../sim/random.ts'
import type { LocalizedText } from '../../text/localizedText.ts'
import { pluralize } from '../../text/pluralize.ts'
import type { Kind } from '../kind.ts'
import { range } from '../numbers.ts'
import { YES_OR_NO } from '../wording.ts'
import {
  describeTerm,
  drawDivergence,
  drawHistory,
  MAX_ENTRIES,
  MAX_TERM,
  RAFT_FIGURE,
  ROUND_MS,
  raftScript,
  readExchanges,
  type ServerState,
  type Terms,
} from './raftHistory.ts'

interface Facts {
  readonly leader: string
  readonly term: number
  readonly prevLogIndex: number
  readonly prevLogTerm: number
  readonly entries: Terms
  readonly follower: string
  readonly state: ServerState
}

type MistakeId =
  'allowsGap' | 'overwrites' | 'neverTruncates' | 'indexOnly' | 'alwaysTruncates' | 'ignoresTerm' | 'appendsAll'

const ROUNDS = 5

/** The leader's message for one write is overtaken by those for the next writes, or else its response is lost. */
function drawWrites(random: Random, isOvertaken: boolean): string[] {
  const rounds = random.int(1, 3)
  const startMs = rounds * ROUND_MS
  const follower = `s${random.int(2, 5)}`
  const elections = range(0, rounds - 1).flatMap((round) => [
    `do s${round === rounds - 1 ? 1 : random.int(1, 5)} startElection at ${round * ROUND_MS + 10}ms`,
    ...(random.chance(40) ? [`ask client put x=0 at ${round * ROUND_MS + 100}ms`] : []),
  ])
  return [
    ...elections,
    ...(isOvertaken
      ? [
          `reorder on s1->${follower} from ${startMs}ms`,
          `delay +300ms on s1->${follower} from ${startMs}ms to ${startMs + 30}ms`,
        ]
      : [`cut ${follower}->s1 from ${startMs}ms`]),
    ...range(0, random.int(1, 2)).map((write) => `ask client put x=${write + 1} at ${startMs + 60 * write}ms`),
  ]
}

/** A new leader finds a follower whose log is longer than its own. */
function drawRepair(random: Random): string[] {
  const { history, fresh } = drawDivergence(random)
  const healMs = (ROUNDS - 1) * ROUND_MS
  return [...history, `heal at ${healMs}ms`, `do ${fresh} startElection at ${healMs + 10}ms`]
}

function drawInterventions(random: Random, caseId: string): string[] {
  if (caseId === 'delayed' || caseId === 'overlap') return drawWrites(random, caseId === 'delayed')
  if (caseId === 'mismatch' && random.chance(50)) return drawRepair(random)
  return caseId === 'conflict' && random.chance(15) ? drawRepair(random) : drawHistory(random, ROUNDS)
}

function isAccepted({ term, prevLogIndex, prevLogTerm, state }: Facts, mistake?: MistakeId): boolean {
  if (term < state.term && mistake !== 'ignoresTerm') return false
  if (prevLogIndex > state.log.length) return mistake === 'allowsGap'
  return state.log[prevLogIndex - 1] === prevLogTerm || mistake === 'indexOnly'
}

/** Returns the index of the first entry that differs from the message's, if there is one. */
function findConflict({ prevLogIndex, entries, state: { log } }: Facts): number | undefined {
  const shared = range(prevLogIndex + 1, Math.min(log.length, prevLogIndex + entries.length))
  return shared.find((index) => log[index - 1] !== entries[index - prevLogIndex - 1])
}

function logAfter(facts: Facts, mistake?: MistakeId): Terms {
  const { prevLogIndex, entries, state } = facts
  const hasConflict = findConflict(facts) !== undefined
  if (mistake === (hasConflict ? 'neverTruncates' : 'appendsAll')) return [...state.log, ...entries]
  if (mistake === 'overwrites') return state.log.toSpliced(prevLogIndex, entries.length, ...entries)
  const hasAll = !hasConflict && state.log.length >= prevLogIndex + entries.length
  return hasAll && mistake !== 'alwaysTruncates' ? state.log : [...state.log.slice(0, prevLogIndex), ...entries]
}

function explainCheck({ prevLogIndex, prevLogTerm, follower, state }: Facts): LocalizedText {
  const found = state.log[prevLogIndex - 1]
  if (found === undefined)
    return {
      en: `${follower} has no entry at index ${prevLogIndex}, so it rejects the message. Its log does not change.`,
      fr: `${follower} n’a pas d’entrée à l’index ${prevLogIndex} : il rejette donc le message. Son journal ne change pas.`,
    }
  if (found !== prevLogTerm)
    return {
      en: `At index ${prevLogIndex}, ${follower} has term ${found} instead of ${prevLogTerm}, so it rejects the message. Its log does not change until the leader retries from an earlier index.`,
      fr: `À l’index ${prevLogIndex}, ${follower} a le mandat ${found} au lieu de ${prevLogTerm} : il rejette donc le message. Son journal ne changera que lorsque le leader réessaiera à partir d’un index antérieur.`,
    }
  return {
    en: `At index ${prevLogIndex}, ${follower} has term ${found}, which matches prevLogTerm, so it accepts the message.`,
    fr: `À l’index ${prevLogIndex}, ${follower} a le mandat ${found}, égal à prevLogTerm : il accepte donc le message.`,
  }
}

function explainEntries(facts: Facts): LocalizedText {
  const { prevLogIndex, entries, state } = facts
  const index = findConflict(facts)
  const log = logAfter(facts).join(', ')
  if (index !== undefined) {
    const [own, sent] = [state.log[index - 1], entries[index - prevLogIndex - 1]]
    return {
      en: `At index ${index}, its term ${own} conflicts with the leader’s ${sent}. It deletes its entries from there on, and appends the leader’s: ${log}.`,
      fr: `À l’index ${index}, son mandat ${own} est en conflit avec le mandat ${sent} du leader. Il supprime ses entrées à partir de là, puis ajoute celles du leader : ${log}.`,
    }
  }
  const added = logAfter(facts).slice(state.log.length).join(', ')
  if (!added)
    return {
      en: `It already has every entry of the message, so it deletes nothing and appends nothing. Its log is still ${log}.`,
      fr: `Il a déjà toutes les entrées du message : il ne supprime rien et n’ajoute rien. Son journal reste ${log}.`,
    }
  return {
    en: `No entry conflicts with the message, so it only appends what it lacks: ${added}. Its log becomes ${log}.`,
    fr: `Aucune entrée n’est en conflit avec le message, et il n’ajoute que ce qui lui manque : ${added}. Son journal devient ${log}.`,
  }
}

const LENGTHS = range(1, MAX_ENTRIES).map((length) => ({
  value: String(length),
  label: {
    en: `${length} ${pluralize('en', length, 'entry', 'entries')}`,
    fr: `${length} ${pluralize('fr', length, 'entrée', 'entrées')}`,
  },
}))

export const append: Kind<Facts, MistakeId> = {
  cases: {
    // Most followers that lag behind have only the first entry, so the answer would seldom change.
    gap: { catches: 'allowsGap', fits: ({ state }) => state.log.length > 1 },
    // Overwriting in place is only wrong if a stale entry follows the last one sent.
    conflict: { catches: 'overwrites' },
    // As in the cases on either side, the log goes beyond the entries sent, so that this tells nothing.
    mismatch: {
      catches: 'indexOnly',
      fits: ({ prevLogIndex, entries, state }) => state.log.length > prevLogIndex + entries.length,
    },
    delayed: { catches: 'alwaysTruncates' },
    'stale-term': { catches: 'ignoresTerm' },
    overlap: { catches: 'appendsAll', fits: (facts) => logAfter(facts).length > facts.state.log.length },
  },
  corrections: {
    allowsGap: { en: 'A log never has a gap.', fr: 'Un journal n’a jamais de trou.' },
    overwrites: {
      en: 'The entries after a conflict are deleted too, even those that the message does not replace.',
      fr: 'Les entrées qui suivent un conflit sont supprimées aussi, même celles que le message ne remplace pas.',
    },
    neverTruncates: {
      en: 'A conflicting entry is deleted, with all those after it.',
      fr: 'Une entrée en conflit est supprimée, avec toutes celles qui la suivent.',
    },
    appendsAll: {
      en: 'A follower only appends the entries that it does not have yet.',
      fr: 'Un follower n’ajoute que les entrées qu’il n’a pas encore.',
    },
    indexOnly: {
      en: 'Having an entry at prevLogIndex is not enough: its term must match too.',
      fr: 'Avoir une entrée à prevLogIndex ne suffit pas : son mandat doit aussi correspondre.',
    },
    alwaysTruncates: {
      en: 'A follower only truncates its log at a conflict. A delayed message must not erase later entries.',
      fr: 'Un follower ne tronque son journal qu’en cas de conflit. Un message retardé ne doit pas effacer les entrées suivantes.',
    },
    ignoresTerm: {
      en: 'A leader from an earlier term is rejected, even if the logs match.',
      fr: 'Un leader d’un mandat passé est rejeté, même si les journaux concordent.',
    },
  },
  figure: RAFT_FIGURE,

  observe(random, simulate, caseId) {
    const script = raftScript(drawInterventions(random, caseId), ROUNDS * ROUND_MS)
    return readExchanges(simulate<ConsensusTrace>(script)).flatMap((exchange) => {
      const { from, to, request, response, before, after, fromMs, toMs } = exchange
      if (request.type !== 'AppendEntries' || response.type !== 'AppendEntriesResponse') return []
      const { term, prevLogIndex, prevLogTerm, commands } = request
      if (prevLogIndex === 0 || commands.length === 0) return []
      const entries = commands.map((_, offset) => termAt(request.entries, prevLogIndex + 1 + offset))
      const facts = { leader: from, term, prevLogIndex, prevLogTerm, entries, follower: to, state: before }
      return { facts, key: [response.success ? 'yes' : 'no', after.log], script, fromMs, toMs, highlight: to }
    })
  },

  ask: ({ leader, term, prevLogIndex, prevLogTerm, entries, follower, state }) => ({
    prompt: {
      en: `${follower} receives AppendEntries from ${leader}. What happens to its log?`,
      fr: `${follower} reçoit un AppendEntries de ${leader}. Que devient son journal ?`,
    },
    setting: {
      en: `The message has term ${term}, prevLogIndex ${prevLogIndex} and prevLogTerm ${prevLogTerm}. Each entry shows its term.`,
      fr: `Le message porte le mandat ${term}, prevLogIndex ${prevLogIndex} et prevLogTerm ${prevLogTerm}. Chaque entrée indique son mandat.`,
    },
    given: {
      type: 'logs',
      rows: [
        { name: { en: 'Entries sent', fr: 'Entrées envoyées' }, firstIndex: prevLogIndex + 1, terms: entries },
        {
          name: { en: `Log of ${follower}`, fr: `Journal de ${follower}` },
          detail: describeTerm(state.term),
          terms: state.log,
        },
      ],
    },
    convention: {
      en: 'The first index is 1. As in Figure 2 of the Raft paper, a server that rejects a message leaves its log as it is.',
      fr: 'Le premier index est 1. Comme dans la figure 2 de l’article sur Raft, un serveur qui rejette un message laisse son journal intact.',
    },
    fields: [
      { type: 'choice', options: YES_OR_NO, label: { en: 'Message accepted', fr: 'Message accepté' } },
      {
        type: 'list',
        min: 1,
        max: MAX_TERM,
        maxLength: MAX_ENTRIES,
        label: { en: 'Terms in the log afterwards', fr: 'Journal après le message (mandat de chaque entrée)' },
        isCopied: true,
        joined: {
          label: {
            en: 'Message accepted, and length of the log afterwards',
            fr: 'Message accepté, et longueur du journal après le message',
          },
          options: LENGTHS,
        },
      },
    ],
  }),

  solve: (facts, mistake) => (isAccepted(facts, mistake) ? ['yes', logAfter(facts, mistake)] : ['no', facts.state.log]),

  explain(facts) {
    const { term, follower, state } = facts
    if (term < state.term)
      return [
        {
          en: `The message’s term, ${term}, is older than ${state.term}, so ${follower} rejects it. Its log does not change.`,
          fr: `Le mandat du message, ${term}, est antérieur au mandat ${state.term} : ${follower} le rejette donc. Son journal ne change pas.`,
        },
      ]
    const current = {
      en: `The message’s term, ${term}, is not older than ${state.term}, so ${follower} checks its log.`,
      fr: `Le mandat du message, ${term}, n’est pas antérieur au mandat ${state.term} : ${follower} examine donc son journal.`,
    }
    return [current, explainCheck(facts), ...(isAccepted(facts) ? [explainEntries(facts)] : [])]
  },

  describeReplay: ({ leader, follower }) => ({
    en: `The message from ${leader} reaches ${follower}, which responds.`,
    fr: `Le message de ${leader} parvient à ${follower}, qui y répond.`,
  }),
}
