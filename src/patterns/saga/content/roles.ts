// The roles, with the titles of their states, fields and messages. In a choreography every service has its own role,
// because each one subscribes to different events.

import {
  type ArrowWords,
  defineRole,
  type MessageStyle,
  type MessageTone,
  type Role,
  type StateStyle,
} from '../../../pattern-api/role.ts'
import { SOME_REQUEST } from '../../../pattern-parts/roles/conditions.ts'
import { busFields, busMachine } from '../protocol/bus.ts'
import { choreographedFields, createChoreographedMachine } from '../protocol/choreographedService.ts'
import { clientFields, clientMachine } from '../protocol/client.ts'
import { serviceFields } from '../protocol/localTransactions.ts'
import { orchestratedServiceMachine } from '../protocol/orchestratedService.ts'
import { orchestratorFields, orchestratorMachine } from '../protocol/orchestrator.ts'
import { readerFields, readerMachine } from '../protocol/reader.ts'
import { sagaMachine } from '../protocol/sagaMachine.ts'
import { EXAMPLES } from '../protocol/steps.ts'
import { SAGA_STYLES } from './labels.ts'
import { type LabelledStep, labelStep } from './stepTexts.ts'

export const choreographedRole = (service: string) => `${service}Service`

const idle: StateStyle = {
  title: { en: 'idle', fr: 'au repos' },
  tone: 'calm',
  condition: { en: 'nothing in progress', fr: 'rien en cours' },
}
const executing: StateStyle = {
  title: { en: 'executing', fr: 'exécution' },
  tone: 'trying',
  condition: { en: 'runs steps, and no compensation', fr: 'des étapes en cours, aucune compensation' },
}
const compensating: StateStyle = {
  title: { en: 'compensating', fr: 'compensation' },
  tone: 'waiting',
  condition: { en: 'a compensation is in progress', fr: 'une compensation est en cours' },
}
const waitingForHuman: StateStyle = {
  title: { en: 'saga stuck', fr: 'saga bloquée' },
  tone: 'bad',
  condition: { en: 'needs an operator', fr: 'attend un opérateur' },
}

const SAGA_ARROWS: ArrowWords = {
  'executing -> executing': { en: 'a step commits, the next starts', fr: 'une étape est validée, la suivante démarre' },
  'executing -> completed': { en: 'the last step commits', fr: 'la dernière étape est validée' },
  'executing -> compensated': {
    en: 'first step rejected: nothing to undo',
    fr: 'première étape refusée : rien à compenser',
  },
  'executing -> compensating': {
    en: 'later step rejected, or attempts run out',
    fr: 'refus après l’étape 1, ou tentatives épuisées',
  },
  'compensating -> compensating': {
    en: 'compensates a step, then the previous one',
    fr: 'compense une étape, puis la précédente',
  },
  'compensating -> compensated': { en: 'the last compensation succeeds', fr: 'la dernière compensation réussit' },
  'compensating -> stuck': { en: 'a compensation fails too often', fr: 'une compensation échoue trop de fois' },
  'stuck -> compensating': {
    en: 'resumed by an operator, or late success',
    fr: 'relance par un opérateur, ou succès tardif',
  },
  'stuck -> compensated': {
    en: 'the last compensation succeeds late',
    fr: 'la dernière compensation finit par réussir',
  },
}

const resolve = { en: 'Resume stuck sagas', fr: 'Relancer les sagas bloquées' }
const needsHuman = { en: 'Sagas waiting for an operator', fr: 'Sagas en attente d’un opérateur' }

/** Events keep the names that the services publish them under. */
function eventStyle(type: string, tone: MessageTone, title: MessageStyle['title']): Record<string, MessageStyle> {
  return { [type]: { name: { en: `an event ${type}`, fr: `un événement ${type}` }, title, tone } }
}

function eventStyles({ action, compensation, events }: LabelledStep): Readonly<Record<string, MessageStyle>> {
  const success = ({ en, fr }: LabelledStep['action']) => ({
    en: `Announces that the service was able to ${en}.`,
    fr: `Annonce que le service a pu ${fr}.`,
  })
  const failure = {
    en: `Announces that the service refused to ${action.en}.`,
    fr: `Annonce que le service a refusé de ${action.fr}.`,
  }
  return {
    ...eventStyle(events.done, 'news', success(action)),
    ...(events.failed && eventStyle(events.failed, 'error', failure)),
    ...(events.undone && eventStyle(events.undone, 'vote', success(compensation))),
  }
}

const service = {
  title: { en: 'Service', fr: 'Service' },
  answersErrors: true,
  work: 'light',
  actions: { refuseNext: { en: 'Reject the next step', fr: 'Refuser la prochaine étape' } },
  states: { idle, executing, compensating },
  fields: {
    executing: { en: 'Steps in progress', fr: 'Étapes en cours' },
    compensating: { en: 'Compensations in progress', fr: 'Compensations en cours' },
  },
  usesDisk: true,
} satisfies Partial<Role>

const choreographedServices = Object.values(EXAMPLES).flatMap((steps) =>
  steps.map((step): [string, Role] => [
    choreographedRole(step.id),
    defineRole({
      ...service,
      machine: createChoreographedMachine(steps, step),
      show: choreographedFields.show,
      fields: { ...service.fields, unsent: { en: 'Events to publish', fr: 'Événements à publier' } },
      messages: eventStyles(labelStep(step)),
    }),
  ]),
)

export const roles: Readonly<Record<string, Role>> = {
  client: defineRole({
    title: { en: 'Client', fr: 'Client' },
    machine: clientMachine,
    client: true,
    show: clientFields.show,
    states: {
      idle: { ...idle, tone: 'neutral' },
      waiting: { title: { en: 'waiting', fr: 'en attente' }, tone: 'waiting', condition: SOME_REQUEST },
    },
    fields: { open: { en: 'Pending sagas (oldest 20)', fr: 'Sagas en attente (les 20 plus anciennes)' } },
    messages: {
      request: {
        name: { en: 'a request', fr: 'une requête' },
        title: { en: 'Starts a saga.', fr: 'Lance une saga.' },
        tone: 'request',
      },
    },
  }),
  reader: defineRole({
    title: { en: 'Reader', fr: 'Lecteur' },
    machine: readerMachine,
    client: true,
    show: readerFields.show,
    states: {
      idle: { ...idle, tone: 'neutral' },
      waiting: { title: { en: 'reading', fr: 'lecture' }, tone: 'trying', condition: SOME_REQUEST },
    },
    fields: {
      reading: { en: 'Reads in progress', fr: 'Lectures en cours' },
      halfDone: { en: 'Dirty reads', fr: 'Lectures sales' },
    },
    labels: [{ field: 'halfDone', title: { en: 'dirty reads', fr: 'lectures sales' } }],
    messages: {
      read: {
        name: { en: 'a read request', fr: 'une demande de lecture' },
        title: {
          en: 'Asks a service for its latest data.',
          fr: 'Demande à un service ses dernières données.',
        },
        tone: 'request',
      },
    },
  }),
  orchestrator: defineRole({
    title: { en: 'Orchestrator', fr: 'Orchestrateur' },
    kind: 'coordinator',
    machine: orchestratorMachine,
    usesDisk: true,
    instances: {
      title: { en: 'Saga', fr: 'Saga' },
      machine: sagaMachine,
      states: SAGA_STYLES,
      arrows: () => SAGA_ARROWS,
    },
    actions: { resolve },
    show: orchestratorFields.show,
    states: { idle, executing, compensating, waitingForHuman },
    fields: {
      underWay: { en: 'Running sagas', fr: 'Sagas en cours d’exécution' },
      rollingBack: { en: 'Sagas being compensated', fr: 'Sagas en cours de compensation' },
      needsHuman,
    },
    messages: {
      accepted: {
        name: { en: 'an acknowledgement', fr: 'un accusé de réception' },
        title: { en: 'Confirms that the saga has started.', fr: 'Confirme que la saga a démarré.' },
        tone: 'answer',
      },
      result: {
        name: { en: 'a result', fr: 'un résultat' },
        title: {
          en: 'Tells the client whether the saga completed or was compensated.',
          fr: 'Indique au client si la saga a réussi ou a été compensée.',
        },
        tone: 'answer',
      },
      execute: {
        name: { en: 'a command', fr: 'une commande d’exécution' },
        title: {
          en: 'Tells a service to run its step.',
          fr: 'Demande à un service d’exécuter son étape.',
        },
        tone: 'command',
      },
      compensate: {
        name: { en: 'a compensation command', fr: 'une commande de compensation' },
        title: {
          en: 'Tells a service to compensate its step.',
          fr: 'Demande à un service de compenser son étape.',
        },
        tone: 'vote',
      },
    },
  }),
  bus: defineRole({
    title: { en: 'Event bus', fr: 'Bus d’événements' },
    kind: 'broker',
    machine: busMachine,
    usesDisk: true,
    actions: { resolve },
    show: busFields.show,
    states: {
      idle,
      delivering: {
        title: { en: 'delivering', fr: 'distribution' },
        tone: 'trying',
        condition: { en: 'has events to deliver', fr: 'a des événements à distribuer' },
      },
      waitingForHuman,
    },
    fields: { undelivered: { en: 'Unacknowledged events', fr: 'Événements non acquittés' }, needsHuman },
    messages: {
      published: {
        name: { en: 'a confirmation', fr: 'une confirmation' },
        title: {
          en: 'Confirms that the bus has stored the event.',
          fr: 'Confirme que le bus a enregistré l’événement.',
        },
        tone: 'answer',
      },
    },
  }),
  service: defineRole({
    ...service,
    machine: orchestratedServiceMachine,
    clock: 'none',
    show: serviceFields.show,
    messages: {
      done: {
        name: { en: 'a confirmation', fr: 'une confirmation' },
        title: { en: 'Confirms that the step has committed.', fr: 'Confirme que l’étape est validée.' },
        tone: 'answer',
      },
      refused: {
        name: { en: 'a refusal', fr: 'un refus' },
        title: {
          en: 'Rejects the step for a business reason, such as a declined card.',
          fr: 'Refuse l’étape pour une raison métier, comme une carte invalide.',
        },
        tone: 'error',
      },
      compensated: {
        name: { en: 'a compensation confirmation', fr: 'une confirmation de compensation' },
        title: {
          en: 'Confirms that the step has been compensated.',
          fr: 'Confirme que l’étape est compensée.',
        },
        tone: 'answer',
      },
      error: {
        name: { en: 'an error', fr: 'une erreur' },
        title: {
          en: 'Reports a transient error, so the orchestrator can retry.',
          fr: 'Signale une erreur transitoire : l’orchestrateur peut réessayer.',
        },
        tone: 'probe',
      },
      ack: {
        name: { en: 'an acknowledgement', fr: 'un acquittement' },
        title: {
          en: 'Confirms that the service has processed the event.',
          fr: 'Confirme que le service a traité l’événement.',
        },
        tone: 'answer',
      },
      nack: {
        name: { en: 'a negative acknowledgement', fr: 'un acquittement négatif' },
        title: {
          en: 'Reports a transient error, so the bus must deliver the event again.',
          fr: 'Signale une erreur transitoire : le bus doit renvoyer l’événement.',
        },
        tone: 'probe',
      },
      records: {
        name: { en: 'a result', fr: 'un résultat' },
        title: {
          en: 'Returns the service’s latest data.',
          fr: 'Renvoie les dernières données du service.',
        },
        tone: 'answer',
      },
    },
  }),
  ...Object.fromEntries(choreographedServices),
}
