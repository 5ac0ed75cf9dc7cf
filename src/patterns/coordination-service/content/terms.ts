import type { Term } from '../../../pattern-api/term.ts'

const seenIn = (situation: string) => ({ pattern: 'coordination-service', situation })

export const terms: readonly Term[] = [
  {
    id: 'coordination-service',
    name: { en: 'coordination service', fr: 'service de coordination' },
    definition: {
      en: 'A small replicated store, such as ZooKeeper or etcd, on which applications build locks, elections and membership lists.',
      fr: 'Petite base répliquée, comme ZooKeeper ou etcd, sur laquelle les applications construisent des verrous, des élections et des listes de membres.',
    },
    example: seenIn('taking-turns'),
  },
  {
    id: 'znode',
    name: { en: 'znode', fr: 'znode' },
    definition: {
      en: 'An entry in ZooKeeper’s tree, which has a path like a file, and can hold a little data and other znodes.',
      fr: 'Entrée de l’arborescence de ZooKeeper, désignée par un chemin comme un fichier, qui peut contenir un peu de données et d’autres znodes.',
    },
    example: seenIn('taking-turns'),
  },
  {
    id: 'sequential-znode',
    name: { en: 'sequential znode', fr: 'znode séquentiel' },
    definition: {
      en: 'A znode to whose name ZooKeeper appends a number, higher than any that it has given out under the same parent.',
      fr: 'Znode dont ZooKeeper complète le nom par un numéro, supérieur à tous ceux qu’il a déjà attribués sous le même parent.',
    },
    example: seenIn('taking-turns'),
  },
  {
    id: 'ephemeral-znode',
    name: { en: 'ephemeral znode', fr: 'znode éphémère' },
    definition: {
      en: 'A znode that ZooKeeper deletes when the session that created it ends.',
      fr: 'Znode que ZooKeeper supprime à la fin de la session qui l’a créé.',
    },
    example: seenIn('crashed-holder'),
  },
  {
    id: 'zookeeper-session',
    name: { en: 'session (ZooKeeper)', fr: 'session (ZooKeeper)' },
    definition: {
      en: 'A client’s registration with ZooKeeper, which survives a lost connection, and expires if the client is silent for a whole timeout.',
      fr: 'Inscription d’un client auprès de ZooKeeper, qui survit à la perte d’une connexion, et expire si le client reste silencieux pendant tout un timeout.',
    },
    example: seenIn('isolated-holder'),
  },
  {
    id: 'zookeeper-watch',
    name: { en: 'watch (ZooKeeper)', fr: 'watch (ZooKeeper)' },
    definition: {
      en: 'A client’s request to be notified, once, of the next change to a znode or to its list of children.',
      fr: 'Demande par laquelle un client se fait notifier, une seule fois, le prochain changement d’un znode ou de la liste de ses enfants.',
    },
    example: seenIn('taking-turns'),
  },
  {
    id: 'herd-effect',
    name: { en: 'herd effect', fr: 'effet de troupeau (herd effect)' },
    definition: {
      en: 'The burst of useless requests that follows when one event wakes many clients, although only one can proceed.',
      fr: 'Rafale de requêtes inutiles qui survient quand un événement réveille de nombreux clients, alors qu’un seul peut avancer.',
    },
    example: seenIn('herd-effect'),
  },
  {
    id: 'lost-wake-up',
    name: { en: 'lost wake-up', fr: 'réveil perdu (lost wake-up)' },
    definition: {
      en: 'A bug in which a process starts to wait for an event just after it has happened, and so waits forever.',
      fr: 'Bug dans lequel un processus se met à attendre un événement qui vient de se produire, et attend donc indéfiniment.',
    },
    example: seenIn('lost-wake-up'),
  },
]
