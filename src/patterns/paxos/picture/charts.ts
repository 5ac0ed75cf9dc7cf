// The charts: the ballots and chosen values, and the acceptors’ responses.
import type { Chart } from '../../../pattern-api/chart.ts'
import { countChart } from '../../../pattern-api/defaultCharts.ts'
import { chartFromFold } from '../../../pattern-parts/views/folds.ts'
import { historyFold } from '../claims/history.ts'
import type { PaxosSettings } from '../parameters.ts'
import { LEARNER } from '../protocol/messages.ts'
import type { PaxosTrace } from '../protocol/trace.ts'

const RESPONSES = [
  { id: 'Promise', title: { en: 'promises', fr: 'promesses' }, tone: 'vote' },
  { id: 'Accepted', title: { en: 'acceptances', fr: 'acceptations' }, tone: 'answer' },
  { id: 'Nack', title: { en: 'rejections', fr: 'refus' }, tone: 'error' },
] as const

export const charts = (settings: PaxosSettings): readonly Chart[] => [
  chartFromFold(historyFold(settings), {
    id: 'progress',
    title: { en: 'Ballots and chosen values', fr: 'Scrutins et valeurs choisies' },
    kind: 'level',
    series: [
      { id: 'ballots', title: { en: 'ballots started', fr: 'scrutins lancés' }, tone: 'trying' },
      { id: 'chosen', title: { en: 'values chosen', fr: 'valeurs choisies' }, tone: 'good' },
    ],
    measure: (_, record, before, { ballotCount, votes }) => {
      if (ballotCount === before.ballotCount && votes.chosen === before.votes.chosen) return
      record('ballots', ballotCount)
      record('chosen', votes.chosen.length)
    },
  }),
  countChart<PaxosTrace>({
    id: 'responses',
    title: { en: 'Acceptor responses', fr: 'Réponses des accepteurs' },
    series: RESPONSES,
    seriesOf: (event) =>
      event.type === 'message.sent' &&
      event.to !== LEARNER &&
      RESPONSES.some(({ id }) => id === event.message.type) &&
      event.message.type,
  }),
]
