// The roles (client, app, cache and database): how their states, fields and messages are displayed.

import { defineRole, type Role } from '../../../pattern-api/role.ts'
import { createClientRole } from '../../../pattern-parts/roles/client.ts'
import { NO_REQUEST } from '../../../pattern-parts/roles/conditions.ts'
import { RESPONSE_STYLES } from '../../../pattern-parts/roles/messages.ts'
import { createServerRole } from '../../../pattern-parts/roles/server.ts'
import { clientTimeoutMs } from '../claims/claims.ts'
import type { CacheSettings } from '../parameters.ts'
import { appFields, appMachine } from '../protocol/app.ts'
import { cacheFields, cacheMachine } from '../protocol/cache.ts'
import { buildRequest } from '../protocol/client.ts'
import { databaseFields, databaseOptions } from '../protocol/database.ts'
import type { CacheTrace } from '../protocol/trace.ts'
import { readInstances } from './readChart.ts'

const client = createClientRole<CacheSettings, CacheTrace>({
  buildRequest,
  timeoutMs: clientTimeoutMs,
  messages: {
    read: {
      name: { en: 'a read request', fr: 'une demande de lecture' },
      title: { en: 'Reads a price.', fr: 'Lit un prix.' },
      tone: 'request',
    },
    change: {
      name: { en: 'an update', fr: 'une mise à jour' },
      title: { en: 'Updates a price.', fr: 'Modifie un prix.' },
      tone: 'command',
    },
    invalidate: {
      name: { en: 'an invalidation', fr: 'une invalidation' },
      title: { en: 'Removes entries from the cache.', fr: 'Supprime des entrées du cache.' },
      tone: 'command',
    },
  },
})

const app = defineRole({
  title: { en: 'App', fr: 'Application' },
  machine: appMachine,
  instances: readInstances,
  show: appFields.show,
  states: {
    idle: { title: { en: 'idle', fr: 'inactive' }, tone: 'calm', condition: NO_REQUEST },
    working: {
      title: { en: 'busy', fr: 'occupée' },
      tone: 'good',
      condition: { en: 'has requests, but no database read', fr: 'a des requêtes, aucune lecture en base' },
    },
    loading: { title: { en: 'querying database', fr: 'interroge la base' }, tone: 'waiting', condition: null },
  },
  fields: { loads: { en: 'Database queries in progress', fr: 'Requêtes en cours vers la base' } },
  messages: {
    ...RESPONSE_STYLES,
    get: {
      name: { en: 'a lookup', fr: 'une demande de lecture' },
      title: { en: 'Looks up a key in the cache.', fr: 'Cherche une clé dans le cache.' },
      tone: 'request',
    },
    query: {
      name: { en: 'a query', fr: 'une requête' },
      title: { en: 'Reads a value from the database.', fr: 'Lit une valeur dans la base.' },
      tone: 'request',
    },
    update: {
      name: { en: 'an update', fr: 'une mise à jour' },
      title: { en: 'Writes a value to the database.', fr: 'Écrit une valeur dans la base.' },
      tone: 'command',
    },
    set: {
      name: { en: 'a value to cache', fr: 'une valeur à mettre en cache' },
      title: { en: 'Stores a value in the cache.', fr: 'Stocke une valeur dans le cache.' },
      tone: 'vote',
    },
    delete: {
      name: { en: 'an invalidation', fr: 'une invalidation' },
      title: { en: 'Invalidates a cache entry.', fr: 'Invalide une entrée du cache.' },
      tone: 'command',
    },
  },
})

const cache = defineRole({
  title: { en: 'Cache', fr: 'Cache' },
  kind: 'cache',
  machine: cacheMachine,
  show: cacheFields.show,
  states: {
    empty: { title: { en: 'empty', fr: 'vide' }, tone: 'neutral', condition: null },
    filled: { title: { en: 'has entries', fr: 'rempli' }, tone: 'calm', condition: null },
  },
  fields: {
    items: { en: 'Entries', fr: 'Entrées' },
    prices: { en: 'Prices', fr: 'Prix' },
    refused: { en: 'Rejected values', fr: 'Valeurs refusées' },
    upTo: { en: 'Latest change applied', fr: 'Dernier changement appliqué' },
  },
  labels: [{ field: 'prices', title: { en: 'prices', fr: 'prix' }, one: { en: 'price', fr: 'prix' } }],
  messages: {
    hit: {
      name: { en: 'a cache hit', fr: 'un cache hit' },
      title: { en: 'Cache hit: returns the cached value.', fr: 'Cache hit : renvoie la valeur en cache.' },
      tone: 'answer',
    },
    miss: {
      name: { en: 'a cache miss', fr: 'un cache miss' },
      title: {
        en: 'Cache miss: the key is not cached. With leases, `token` allows the reader to store a value.',
        fr: 'Cache miss : la clé n’est pas en cache. Avec les baux, `token` autorise le lecteur à stocker une valeur.',
      },
      tone: 'probe',
    },
    wait: {
      name: { en: 'a “try again” response', fr: 'une réponse « réessayer »' },
      title: {
        en: 'Tells the reader to try again later. If stale values are allowed, `value` is the old value.',
        fr: 'Demande au lecteur de réessayer plus tard. Si les valeurs obsolètes sont permises, `value` contient l’ancienne valeur.',
      },
      tone: 'probe',
    },
    done: {
      name: { en: 'a confirmation', fr: 'une confirmation' },
      title: {
        en: 'Confirms that the entry was stored or deleted.',
        fr: 'Confirme que l’entrée a été stockée ou supprimée.',
      },
      tone: 'answer',
    },
    since: {
      name: { en: 'a request for changes', fr: 'une demande de modifications' },
      title: {
        en: 'Requests the changes after the sequence number `from`.',
        fr: 'Demande les changements postérieurs au numéro `from`.',
      },
      tone: 'probe',
    },
  },
})

const server = createServerRole({
  ...databaseOptions,
  messages: {
    row: {
      name: { en: 'a row', fr: 'une ligne' },
      title: { en: 'Returns a value from the database.', fr: 'Renvoie une valeur lue dans la base.' },
      tone: 'answer',
    },
    updated: {
      name: { en: 'a confirmation', fr: 'une confirmation' },
      title: {
        en: 'Confirms that the database has stored the write.',
        fr: 'Confirme que la base a enregistré l’écriture.',
      },
      tone: 'answer',
    },
    failed: {
      name: { en: 'an error', fr: 'une erreur' },
      title: { en: 'Reports a database error.', fr: 'Signale une erreur de la base.' },
      tone: 'error',
    },
    changes: {
      name: { en: 'a list of changes', fr: 'une liste de modifications' },
      title: {
        en: 'Lists the changes up to the sequence number `to`.',
        fr: 'Fournit les changements jusqu’au numéro `to`.',
      },
      tone: 'news',
    },
  },
})

const database = defineRole({
  ...server,
  title: { en: 'Database', fr: 'Base de données' },
  kind: 'database',
  work: 'heavy',
  show: databaseFields.show,
  fields: {
    rows: { en: 'Rows', fr: 'Lignes' },
    prices: { en: 'Prices', fr: 'Prix' },
    at: { en: 'Latest change number', fr: 'Numéro du dernier changement' },
    ...server.fields,
  },
  labels: [{ field: 'prices', title: { en: 'prices', fr: 'prix' }, one: { en: 'price', fr: 'prix' } }],
  usesDisk: true,
})

export const roles: Readonly<Record<string, Role>> = { client, app, cache, database }
