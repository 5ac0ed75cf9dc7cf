// The two roles, with the titles of their states, fields and messages.
import { decidedGuard, defineRole, type Role } from '../../../pattern-api/role.ts'
import { NO_REQUEST, SOME_REQUEST } from '../../../pattern-parts/roles/conditions.ts'
import { KEYS } from '../parameters.ts'
import { clientFields, clientMachine } from '../protocol/client.ts'
import { keyField, replicaFields } from '../protocol/fields.ts'
import { replicaMachine } from '../protocol/replica.ts'
import { requestInstances } from './requestChart.ts'

export const roles: Readonly<Record<string, Role>> = {
  replica: defineRole({
    title: { en: 'Replica', fr: 'Réplica' },
    kind: 'database',
    machine: replicaMachine,
    instances: requestInstances,
    possible: ({ hintedHandoff, quorum }) => ({
      ...decidedGuard('hintedHandoffOn', hintedHandoff === true),
      hasHints: hintedHandoff === true || quorum === 'sloppy',
    }),
    usesDisk: true,
    losesDisk: true,
    actions: { repair: { en: 'Run anti-entropy now', fr: 'Lancer l’anti-entropie' } },
    show: replicaFields.show,
    states: {
      requests: { title: { en: 'requests', fr: 'requêtes' }, tone: 'neutral' },
      'requests.none': { title: { en: 'no request', fr: 'aucune requête' }, tone: 'calm' },
      'requests.open': { title: { en: 'coordinator', fr: 'coordinateur' }, tone: 'trying' },
      hints: { title: { en: 'hints', fr: 'hints' }, tone: 'neutral' },
      'hints.none': { title: { en: 'no hints', fr: 'aucun hint' }, tone: 'calm' },
      'hints.kept': { title: { en: 'holding hints', fr: 'garde des hints' }, tone: 'waiting' },
      'requests.none+hints.none': { title: { en: 'ready', fr: 'prêt' }, tone: 'calm' },
      'requests.open+hints.none': { title: { en: 'coordinator', fr: 'coordinateur' }, tone: 'trying' },
      'requests.none+hints.kept': { title: { en: 'holding hints', fr: 'garde des hints' }, tone: 'waiting' },
      'requests.open+hints.kept': { title: { en: 'coordinator, hints', fr: 'coordinateur, hints' }, tone: 'waiting' },
    },
    arrows: () => ({
      'requests.none -> requests.open': { en: 'a client sends it a request', fr: 'un client lui envoie une requête' },
      'requests.open -> requests.none': { en: 'its last request ends', fr: 'sa dernière requête se termine' },
      'hints.none -> hints.kept': {
        en: 'stores a write for another replica',
        fr: 'garde une écriture pour un autre réplica',
      },
      'hints.kept -> hints.kept': {
        en: 'periodically tries to hand them off',
        fr: 'tente régulièrement de les remettre',
      },
      'hints.kept -> hints.none': { en: 'no hint is left', fr: 'il ne reste aucun hint' },
    }),
    fields: {
      coordinates: { en: 'Current request (key, responses)', fr: 'Requête en cours (clé, réponses)' },
      hints: { en: 'Hints held for', fr: 'Hints conservés pour' },
      suspects: { en: 'Unreachable nodes', fr: 'Nœuds injoignables' },
      ...Object.fromEntries(['x', 'y', ...KEYS].map((key) => [keyField(key), { en: `Key ${key}`, fr: `Clé ${key}` }])),
    },
    labels: [{ field: 'coordinates', title: { en: 'key', fr: 'clé' } }],
    messages: {
      PUT_RESPONSE: {
        title: {
          en: 'Tells the client whether W replicas have stored its write.',
          fr: 'Indique au client si W réplicas ont enregistré son écriture.',
        },
        tone: 'answer',
      },
      GET_RESPONSE: {
        title: {
          en: 'Returns the newest version found on R replicas, or reports a timeout.',
          fr: 'Renvoie la version la plus récente trouvée sur R réplicas, ou signale un timeout.',
        },
        tone: 'answer',
      },
      WRITE: {
        title: {
          en: 'The coordinator asks a node to store a new version.',
          fr: 'Le coordinateur demande à un nœud d’enregistrer une nouvelle version.',
        },
        tone: 'command',
      },
      WRITE_ACK: {
        title: {
          en: 'Confirms that the new version is on disk.',
          fr: 'Confirme que la nouvelle version est sur disque.',
        },
        tone: 'answer',
      },
      READ: {
        title: {
          en: 'The coordinator asks a node for its copy of a key.',
          fr: 'Le coordinateur demande à un nœud sa copie d’une clé.',
        },
        tone: 'request',
      },
      READ_RESPONSE: {
        title: { en: 'Returns the node’s copy of the key.', fr: 'Renvoie la copie de la clé que détient le nœud.' },
        tone: 'answer',
      },
      REPAIR: {
        title: {
          en: 'Read repair: sends the newest version to a replica that returned a stale one.',
          fr: 'Read repair : envoie la version la plus récente à un réplica qui a renvoyé une version obsolète.',
        },
        tone: 'news',
      },
      REPAIR_ACK: {
        title: { en: 'Confirms that the repair is on disk.', fr: 'Confirme que la réparation est sur disque.' },
        tone: 'answer',
      },
      HINT: {
        title: {
          en: 'Hinted handoff: delivers the writes that a replica missed.',
          fr: 'Hinted handoff : remet à un réplica les écritures qu’il a manquées.',
        },
        tone: 'news',
      },
      HINT_ACK: {
        title: {
          en: 'Confirms that the hints have arrived, so they can be deleted.',
          fr: 'Confirme la réception des hints, qui peuvent donc être supprimés.',
        },
        tone: 'answer',
      },
      TREE: {
        title: {
          en: 'Anti-entropy: sends a hash of each key range that the two replicas share.',
          fr: 'Anti-entropie : envoie une empreinte de chaque plage de clés commune aux deux réplicas.',
        },
        tone: 'probe',
      },
      HEARTBEAT: {
        title: {
          en: 'Tells another replica that the sender is still running.',
          fr: 'Signale à un autre réplica que l’émetteur fonctionne toujours.',
        },
        tone: 'probe',
      },
      SYNC: {
        title: {
          en: 'Anti-entropy: sends the data of the key ranges whose hashes differ.',
          fr: 'Anti-entropie : envoie les données des plages de clés dont les empreintes diffèrent.',
        },
        tone: 'news',
      },
    },
  }),
  client: defineRole({
    title: { en: 'Client', fr: 'Client' },
    machine: clientMachine,
    clock: 'timeOfDay',
    client: true,
    show: clientFields.show,
    states: {
      idle: { title: { en: 'idle', fr: 'au repos' }, tone: 'neutral', condition: NO_REQUEST },
      asking: { title: { en: 'waiting', fr: 'en attente' }, tone: 'waiting', condition: SOME_REQUEST },
    },
    fields: {
      open: { en: 'Pending requests', fr: 'Requêtes en cours' },
      done: { en: 'Successful requests', fr: 'Requêtes réussies' },
    },
    messages: {
      PUT: {
        title: { en: 'A request to write a value to a key.', fr: 'Demande d’écriture d’une valeur dans une clé.' },
        tone: 'request',
      },
      GET: { title: { en: 'A request to read a key.', fr: 'Demande de lecture d’une clé.' }, tone: 'request' },
    },
  }),
}
