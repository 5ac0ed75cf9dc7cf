// Most scenes last long enough after its last fault for the pattern's termination claim to reach its deadline.

import type { SagaSettings } from '../../patterns/saga/parameters.ts'
import type { Command } from '../../patterns/saga/protocol/messages.ts'
import type { SagaTrace } from '../../patterns/saga/protocol/trace.ts'
import type { TraceEvent } from '../../sim/trace.ts'
import { crashAfter } from '../common/crashAfter.ts'
import { delayCopy } from '../common/delayCopy.ts'
import { sendingTests } from '../common/sentBy.ts'
import type { Exercise } from '../exercise.ts'

const requests = (example: SagaSettings['example'], ...timesMs: readonly number[]) =>
  timesMs.map((atMs) => `ask client ${example} at ${atMs}ms`)

const unorderedCopiesFrom = (service: string) => [
  `duplicate 100% on ${service}->orchestrator from 0s to 1s`,
  `reorder on ${service}->orchestrator from 0s to 1s`,
]

const { sentBy } = sendingTests<SagaTrace>()

const crashAfterSending = (type: Command['type'], service: string) =>
  crashAfter<SagaTrace>(
    'orchestrator',
    (event) => event.type === 'message.sent' && event.message.type === type && event.to === service,
    {
      en: `The orchestrator never sent “${type}” to @${service}.`,
      fr: `L’orchestrateur n’a jamais envoyé « ${type} » à @${service}.`,
    },
  )

export const scenes: Exercise<SagaSettings>['scenes'] = [
  {
    id: 'success',
    title: { en: 'Completes several sagas at once', fr: 'Mène à bien plusieurs sagas à la fois' },
    untilMs: 5000,
    interventions: requests('order', 100, 800, 900),
  },
  {
    id: 'refusal',
    title: { en: 'Compensates in reverse order after a refusal', fr: 'Compense en ordre inverse après un refus' },
    untilMs: 6000,
    interventions: [
      'do delivery refuseNext at 10ms',
      'do order refuseNext at 1.2s',
      ...requests('order', 100, 1300, 1600),
    ],
  },
  {
    id: 'lost-messages',
    title: { en: 'Recovers from lost messages and errors', fr: 'Surmonte les pertes de messages et les erreurs' },
    parameters: { example: 'product', retryDelay: 200, attempts: 8, errorRate: 20 },
    untilMs: 17_000,
    interventions: [
      ...requests('product', 100, 300),
      'cut orchestrator->client from 0s to 3s',
      'cut orchestrator->price from 0s to 900ms',
    ],
  },
  {
    id: 'duplicates',
    title: { en: 'Ignores late and duplicate replies', fr: 'Ignore les réponses tardives ou en double' },
    parameters: { serviceTime: 200, retryDelay: 150, attempts: 5 },
    untilMs: 7000,
    interventions: ['duplicate 100% on * from 0s to 3s', 'do payment refuseNext at 1s', ...requests('order', 100, 900)],
  },
  {
    id: 'silent-service',
    title: { en: 'Compensates a step that never replies', fr: 'Compense une étape restée sans réponse' },
    parameters: { retryDelay: 250, attempts: 3 },
    untilMs: 7000,
    interventions: [...requests('order', 100), 'cut payment->orchestrator from 0s to 2.5s'],
  },
  {
    id: 'crash-while-executing',
    title: { en: 'Resumes its sagas after a crash', fr: 'Reprend ses sagas après un crash' },
    parameters: { example: 'product' },
    untilMs: 5000,
    interventions: requests('product', 100, 160),
    aimedFaults: [crashAfterSending('execute', 'price')],
  },
  {
    id: 'crash-while-compensating',
    title: { en: 'Resumes a compensation after a crash', fr: 'Reprend une compensation après un crash' },
    parameters: { attempts: 2 },
    untilMs: 7000,
    interventions: [...requests('order', 100), 'cut delivery->orchestrator from 0s to 1.3s'],
    aimedFaults: [crashAfterSending('compensate', 'payment')],
  },
  {
    id: 'failing-compensation',
    title: { en: 'Repeats a compensation that keeps failing', fr: 'Répète une compensation qui échoue plusieurs fois' },
    parameters: { example: 'product', retryDelay: 200, attempts: 3 },
    untilMs: 5500,
    interventions: ['do metadata refuseNext at 10ms', ...requests('product', 100)],
    aimedFaults: [
      {
        linesFor: (event: TraceEvent<SagaTrace>, { after }) =>
          sentBy('price', 'done')(event) ? [`fail 100% at price from ${after(1)} to ${after(1500)}`] : undefined,
      },
    ],
  },
  {
    id: 'crash-after-result',
    title: { en: 'Remembers a result after a crash', fr: 'Retrouve un résultat après un crash' },
    parameters: { example: 'product' },
    untilMs: 2000,
    interventions: [...requests('product', 100), 'cut orchestrator->client from 0s to 1s'],
    aimedFaults: [
      crashAfter('orchestrator', sentBy('orchestrator', 'result'), {
        en: 'The orchestrator never sent the result.',
        fr: 'L’orchestrateur n’a jamais envoyé le résultat.',
      }),
    ],
  },
  {
    id: 'late-success',
    title: {
      en: 'Ignores a success that arrives after it has given up',
      fr: 'Ignore un succès qui arrive après l’abandon de l’étape',
    },
    parameters: { example: 'product', attempts: 2 },
    untilMs: 2000,
    interventions: [...requests('product', 100), 'delay +700ms on price->orchestrator from 0s to 500ms'],
  },
  {
    id: 'stale-refusal',
    title: { en: 'Ignores a refusal that returns after the end', fr: 'Ignore un refus qui revient après la fin' },
    parameters: { example: 'product' },
    untilMs: 2000,
    interventions: ['do price refuseNext at 10ms', ...requests('product', 100), ...unorderedCopiesFrom('price')],
    aimedFaults: [delayCopy<SagaTrace>('refused', 800)],
  },
  {
    id: 'stale-error',
    title: { en: 'Ignores an error from an earlier step', fr: 'Ignore une erreur venue d’une étape précédente' },
    parameters: { example: 'product', retryDelay: 600, attempts: 6, errorRate: 50 },
    untilMs: 2000,
    interventions: [
      ...requests('product', 100),
      ...unorderedCopiesFrom('product'),
      'cut price->orchestrator from 0s to 2s',
    ],
    aimedFaults: [delayCopy<SagaTrace>('error', 900)],
  },
  {
    id: 'silent-after-crash',
    title: { en: 'Gives up on a silent step after a crash', fr: 'Abandonne une étape sans réponse après un crash' },
    parameters: { retryDelay: 250, attempts: 2 },
    untilMs: 2500,
    interventions: [...requests('order', 100), 'cut order->orchestrator from 0s to 2s'],
    aimedFaults: [crashAfterSending('execute', 'order')],
  },
]
