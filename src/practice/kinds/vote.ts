// Whether a Raft server grants its vote, and its term afterwards (Ongaro and Ousterhout 2014, figure 2 and §5.4.1).
import type { ConsensusTrace } from '../../patterns/consensus/protocol/trace.ts'
import { type Random, shuffle } from '../../sim/random.ts'
import type { LocalizedText } from '../../text/localizedText.ts'
import type { Kind } from '../kind.ts'
import { range } from '../numbers.ts'
import { YES_OR_NO } from '../wording.ts'
import {
  describeTerm,
  drawDivergence,
  drawHistory,
  lastTerm,
  MAX_TERM,
  RAFT_FIGURE,
  ROUND_MS,
  raftScript,
  readExchanges,
  SERVERS,
  type ServerState,
  separate,
  type Terms,
} from './raftHistory.ts'

interface Facts {
  readonly candidate: string
  readonly term: number
  readonly log: Terms
  readonly voter: string
  readonly state: ServerState
}

type MistakeId =
  | 'keepsVote'
  | 'lastTermOnly'
  | 'longerWins'
  | 'votesTwice'
  | 'ignoresTerm'
  | 'keepsTerm'
  | 'needsNewerTerm'
  | 'refusesRepeat'

const ROUNDS = 5

/**
 * A server that is far behind stands first, so the voters change terms without casting their vote. The other candidate
 * then stands in the same term, or in an earlier one if it was cut off meanwhile.
 */
function drawTwoCandidates(random: Random, isCutOff: boolean): string[] {
  const [leader, laggard, voter, candidate] = shuffle(random, SERVERS) as [string, string, string, string]
  const rounds = random.int(1, 3)
  const startMs = rounds * ROUND_MS
  const stand = (id: string, afterMs: number) => `do ${id} startElection at ${startMs + ROUND_MS + afterMs}ms`
  const heal = (afterMs: number) => `heal at ${startMs + ROUND_MS + afterMs}ms`
  return [
    ...range(1, rounds).map(
      (round) => `do ${(rounds - round) % 2 === 0 ? leader : voter} startElection at ${(round - 1) * ROUND_MS + 10}ms`,
    ),
    separate([laggard], startMs),
    `ask client put x=1 at ${startMs + 10}ms`,
    separate([laggard, voter], startMs + 100),
    ...range(1, random.int(0, 2)).map((write) => `ask client put x=${write} at ${startMs + 70 + 40 * write}ms`),
    ...(isCutOff
      ? [
          separate([candidate], startMs + ROUND_MS),
          stand(laggard, 10),
          stand(laggard, 50),
          heal(100),
          stand(candidate, 110),
        ]
      : [heal(0), stand(laggard, 10), stand(candidate, 18)]),
  ]
}

function drawElections(random: Random, caseId: string): string[] {
  if (caseId === 'same-term') return drawTwoCandidates(random, false)
  if (caseId === 'stale-term' && random.chance(25)) return drawTwoCandidates(random, true)
  // Without reordering, a copy would arrive while the voter is still busy with the original.
  if (caseId === 'repeated')
    return [
      ...drawHistory(random, ROUNDS),
      ...['duplicate 100%', 'reorder'].map((fault) => `${fault} on * from ${3 * ROUND_MS}ms`),
    ]
  if (caseId !== 'older-but-longer' && caseId !== 'newer-but-shorter') return drawHistory(random, ROUNDS)
  const { history, stale, fresh } = drawDivergence(random)
  const healMs = (ROUNDS - 1) * ROUND_MS
  const candidate = caseId === 'older-but-longer' ? stale : fresh
  // The stale server is behind in terms too, and catches up from the first refusals.
  const attempts = [10, 100].map((afterMs) => `do ${candidate} startElection at ${healMs + afterMs}ms`)
  return [...history, `heal at ${healMs}ms`, ...attempts]
}

function isUpToDate({ log, state }: Facts, mistake?: MistakeId): boolean {
  if (mistake === 'lastTermOnly') return lastTerm(log) >= lastTerm(state.log)
  if (mistake === 'longerWins' || lastTerm(log) === lastTerm(state.log)) return log.length >= state.log.length
  return lastTerm(log) > lastTerm(state.log)
}

function isGranted(facts: Facts, mistake?: MistakeId): boolean {
  const { candidate, term, state } = facts
  if (term < state.term) return mistake === 'ignoresTerm' && isUpToDate(facts)
  if (term === state.term && mistake === 'needsNewerTerm' && state.votedFor === null) return false
  const votedFor = term > state.term && mistake !== 'keepsVote' ? null : state.votedFor
  const isFree =
    votedFor === null || (votedFor === candidate && mistake !== 'refusesRepeat') || mistake === 'votesTwice'
  return isFree && isUpToDate(facts, mistake)
}

function explainTerm({ candidate, term, voter, state }: Facts): LocalizedText {
  if (term > state.term)
    return {
      en: `Term ${term} is newer than ${state.term}, so ${voter} moves to term ${term}, in which it has not voted yet.`,
      fr: `Le mandat ${term} est plus récent que le mandat ${state.term} : ${voter} passe donc au mandat ${term}, où il n’a pas encore voté.`,
    }
  if (term < state.term)
    return {
      en: `Term ${term} is older than ${state.term}, so ${voter} refuses without comparing the logs, and stays in term ${state.term}.`,
      fr: `Le mandat ${term} est antérieur au mandat ${state.term} : ${voter} refuse sans comparer les journaux, et reste au mandat ${state.term}.`,
    }
  if (state.votedFor === null)
    return {
      en: `${voter} is already in term ${term}, and has not voted in it.`,
      fr: `${voter} est déjà au mandat ${term}, et n’y a pas encore voté.`,
    }
  if (state.votedFor === candidate)
    return {
      en: `${voter} has already voted in term ${term}, but for ${candidate} itself, so it may grant the same vote again.`,
      fr: `${voter} a déjà voté au mandat ${term}, mais pour ${candidate} lui-même : il peut donc lui accorder de nouveau ce vote.`,
    }
  return {
    en: `${voter} has already voted for ${state.votedFor} in term ${term}, so it refuses, whatever the logs.`,
    fr: `${voter} a déjà voté pour ${state.votedFor} au mandat ${term} : il refuse donc, quels que soient les journaux.`,
  }
}

function explainLogs(facts: Facts): LocalizedText {
  const { candidate, log, voter, state } = facts
  const [own, other] = [lastTerm(log), lastTerm(state.log)]
  const verdict = isUpToDate(facts)
    ? { en: `So ${voter} grants its vote.`, fr: `${voter} accorde donc son vote.` }
    : { en: `So ${voter} refuses.`, fr: `${voter} refuse donc.` }
  if (own !== other)
    return {
      en: `The last terms are compared first: ${own} for ${candidate}, against ${other} for ${voter}. ${verdict.en}`,
      fr: `On compare d’abord les mandats des dernières entrées : ${own} pour ${candidate}, contre ${other} pour ${voter}. ${verdict.fr}`,
    }
  return {
    en: `Both logs end in term ${own}, so the candidate’s must be at least as long: ${log.length} for ${candidate}, against ${state.log.length} for ${voter}. ${verdict.en}`,
    fr: `Les deux journaux se terminent au mandat ${own}, et celui du candidat doit alors être au moins aussi long : ${log.length} pour ${candidate}, contre ${state.log.length} pour ${voter}. ${verdict.fr}`,
  }
}

function explainFinalTerm({ term, voter, state }: Facts): LocalizedText {
  const after = Math.max(term, state.term)
  return {
    en: `Whatever its vote, ${voter} ends in the higher of its own term and the request’s: term ${after}.`,
    fr: `Quel que soit son vote, ${voter} retient le plus élevé de son mandat et de celui de la demande : le mandat ${after}.`,
  }
}

const hasNewerTerm = ({ term, state }: Facts) => term > state.term

export const vote: Kind<Facts, MistakeId> = {
  // Four cases grant the vote, and four refuse it. Two of each have a newer term, so the terms alone tell nothing.
  cases: {
    'new-term': { catches: 'keepsVote' },
    shorter: { catches: 'lastTermOnly', fits: hasNewerTerm },
    'older-but-longer': {
      catches: 'longerWins',
      fits: (facts) => hasNewerTerm(facts) && facts.log.length > facts.state.log.length,
    },
    'newer-but-shorter': { catches: 'longerWins', fits: ({ log, state }) => log.length < state.log.length },
    'already-voted': { catches: 'votesTwice' },
    'stale-term': { catches: 'ignoresTerm' },
    'same-term': { catches: 'needsNewerTerm' },
    repeated: { catches: 'refusesRepeat' },
  },
  corrections: {
    longerWins: {
      en: 'A longer log is not always more up to date.',
      fr: 'Un journal plus long n’est pas toujours plus à jour.',
    },
    keepsVote: {
      en: 'A vote only binds a server for one term.',
      fr: 'Un vote n’engage un serveur que pour un mandat.',
    },
    lastTermOnly: {
      en: 'When the last terms are equal, the lengths decide.',
      fr: 'Quand les derniers mandats sont égaux, c’est la longueur qui décide.',
    },
    votesTwice: {
      en: 'A server votes for only one candidate in a term.',
      fr: 'Un serveur ne vote que pour un seul candidat par mandat.',
    },
    ignoresTerm: {
      en: 'A request from an earlier term is always refused.',
      fr: 'Une demande d’un mandat passé est toujours refusée.',
    },
    needsNewerTerm: {
      en: 'A candidate does not need a newer term than the voter. An equal one is enough.',
      fr: 'Un candidat n’a pas besoin d’un mandat plus récent que celui du votant. Le même suffit.',
    },
    refusesRepeat: {
      en: 'A repeated request from the same candidate gets the same vote.',
      fr: 'Une demande répétée du même candidat obtient le même vote.',
    },
    keepsTerm: {
      en: 'A server adopts a newer term even when it refuses its vote.',
      fr: 'Un serveur adopte un mandat plus récent même s’il refuse son vote.',
    },
  },
  figure: RAFT_FIGURE,

  observe(random, simulate, caseId) {
    const script = raftScript(drawElections(random, caseId), ROUNDS * ROUND_MS)
    return readExchanges(simulate<ConsensusTrace>(script)).flatMap((exchange) => {
      const { from, to, request, response, sender, before, after, fromMs, toMs } = exchange
      if (request.type !== 'RequestVote' || response.type !== 'RequestVoteResponse') return []
      // With a single entry, there would be little to compare.
      if (before.log.length < 2) return []
      const facts = { candidate: from, term: request.term, log: sender.log, voter: to, state: before }
      return { facts, key: [response.voteGranted ? 'yes' : 'no', after.term], script, fromMs, toMs, highlight: to }
    })
  },

  ask: ({ candidate, term, log, voter, state }) => ({
    prompt: {
      en: `${candidate} asks ${voter} for its vote in term ${term}. Does ${voter} grant it?`,
      fr: `${candidate} demande à ${voter} son vote pour le mandat ${term}. L’obtient-il ?`,
    },
    setting: { en: 'Each log entry shows its term.', fr: 'Chaque entrée de journal indique son mandat.' },
    given: {
      type: 'logs',
      rows: [
        {
          name: { en: `${candidate}, the candidate`, fr: `${candidate}, le candidat` },
          detail: describeTerm(term),
          terms: log,
        },
        {
          name: { en: `${voter}, the voter`, fr: `${voter}, le votant` },
          detail: {
            en: `term ${state.term}, ${state.votedFor ? `voted for ${state.votedFor}` : 'has not voted'}`,
            fr: `mandat ${state.term}, ${state.votedFor ? `a voté pour ${state.votedFor}` : 'n’a pas voté'}`,
          },
          terms: state.log,
        },
      ],
    },
    convention: { en: 'Pre-Vote and CheckQuorum are off.', fr: 'Pre-Vote et CheckQuorum sont désactivés.' },
    fields: [
      { type: 'choice', options: YES_OR_NO, label: { en: 'Vote granted', fr: 'Vote accordé' } },
      {
        type: 'number',
        label: { en: `Term of ${voter} afterwards`, fr: `Mandat de ${voter} après la demande` },
        joined: {
          label: {
            en: `Vote granted, and term of ${voter} afterwards`,
            fr: `Vote accordé, et mandat de ${voter} après la demande`,
          },
          options: range(1, MAX_TERM).map((number) => ({ value: String(number), label: describeTerm(number) })),
        },
      },
    ],
  }),

  solve(facts, mistake) {
    const grants = isGranted(facts, mistake)
    const keepsTerm = mistake === 'keepsTerm' && !grants
    return [grants ? 'yes' : 'no', keepsTerm ? facts.state.term : Math.max(facts.term, facts.state.term)]
  },

  explain(facts) {
    const { candidate, term, state } = facts
    const comparesLogs = term > state.term || (term === state.term && [null, candidate].includes(state.votedFor))
    return [explainTerm(facts), ...(comparesLogs ? [explainLogs(facts)] : []), explainFinalTerm(facts)]
  },

  describeReplay: ({ candidate, voter }) => ({
    en: `The request from ${candidate} reaches ${voter}, which responds.`,
    fr: `La demande de ${candidate} parvient à ${voter}, qui y répond.`,
  }),
}
