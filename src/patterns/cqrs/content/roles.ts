// The roles, with the titles of their states, fields and messages.

import { decidedGuard, defineRole, type Role } from '../../../pattern-api/role.ts'
import { createClientRole } from '../../../pattern-parts/roles/client.ts'
import { NO_REQUEST, SOME_REQUEST } from '../../../pattern-parts/roles/conditions.ts'
import { createServerRole } from '../../../pattern-parts/roles/server.ts'
import type { CqrsSettings } from '../parameters.ts'
import { clientLogic } from '../protocol/client.ts'
import { commandsFields, commandsMachine } from '../protocol/commands.ts'
import { projectorFields, projectorMachine } from '../protocol/projector.ts'
import { queriesFields, queriesServer } from '../protocol/queries.ts'
import { storeFields, storeServer } from '../protocol/store.ts'
import type { CqrsTrace } from '../protocol/trace.ts'

const client = createClientRole<CqrsSettings, CqrsTrace, number>({
  ...clientLogic,
  messages: {
    order: {
      name: { en: 'a command', fr: 'une commande' },
      title: { en: 'A command that orders or returns items.', fr: 'Commande qui achète ou retourne des articles.' },
      tone: 'command',
    },
    get: {
      name: { en: 'a query', fr: 'une requête' },
      title: { en: 'A query for the order totals.', fr: 'Requête de lecture du total des achats.' },
      tone: 'request',
    },
  },
})

const commands = defineRole({
  title: { en: 'Write model', fr: 'Modèle d’écriture' },
  machine: commandsMachine,
  show: commandsFields.show,
  states: {
    idle: { title: { en: 'idle', fr: 'au repos' }, tone: 'calm', condition: NO_REQUEST },
    deciding: { title: { en: 'validating', fr: 'validation' }, tone: 'good', condition: SOME_REQUEST },
  },
  fields: { open: { en: 'Commands in progress', fr: 'Commandes en cours' } },
  messages: {
    load: {
      name: { en: 'a load request', fr: 'une demande de chargement' },
      title: { en: 'Loads the state from the store.', fr: 'Charge l’état depuis le stockage.' },
      tone: 'request',
    },
    append: {
      name: { en: 'a write request', fr: 'une demande d’écriture' },
      title: { en: 'Asks the store to record a change.', fr: 'Demande au stockage d’enregistrer un changement.' },
      tone: 'command',
    },
    done: {
      name: { en: 'a confirmation', fr: 'une confirmation' },
      title: {
        en: 'Confirms the order, and returns the new version.',
        fr: 'Confirme l’achat et renvoie la nouvelle version.',
      },
      tone: 'answer',
    },
    refused: {
      name: { en: 'a refusal', fr: 'un refus' },
      title: {
        en: 'Rejects a request: the stock is too low, more items are returned than were sold, or a past state is no longer stored.',
        fr: 'Rejette une requête : le stock est insuffisant, le client retourne plus d’articles qu’il n’en a été vendu, ou un état passé n’est plus conservé.',
      },
      tone: 'error',
    },
  },
})

const storeBase = createServerRole({
  ...storeServer,
  messages: {
    stream: {
      name: { en: 'an event stream', fr: 'un flux d’événements' },
      title: {
        en: 'Returns the latest snapshot and the events that follow it.',
        fr: 'Renvoie le dernier snapshot et les événements qui le suivent.',
      },
      tone: 'answer',
    },
    appended: {
      name: { en: 'a confirmation', fr: 'une confirmation' },
      title: { en: 'Confirms that the change is stored.', fr: 'Confirme que le changement est enregistré.' },
      tone: 'answer',
    },
    conflict: {
      name: { en: 'a conflict error', fr: 'une erreur de conflit' },
      title: {
        en: 'Rejects a write, because a newer version exists.',
        fr: 'Rejette une écriture, parce qu’il existe une version plus récente.',
      },
      tone: 'error',
    },
    events: {
      name: { en: 'a batch of events', fr: 'un lot d’événements' },
      title: { en: 'Returns the next events.', fr: 'Renvoie les événements suivants.' },
      tone: 'answer',
    },
    failed: {
      name: { en: 'an error', fr: 'une erreur' },
      title: { en: 'Reports that the request has failed.', fr: 'Signale que la requête a échoué.' },
      tone: 'error',
    },
    news: {
      name: { en: 'an event', fr: 'un événement' },
      title: { en: 'Announces a new event.', fr: 'Annonce un nouvel événement.' },
      tone: 'news',
    },
  },
})

const store = defineRole({
  ...storeBase,
  title: { en: 'Event store', fr: 'Event store (journal d’événements)' },
  kind: 'database',
  actions: { correct: { en: 'Correct the first order', fr: 'Corriger le premier achat' } },
  show: storeFields.show,
  fields: {
    at: { en: 'Version', fr: 'Version' },
    orders: { en: 'Orders', fr: 'Achats' },
    pieces: { en: 'Items sold', fr: 'Articles vendus' },
    ...storeBase.fields,
  },
  labels: [{ field: 'at', title: { en: 'version', fr: 'version' } }],
  usesDisk: true,
})

const projector = defineRole({
  title: { en: 'Projector', fr: 'Projecteur' },
  kind: 'worker',
  machine: projectorMachine,
  possible: ({ catchUp }) => decidedGuard('isCatchUpEnabled', catchUp === true),
  usesDisk: true,
  show: projectorFields.show,
  actions: { rebuild: { en: 'Rebuild from the first event', fr: 'Reconstruire depuis le premier événement' } },
  states: {
    starting: { title: { en: 'starting', fr: 'démarrage' }, tone: 'neutral' },
    current: { title: { en: 'up to date', fr: 'à jour' }, tone: 'good' },
    behind: { title: { en: 'catching up', fr: 'en rattrapage' }, tone: 'trying' },
  },
  arrows: ({ catchUp }, _, lines) => ({
    'starting -> behind': { en: 'resumes from its checkpoint', fr: 'reprend à son checkpoint' },
    'starting -> current': { en: 'starts without catching up', fr: 'démarre sans rattrapage' },
    'current -> behind': catchUp
      ? { en: 'is notified, or polls the event store', fr: 'est notifié, ou interroge l’event store' }
      : { en: 'is notified of an event', fr: 'est notifié d’un événement' },
    ...(lines.some(({ kind }) => kind === 'do') && {
      'current -> behind': {
        en: 'looks for new events, or rebuilds',
        fr: 'cherche de nouveaux événements, ou reconstruit',
      },
    }),
    'behind -> current': catchUp
      ? { en: 'every known event is applied', fr: 'tous les événements connus sont appliqués' }
      : { en: 'delivers the events, or gives up', fr: 'livre les événements, ou renonce' },
  }),
  fields: {
    at: { en: 'Last event delivered', fr: 'Dernier événement livré' },
    saved: { en: 'Checkpoint on disk', fr: 'Checkpoint sur disque' },
  },
  labels: [{ field: 'at', title: { en: 'event', fr: 'événement' } }],
  messages: {
    read: {
      name: { en: 'a read request', fr: 'une demande de lecture' },
      title: { en: 'Asks for the next events.', fr: 'Demande les événements suivants.' },
      tone: 'request',
    },
    apply: {
      name: { en: 'a batch of events', fr: 'un lot d’événements' },
      title: { en: 'Delivers events to a projection.', fr: 'Livre des événements à une projection.' },
      tone: 'news',
    },
  },
})

const broker: Role = { ...projector, title: { en: 'Message broker', fr: 'Broker de messages' }, kind: 'broker' }

const queriesBase = createServerRole({
  ...queriesServer,
  title: { en: 'Read model', fr: 'Modèle de lecture' },
  messages: {
    page: {
      name: { en: 'a result', fr: 'un résultat' },
      title: { en: 'Returns the order totals.', fr: 'Renvoie le total des achats.' },
      tone: 'answer',
    },
    replaced: {
      name: { en: 'a replacement notice', fr: 'un avis de remplacement' },
      title: {
        en: 'Reports that a rebuilt read model has replaced this one.',
        fr: 'Signale qu’un modèle de lecture reconstruit a remplacé celui-ci.',
      },
      tone: 'answer',
    },
    applied: {
      name: { en: 'an acknowledgement', fr: 'un acquittement' },
      title: {
        en: 'Confirms that the events have been applied.',
        fr: 'Confirme que les événements ont été appliqués.',
      },
      tone: 'answer',
    },
  },
})

const queries = defineRole({
  ...queriesBase,
  show: queriesFields.show,
  fields: {
    at: { en: 'Last event applied', fr: 'Dernier événement appliqué' },
    orders: { en: 'Orders counted', fr: 'Achats comptés' },
    pieces: { en: 'Items sold', fr: 'Articles vendus' },
    counted: { en: 'Ranges of events applied', fr: 'Plages d’événements appliqués' },
    anew: { en: 'Last event applied by the rebuild', fr: 'Dernier événement appliqué par la reconstruction' },
    ...queriesBase.fields,
  },
  labels: [{ field: 'orders', title: { en: 'orders', fr: 'achats' } }],
  kind: 'database',
  work: 'heavy',
  usesDisk: true,
})

const service: Role = { ...queries, title: { en: 'Service', fr: 'Service' }, kind: 'server', work: 'light' }

export const roles = { client, commands, store, projector, queries, broker, service }
