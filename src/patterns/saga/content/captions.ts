// Captions for the first time that each service runs, rejects or compensates a step, and for crashes and dirty reads.
// Sagas overlap, so each caption names its own.

import type { Caption, Captions } from '../../../pattern-api/caption.ts'
import { captionsFromFold, combineCaptions, eventCaptions } from '../../../pattern-parts/views/folds.ts'
import { aboutHeldRequest } from '../../../pattern-parts/views/heldRequest.ts'
import type { TraceFold } from '../../../sim/replay/traceFold.ts'
import { SortedMap } from '../../../sim/sortedMap.ts'
import type { MessageSent } from '../../../sim/trace.ts'
import type { LocalizedText } from '../../../text/localizedText.ts'
import type { SagaSettings } from '../parameters.ts'
import { busFields } from '../protocol/bus.ts'
import { isAboutSaga, type Message, ORCHESTRATOR } from '../protocol/messages.ts'
import { asReadResult, type SagaTrace } from '../protocol/trace.ts'
import { type LabelledStep, labelledStepsOf } from './stepTexts.ts'

interface OrchestratorStatus {
  /** The sagas about which it has sent a message, but not yet the result. */
  readonly open: SortedMap<true>
  /** True from a restart until the orchestrator next sends a message. */
  readonly hasJustRestarted: boolean
}

const orchestratorStatus: TraceFold<OrchestratorStatus, SagaTrace> = {
  start: { open: SortedMap.EMPTY, hasJustRestarted: false },
  next: (status, event) => {
    if (event.type === 'node.restarted' && event.node === ORCHESTRATOR)
      return { open: SortedMap.EMPTY, hasJustRestarted: true }
    if (event.type !== 'message.sent' || event.from !== ORCHESTRATOR || !isAboutSaga(event.message)) return status
    const { type, saga } = event.message
    return { open: type === 'result' ? status.open.delete(saga) : status.open.set(saga, true), hasJustRestarted: false }
  },
}

export function captions(settings: SagaSettings): Captions {
  const steps = labelledStepsOf(settings)
  const all = combineCaptions(
    outageCaptions(steps, settings),
    orchestratorCaptions(steps),
    serviceCaptions(steps),
    outcomeCaptions,
  )
  return aboutHeldRequest<SagaTrace>(all, settings, (message) => (isAboutSaga(message) ? message.saga : undefined))
}

function orchestratorCaptions(steps: readonly LabelledStep[]): Captions {
  return captionsFromFold<OrchestratorStatus, SagaTrace>(orchestratorStatus, (event, { open, hasJustRestarted }) => {
    if (event.type === 'node.crashed')
      return event.node === ORCHESTRATOR && open.size > 0 && { node: ORCHESTRATOR, says: describeCrash(open.keys()) }
    if (event.type !== 'message.sent' || !isAboutSaga(event.message)) return null
    const { type, saga } = event.message
    const step = (type === 'execute' || type === 'compensate') && steps.find(({ id }) => id === event.to)
    if (!step) return null
    if (hasJustRestarted) return { node: ORCHESTRATOR, says: RECOVERY }
    if (type === 'compensate') return firstTime(event, describeCompensation(step, saga))
    return firstTime(event, step === steps[0] ? describeFirstStep(saga) : describeStep(step, saga))
  })
}

const crashedNodes: TraceFold<readonly string[]> = {
  start: [],
  next: (nodes, event) => {
    if (event.type === 'node.crashed') return [...nodes, event.node]
    return event.type === 'node.restarted' ? nodes.filter((node) => node !== event.node) : nodes
  },
}

/** Says what becomes of the commands that are sent to a service while it is down. */
function outageCaptions(steps: readonly LabelledStep[], { attempts }: SagaSettings): Captions {
  return captionsFromFold<readonly string[], SagaTrace>(crashedNodes, (event, crashed) => {
    if (event.type !== 'message.sent' || !crashed.includes(event.to) || !isAboutSaga(event.message)) return null
    const { type, saga } = event.message
    const step = (type === 'execute' || type === 'compensate') && steps.find(({ id }) => id === event.to)
    if (!step) return null
    const says = type === 'execute' ? describeRetries(step, saga, attempts) : describeGivingUp(step, saga)
    return { node: ORCHESTRATOR, once: `${type} while down ${step.id}`, says }
  })
}

function serviceCaptions(steps: readonly LabelledStep[]): Captions {
  return eventCaptions<SagaTrace>((event) => {
    if (event.type !== 'message.sent' || !isAboutSaga(event.message)) return null
    const step = steps.find(({ id }) => id === event.from)
    const says = step && describeReport(step, event.message)
    return says && firstTime(event, says)
  })
}

const outcomeCaptions = eventCaptions<SagaTrace>((event) => {
  switch (event.type) {
    case 'message.sent':
      return (
        event.message.type === 'result' &&
        event.message.outcome === 'compensated' &&
        firstTime(event, describeFailure(event.message.saga))
      )
    case 'operation.completed': {
      const read = asReadResult(event.value)
      return read?.halfDone && { node: event.client, once: 'dirtyRead', says: describeDirtyRead(Number(read.saga)) }
    }
    case 'node.context': {
      // The orchestrator shows the same field as the bus.
      const stuck = busFields.changedBy(event).needsHuman?.at(-1)
      return stuck !== undefined && { node: event.node, series: 'stuck', says: describeStuck(stuck) }
    }
    default:
      return null
  }
})

/** A caption that is shown once for each type of message on each link. */
function firstTime({ from, to, message }: MessageSent<SagaTrace>, says: LocalizedText): Caption {
  return { node: from, once: `${message.type} ${from} ${to}`, says }
}

const describeFirstStep = (saga: number): LocalizedText => ({
  en: `Saga ${saga} starts. The orchestrator calls the services in turn, and each one commits its own step.`,
  fr: `La saga ${saga} commence. L’orchestrateur appelle les services tour à tour, et chacun valide sa propre étape.`,
})

const describeStep = ({ id, action }: LabelledStep, saga: number): LocalizedText => ({
  en: `For saga ${saga}, the orchestrator tells @${id} to ${action.en}.`,
  fr: `Pour la saga ${saga}, l’orchestrateur demande à @${id} de ${action.fr}.`,
})

const describeCompensation = ({ id, compensation }: LabelledStep, saga: number): LocalizedText => ({
  en: `To compensate saga ${saga}, the orchestrator tells @${id} to ${compensation.en}.`,
  fr: `Pour compenser son étape de la saga ${saga}, @${id} doit ${compensation.fr}.`,
})

const describeRetries = ({ id }: LabelledStep, saga: number, attempts: number): LocalizedText => ({
  en: `@${id} is down, so saga ${saga} gets no reply. The orchestrator will give up on this step after attempt ${attempts}.`,
  fr: `@${id} est en panne : la saga ${saga} reste sans réponse. L’orchestrateur renoncera à cette étape après la tentative ${attempts}.`,
})

const describeGivingUp = ({ id }: LabelledStep, saga: number): LocalizedText => ({
  en: `Saga ${saga} must be compensated, and the orchestrator repeats that command until @${id} is back.`,
  fr: `Il faut compenser la saga ${saga}, et l’orchestrateur répète cette commande jusqu’au retour de @${id}.`,
})

/** Describes a service's reply or event. */
function describeReport(
  { id: node, events }: LabelledStep,
  { type, saga }: Extract<Message, { saga: number }>,
): LocalizedText | null {
  switch (type) {
    case 'refused':
    case events.failed:
      return {
        en: `@${node} rejects its step of saga ${saga}, so any earlier steps must be compensated.`,
        fr: `@${node} refuse son étape de la saga ${saga} : il faut compenser celles qui sont déjà validées.`,
      }
    case 'error':
    case 'nack':
      return {
        en: `@${node} returns an error, which may be transient, for saga ${saga}.`,
        fr: `@${node} renvoie une erreur, peut-être transitoire, pour la saga ${saga}.`,
      }
    case events.done:
      return {
        en: `@${node} has committed its step of saga ${saga}, and publishes an event to say so.`,
        fr: `@${node} a validé son étape de la saga ${saga}, et publie un événement pour l’annoncer.`,
      }
    case events.undone:
      return {
        en: `@${node} has compensated its step of saga ${saga}, and publishes an event to say so.`,
        fr: `@${node} a compensé son étape de la saga ${saga}, et publie un événement pour l’annoncer.`,
      }
    default:
      return null
  }
}

function describeCrash(open: readonly number[]): LocalizedText {
  const [en, fr] = open.length > 1 ? ['several sagas', 'plusieurs sagas'] : [`saga ${open[0]}`, `la saga ${open[0]}`]
  return {
    en: `The orchestrator crashes in the middle of ${en}, and no other node can take over.`,
    fr: `L’orchestrateur plante au milieu de ${fr}, et aucun autre nœud ne peut prendre le relais.`,
  }
}

const RECOVERY: LocalizedText = {
  en: 'The orchestrator reads its progress log and resumes the unfinished sagas.',
  fr: 'L’orchestrateur relit son journal de progression et reprend les sagas inachevées.',
}

const describeFailure = (saga: number): LocalizedText => ({
  en: `Saga ${saga} has nothing left to compensate, so the client is told that its request failed.`,
  fr: `Il ne reste rien à compenser dans la saga ${saga} : le client apprend que sa requête a échoué.`,
})

const describeDirtyRead = (saga: number): LocalizedText => ({
  en: `The reader sees some steps of saga ${saga} but not the others. This is a dirty read.`,
  fr: `Le lecteur ne voit qu’une partie des étapes de la saga ${saga} : c’est une lecture sale.`,
})

const describeStuck = (saga: number): LocalizedText => ({
  en: `Too many attempts have failed, so saga ${saga} is stuck until an operator steps in.`,
  fr: `Trop de tentatives ont échoué : la saga ${saga} est bloquée jusqu’à l’intervention d’un opérateur.`,
})
