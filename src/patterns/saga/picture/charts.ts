// The charts: how sagas end, how many are unfinished, what readers see, how long sagas take and what they send.

import type { Chart } from '../../../pattern-api/chart.ts'
import { chartFromFold } from '../../../pattern-parts/views/folds.ts'
import type { TraceFold } from '../../../sim/replay/traceFold.ts'
import { historyFold, newlyEnded, newlyStuck } from '../claims/history.ts'
import type { SagaSettings } from '../parameters.ts'
import { isCommandOrEvent, type Message } from '../protocol/messages.ts'
import { asReadResult, type SagaTrace } from '../protocol/trace.ts'

const STATELESS: TraceFold<null, SagaTrace> = { start: null, next: () => null }

const outcomes = chartFromFold(historyFold, {
  id: 'outcomes',
  title: { en: 'Sagas by outcome', fr: 'Sagas par résultat' },
  kind: 'count',
  series: [
    { id: 'completed', title: { en: 'completed', fr: 'réussies' }, tone: 'good' },
    { id: 'compensated', title: { en: 'compensated', fr: 'compensées' }, tone: 'waiting' },
    { id: 'human', title: { en: 'stuck', fr: 'bloquées' }, tone: 'bad' },
  ],
  measure: (_, record, before, after) => {
    const stuck = newlyStuck(before.stuck, after.stuck).length
    if (stuck > 0) record('human', stuck)
    for (const { outcome } of newlyEnded(before, after)) record(outcome)
  },
})

const unfinished = chartFromFold(historyFold, {
  id: 'underWay',
  title: { en: 'Unfinished sagas', fr: 'Sagas en cours' },
  kind: 'level',
  series: [
    { id: 'sagas', title: { en: 'sagas', fr: 'sagas' }, tone: 'trying' },
    { id: 'steps', title: { en: 'steps already committed', fr: 'étapes déjà validées' }, tone: 'warning' },
  ],
  measure: (_, record, before, after) => {
    if (after.open === before.open) return
    record('sagas', after.open.sagas)
    record('steps', after.open.steps)
  },
})

const reads = chartFromFold(STATELESS, {
  id: 'reads',
  title: { en: 'Reads', fr: 'Lectures' },
  kind: 'count',
  series: [
    { id: 'whole', title: { en: 'consistent reads', fr: 'lectures cohérentes' }, tone: 'good' },
    { id: 'dirty', title: { en: 'dirty reads', fr: 'lectures sales' }, tone: 'warning' },
  ],
  measure: (event, record) => {
    const read = event.type === 'operation.completed' && asReadResult(event.value)
    if (read) record(read.halfDone ? 'dirty' : 'whole')
  },
})

const duration = chartFromFold(historyFold, {
  id: 'duration',
  title: { en: 'Saga duration', fr: 'Durée des sagas' },
  kind: 'spread',
  unit: 'ms',
  series: [{ id: 'sagas', title: { en: 'sagas', fr: 'sagas' }, tone: 'calm' }],
  measure: (_, record, before, after) => {
    for (const { durationMs } of newlyEnded(before, after)) record('sagas', durationMs)
  },
})

const REPLY_TYPES: readonly Message['type'][] = ['done', 'refused', 'compensated', 'error', 'published', 'ack', 'nack']

const traffic = (variant: string) =>
  chartFromFold(STATELESS, {
    id: 'traffic',
    title: { en: 'Messages sent', fr: 'Messages envoyés' },
    kind: 'count',
    series: [
      variant === 'choreography'
        ? { id: 'main', title: { en: 'events', fr: 'événements' }, tone: 'news' }
        : { id: 'main', title: { en: 'commands', fr: 'requêtes de l’orchestrateur' }, tone: 'command' },
      { id: 'answer', title: { en: 'replies', fr: 'réponses' }, tone: 'answer' },
    ],
    measure: (event, record) => {
      if (event.type !== 'message.sent') return
      if (isCommandOrEvent(event.message)) record('main')
      else if (REPLY_TYPES.includes(event.message.type)) record('answer')
    },
  })

export function charts(_: SagaSettings, variant: string): readonly Chart[] {
  return [outcomes, unfinished, reads, duration, traffic(variant)]
}
