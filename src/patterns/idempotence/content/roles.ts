// The roles (client and service): how their states, fields and messages are displayed.

import { defineRole, type Role } from '../../../pattern-api/role.ts'
import { serverParameters } from '../../../pattern-parts/parameters.ts'
import { createClientRole } from '../../../pattern-parts/roles/client.ts'
import { createServerRole } from '../../../pattern-parts/roles/server.ts'
import { clientOptions } from '../protocol/client.ts'
import { serviceFields, serviceOptions } from '../protocol/service.ts'
import { keyInstances } from './keyChart.ts'

const client = createClientRole({
  ...clientOptions,
  messages: {
    set: {
      name: { en: 'an email change', fr: 'un changement d’e-mail' },
      title: { en: 'A request to set the email address.', fr: 'Demande de modification de l’adresse e-mail.' },
      tone: 'request',
    },
    add: {
      name: { en: 'a deposit', fr: 'un dépôt' },
      title: { en: 'A request to deposit money.', fr: 'Demande de dépôt sur le compte.' },
      tone: 'command',
    },
  },
})

const server = createServerRole({
  ...serviceOptions,
  title: { en: 'Service', fr: 'Service' },
  parameters: serverParameters({ serviceTimeMs: 300, workers: 10, queue: 100 }),
  messages: {
    response: {
      name: { en: 'a response', fr: 'une réponse' },
      title: { en: 'Confirms that the request succeeded.', fr: 'Confirme que la requête a abouti.' },
      tone: 'answer',
    },
    conflict: {
      name: { en: 'a conflict error', fr: 'une erreur de conflit' },
      title: {
        en: '409 Conflict: a request with the same key is still in progress.',
        fr: '409 Conflict : une requête portant la même clé est encore en cours.',
      },
      tone: 'error',
    },
    error: {
      name: { en: 'an error', fr: 'une erreur' },
      title: {
        en: 'Reports that the request was rejected or failed.',
        fr: 'Signale que la requête a été rejetée ou a échoué.',
      },
      tone: 'error',
    },
  },
})

const service = defineRole({
  ...server,
  instances: keyInstances,
  syncMs: 10,
  show: serviceFields.show,
  fields: {
    ...server.fields,
    email: { en: 'Email address', fr: 'Adresse e-mail' },
    balance: { en: 'Balance (€)', fr: 'Solde (€)' },
    keys: { en: 'Latest keys and their stored responses', fr: 'Dernières clés et réponses associées' },
  },
  labels: [{ field: 'balance', title: { en: 'balance', fr: 'solde' } }],
  usesDisk: true,
  work: 'heavy',
})

export const roles: Readonly<Record<string, Role>> = { client, service }
