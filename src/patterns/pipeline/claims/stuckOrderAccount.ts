// What went wrong when an order is stuck in the pipeline.

import { messagesOfType, required } from '../../../pattern-parts/accounts/events.ts'
import { type Milestone, overdueTimelineOf } from '../../../pattern-parts/accounts/timeline.ts'
import type { Account, Mark, Violation } from '../../../sim/violation.ts'
import { formatClockSeconds } from '../../../text/durations.ts'
import type { LocalizedText } from '../../../text/localizedText.ts'
import { STAGE_NAMES } from '../content/names.ts'
import type { PipelineSettings } from '../parameters.ts'
import { queueBefore, STAGES, type Stage, workersOf } from '../protocol/stages.ts'
import { type PipelineTrace, timers } from '../protocol/trace.ts'
import { workerFields } from '../protocol/worker.ts'

type PipelineViolation = Violation<PipelineSettings, PipelineTrace>

/** Why an order is not moving. `state` ends the sentence, after "but". */
interface Obstacle {
  readonly state: LocalizedText
  readonly earlier: readonly (Milestone | undefined)[]
  readonly last: Omit<Milestone, 'event'> & Mark
}

export function explainStuckOrder(violation: PipelineViolation): Account {
  const key = required(violation.cited('disk.synced')[0]?.keys[0])
  const call = Number(key)
  const arrivals = violation.all('disk.synced').filter(({ keys }) => keys.includes(key))
  const stage = required(STAGES.findLast((one) => arrivals.some(({ node }) => node === queueBefore(one))))
  const queue = queueBefore(stage)
  const arrival = required(arrivals.find(({ node }) => node === queue))
  const { state, earlier, last } =
    findRefusedLock(violation, call) ?? findLoss(violation, call, stage) ?? describeWait(violation, call, stage)
  const stored = {
    event: arrival,
    node: queue,
    label: { en: `order ${call}`, fr: `commande ${call}` },
    says: { en: `@${queue} stores order ${call}.`, fr: `@${queue} enregistre la commande ${call}.` },
  }
  const deadline = formatClockSeconds(violation.event.t)
  return {
    what: {
      en: `Order ${call} had to leave the pipeline by ${deadline.en}, but ${state.en}.`,
      fr: `La commande ${call} devait sortir du pipeline avant ${deadline.fr}, mais ${state.fr}.`,
    },
    ...overdueTimelineOf(violation, [stored, ...earlier], { ...last, since: (earlier.at(-1) ?? stored).event.t }),
  }
}

/** The store's latest response about the order refuses it to a worker that is still waiting. */
function findRefusedLock(violation: PipelineViolation, call: number): Obstacle | undefined {
  const responses = messagesOfType(violation.all('message.sent'), 'state').filter(
    ({ message }) => message.call === call,
  )
  const latest = responses.at(-1)
  if (!latest || latest.message.isFree || workerFields.of(violation.nodes()[latest.to]).order !== call) return undefined
  const {
    to,
    message: { by },
  } = latest
  const grant = responses.findLast(({ message }) => message.isFree)
  const refusal = responses.find((one) => one.t >= (grant?.t ?? 0) && one.to === to && one.message.by === by) ?? latest
  const reason = by
    ? { en: 'its holder has not released it', fr: 'son détenteur ne l’a pas libéré' }
    : { en: 'the data from an earlier stage is missing', fr: 'il manque les données d’une étape précédente' }
  return {
    state: by
      ? { en: `@${by} had still not released its lock`, fr: `@${by} n’avait toujours pas libéré son verrou` }
      : {
          en: `@${to} was still waiting for its data from the store`,
          fr: `@${to} attendait toujours ses données du stockage`,
        },
    earlier: [
      grant?.to === by && grant
        ? {
            event: grant,
            label: { en: 'lock', fr: 'verrou' },
            says: {
              en: `@${by} locks order ${call} in @store.`,
              fr: `@${by} verrouille la commande ${call} dans @store.`,
            },
          }
        : undefined,
      {
        event: refusal,
        label: { en: 'refused', fr: 'refus' },
        says: {
          en: `@store refuses the lock to @${to}, because ${reason.en}.`,
          fr: `@store refuse le verrou à @${to}, car ${reason.fr}.`,
        },
      },
    ],
    last: {
      node: to,
      label: { en: 'blocked', fr: 'bloqué' },
      says: { en: `@${to} is still waiting for the lock.`, fr: `@${to} attend toujours le verrou.` },
    },
  }
}

/** The queue has deleted the order on delivery, and its worker never received it or has lost it since. */
function findLoss(violation: PipelineViolation, call: number, stage: Stage): Obstacle | undefined {
  const queue = queueBefore(stage)
  const delivery = messagesOfType(violation.all('message.sent'), 'order').findLast(
    ({ from, message }) => from === queue && message.call === call,
  )
  if (violation.settings.keepUntilDone || !delivery) return undefined
  const { id, to } = delivery
  const nodes = violation.nodes()
  const hasLanded = [...violation.all('message.delivered'), ...violation.all('message.dropped')].some(
    (one) => one.id === id,
  )
  const isHeld = STAGES.flatMap(workersOf).some((worker) => workerFields.of(nodes[worker]).order === call)
  if (!hasLanded || isHeld || nodes[queue]?.disk[call]) return undefined
  const says = {
    en: `@${queue} sends order ${call} to @${to}, and deletes its own copy.`,
    fr: `@${queue} envoie la commande ${call} à @${to} et supprime sa propre copie.`,
  }
  return {
    state: {
      en: `it had been lost after @${queue} sent it to @${to}`,
      fr: `elle s’était perdue après son envoi à @${to} par @${queue}`,
    },
    earlier: [{ event: delivery, label: { en: 'only copy', fr: 'seule copie' }, says }],
    last: {
      node: to,
      label: { en: 'order lost', fr: 'commande perdue' },
      says: {
        en: `@${to} does not have order ${call}, and @${queue} cannot deliver it again.`,
        fr: `@${to} n’a pas la commande ${call}, et @${queue} ne peut pas la livrer de nouveau.`,
      },
    },
  }
}

function describeWait(violation: PipelineViolation, call: number, stage: Stage): Obstacle {
  const queue = queueBefore(stage)
  const nodes = violation.nodes()
  const workers = workersOf(stage).filter((id) => nodes[id]?.status === 'up')
  const expiry = violation
    .all('timer.fired')
    .findLast(({ node, timer }) => node === queue && timers.about(timer, 'visibility') === call)
  const says =
    workers.length === 0
      ? {
          en: `No worker is left to take orders from @${queue}.`,
          fr: `Plus aucun worker ne prend les commandes de @${queue}.`,
        }
      : {
          en: `Order ${call} has still not completed this stage.`,
          fr: `La commande ${call} n’a toujours pas franchi cette étape.`,
        }
  return {
    state: {
      en: `it had not got past the ${STAGE_NAMES[stage].en} stage`,
      fr: `elle n’avait pas franchi l’étape ${STAGE_NAMES[stage].fr}`,
    },
    earlier: [
      expiry && {
        event: expiry,
        node: queue,
        label: 'timeout',
        says: {
          en: `Order ${call} has not been acknowledged in time, so @${queue} makes it available again.`,
          fr: `La commande ${call} n’a pas été acquittée à temps : @${queue} la remet à disposition.`,
        },
      },
    ],
    last: { node: queue, label: { en: `order ${call} stuck`, fr: `commande ${call} bloquée` }, says },
  }
}
