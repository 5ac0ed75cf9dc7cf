// The roles (client and server): how their states, fields and messages are displayed.

import { defineRole, type Role } from '../../../pattern-api/role.ts'
import { createClientRole } from '../../../pattern-parts/roles/client.ts'
import { NO_REQUEST } from '../../../pattern-parts/roles/conditions.ts'
import { RESPONSE_STYLES } from '../../../pattern-parts/roles/messages.ts'
import type { TimeoutSettings } from '../parameters.ts'
import { chainFields, serverMachine } from '../protocol/server.ts'
import type { TimeoutTrace } from '../protocol/trace.ts'
import { requestInstances } from './requestChart.ts'

const client = createClientRole<TimeoutSettings, TimeoutTrace>({
  buildRequest: (_, { settings, variant }) => ({
    to: 'shop',
    message: {
      type: 'request',
      ...(variant === 'deadline' && settings.timeouts && { timeout: settings.callTimeout }),
    },
  }),
  timeoutMs: ({ timeouts, callTimeout }) => (timeouts ? callTimeout : null),
  messages: {
    request: {
      name: { en: 'a request', fr: 'une requête' },
      title: {
        en: 'A call to the next server. `timeout` is how much longer the caller will wait, in ms.',
        fr: 'Appel au serveur suivant. `timeout` indique combien de temps l’appelant attendra encore, en ms.',
      },
      tone: 'request',
    },
  },
})

const server = defineRole({
  title: { en: 'Server', fr: 'Serveur' },
  machine: serverMachine,
  instances: requestInstances,
  work: 'light',
  answersErrors: true,
  show: chainFields.show,
  states: {
    idle: { title: { en: 'idle', fr: 'au repos' }, tone: 'calm', condition: NO_REQUEST },
    working: {
      title: { en: 'working', fr: 'au travail' },
      tone: 'good',
      condition: { en: 'processes a request itself', fr: 'traite lui-même une requête' },
    },
    waiting: {
      title: { en: 'waiting', fr: 'en attente' },
      tone: 'waiting',
      condition: { en: 'every request awaits the next service', fr: 'chaque requête attend le service suivant' },
    },
  },
  fields: {
    calls: { en: 'Calls in progress', fr: 'Appels en cours' },
    queue: { en: 'Queued calls', fr: 'Appels en file d’attente' },
    done: { en: 'Successful calls', fr: 'Appels réussis' },
  },
  labels: [
    { field: 'calls', title: { en: 'calls', fr: 'appels' }, one: { en: 'call', fr: 'appel' } },
    { field: 'queue', title: { en: 'queue', fr: 'file' } },
  ],
  messages: RESPONSE_STYLES,
})

export const roles: Readonly<Record<string, Role>> = { client, server }
