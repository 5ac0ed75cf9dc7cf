// The claims of this pattern: no order gets stuck in the pipeline, and the backlog does not keep growing.

import { finishesInTime } from '../../../pattern-parts/claims/finishesInTime.ts'
import { maxLatencyMs } from '../../../pattern-parts/topologies.ts'
import { ALL_BUT_DISK_LOSS, type Claim } from '../../../sim/claim.ts'
import type { Intervention } from '../../../sim/intervention.ts'
import type { PipelineSettings } from '../parameters.ts'
import { MAX_WORKERS, resendMs, STAGES, workersOf } from '../protocol/stages.ts'
import { explainBacklog } from './backlogAccount.ts'
import { backlogGrowthMonitor, GROWTH_LIMIT_S, MAX_GROWTH, SETTLE_S } from './backlogGrowth.ts'
import { flowFold } from './flow.ts'
import { explainStuckOrder } from './stuckOrderAccount.ts'

/** Each stage needs only its first worker. The others may be absent or down. */
const OPTIONAL_WORKERS = STAGES.flatMap((stage) => workersOf(stage).slice(1))

const removesFirstWorker = (intervention: Intervention) =>
  intervention.kind === 'do' && intervention.action === 'leave' && !OPTIONAL_WORKERS.includes(intervention.node)

/** An upper bound on each stage's time per order, in ms: three times the median. */
const maxStageTimesMs = (settings: PipelineSettings) => STAGES.map((stage) => 3 * settings[`${stage}Time`])

const maxWorkMs = (settings: PipelineSettings) => maxStageTimesMs(settings).reduce((sum, ms) => sum + ms, 0)

/** True if no order is redelivered while a healthy worker is still processing it. */
const finishesBeforeRedelivery = (settings: PipelineSettings) =>
  Math.max(...maxStageTimesMs(settings)) + 4 * maxLatencyMs(settings) < settings.visibilityTimeout

/** True if every stage keeps up. An order costs a worker its processing time and four messages. The mean time is about a seventh above the median, hence 0.85. */
const keepsUp = (settings: PipelineSettings) =>
  STAGES.every((stage) => {
    const perWorker = settings.requestRate / settings[`${stage}Workers`]
    return (perWorker * (settings[`${stage}Time`] + 4 * settings.latency)) / 1000 <= 0.85
  })

/** True if the workers are busy for at most about 85% of the time, which keeps random backlogs well below `MAX_GROWTH`. */
const hasSpareCapacity = (settings: PipelineSettings) =>
  STAGES.every((stage) => {
    const perWorker = settings.requestRate / settings[`${stage}Workers`]
    return (perWorker * (settings[`${stage}Time`] + 4 * (settings.latency + settings.jitter))) / 1000 <= 0.75
  })

/** True if a worker leaves, or if users place enough orders by hand to fill the backlog. */
const addsLoad = (interventions: readonly Intervention[]) =>
  interventions.some((intervention) => intervention.kind === 'do' && intervention.action === 'leave') ||
  interventions.filter(({ kind }) => kind === 'ask').length > MAX_GROWTH / 4

/** `flows` shows as pending once the oldest order has been the oldest for this long (ms). */
const LATE_MS = 1000

/** The longest time that an order spends on the network and at the store (ms), where it may queue behind every worker. */
function overheadMs(settings: PipelineSettings, variant: string): number {
  const storeMs = variant === 'stateful' ? 2 * STAGES.length * MAX_WORKERS * settings.storeTime : 0
  return STAGES.length * (8 * maxLatencyMs(settings) + storeMs)
}

export const claims: readonly Claim<PipelineSettings>[] = [
  {
    id: 'flows',
    kind: 'liveness',
    title: { en: 'Pipeline progress', fr: 'Progression du pipeline' },
    sentence: {
      en: 'Once all faults have ended, no order stays stuck: after an order becomes the oldest in the pipeline, it leaves within a set time. It may first wait behind older orders for any length of time.',
      fr: 'Une fois les pannes terminées, aucune commande ne reste bloquée : dès qu’elle devient la plus ancienne du pipeline, elle en sort dans un délai donné. Son attente derrière les commandes précédentes n’est pas limitée.',
    },
    assumes: {
      en: 'The workers are stateless, and each stage can process orders faster than they arrive. Workers acknowledge an order after processing it, and finish before the visibility timeout.',
      fr: 'Les étapes sont sans état et suivent le rythme du trafic. Les workers acquittent une commande après l’avoir traitée, et terminent avant la fin du délai de visibilité.',
    },
    tolerates: ALL_BUT_DISK_LOSS,
    counterexample: 'state-that-never-comes',
    explain: explainStuckOrder,
    candidates: ['stateless', 'acknowledge'],
    promised: (settings, variant, interventions) =>
      variant === 'stateless' &&
      settings.keepUntilDone &&
      keepsUp(settings) &&
      finishesBeforeRedelivery(settings) &&
      !interventions.some(removesFirstWorker),
    monitor: (settings, variant) =>
      finishesInTime({
        ...flowFold,
        outstanding: ({ inProgress }) => inProgress,
        timedFrom: 'head',
        lateMs: LATE_MS,
        withinMs:
          settings.visibilityTimeout + 2 * maxWorkMs(settings) + overheadMs(settings, variant) + 4 * resendMs(settings),
        // The queues may hand the order to each of the optional workers, and each of them may be down.
        graceMs: () => OPTIONAL_WORKERS.length * settings.visibilityTimeout,
        ignoredFaults: { harmless: ['do', 'skew'], observers: ['client', ...OPTIONAL_WORKERS] },
      }),
  },
  {
    id: 'backlog-bounded',
    kind: 'liveness',
    title: { en: 'Bounded backlog', fr: 'Backlog borné' },
    sentence: {
      en: `The backlog of unfinished orders does not keep growing: it never stays more than ${MAX_GROWTH} orders above its lowest level for ${GROWTH_LIMIT_S} s. The measurement starts again ${SETTLE_S} s after a fault ends, or after a worker joins or leaves.`,
      fr: `Le backlog des commandes en cours ne grossit pas indéfiniment : il ne dépasse jamais son niveau le plus bas de plus de ${MAX_GROWTH} commandes pendant ${GROWTH_LIMIT_S} s. La mesure reprend ${SETTLE_S} s après la fin d’une panne, ou après l’arrivée ou le départ d’un worker.`,
    },
    assumes: {
      en: `The workers are stateless, finish before the visibility timeout, and are busy at most 85% of the time. No worker leaves, and you place at most ${MAX_GROWTH / 4} orders by hand. Random arrivals could still build up such a backlog, but that is very unlikely.`,
      fr: `Les workers sont sans état, terminent avant la fin du délai de visibilité, et sont occupés au plus 85 % du temps. Aucun worker ne part, et vous passez au plus ${MAX_GROWTH / 4} commandes à la main. Le hasard des arrivées pourrait encore créer un tel backlog, mais c’est très improbable.`,
    },
    tolerates: ALL_BUT_DISK_LOSS,
    counterexample: 'hands-in-the-wrong-place',
    explain: explainBacklog,
    candidates: ['more-address-workers', 'more-price-workers', 'more-invoice-workers', 'stateless'],
    promised: (settings, variant, interventions) =>
      variant === 'stateless' &&
      hasSpareCapacity(settings) &&
      finishesBeforeRedelivery(settings) &&
      !addsLoad(interventions),
    monitor: () => backlogGrowthMonitor,
  },
]
