// Documents the members of the `node` object that a program's handlers receive. sandbox/guestRuntime.ts implements them.
import type { LocalizedText } from '../text/localizedText.ts'

interface Member {
  /** The parameters of a method, or the type of a property. */
  readonly signature: string
  readonly help: LocalizedText
}

export const NODE_API = {
  id: { signature: ': NodeId', help: { en: 'The id of this node.', fr: 'L’identifiant de ce nœud.' } },
  others: {
    signature: ': Array<NodeId>',
    help: {
      en: 'The ids of the other nodes that this node works with.',
      fr: 'Les identifiants des autres nœuds avec lesquels ce nœud travaille.',
    },
  },
  elapsed: {
    signature: ': number',
    help: {
      en: 'The monotonic clock, in ms. Use it to measure durations.',
      fr: 'L’horloge monotone, en ms. Utilisez-la pour mesurer des durées.',
    },
  },
  now: {
    signature: ': number',
    help: {
      en: 'The time of day on this node, in ms. It can jump forwards or backwards.',
      fr: 'L’heure de ce nœud, en ms. Elle peut faire un saut en avant ou en arrière.',
    },
  },
  restarted: {
    signature: ': boolean',
    help: { en: 'True if the node has crashed before.', fr: 'Vrai si le nœud a déjà planté.' },
  },
  send: {
    signature: '(to, type, fields)',
    help: {
      en: 'Sends a message to one node, or to an array of nodes. The network may lose, delay or duplicate it. You may add fields of your own, which reach the nodes that run your program.',
      fr: 'Envoie un message à un nœud ou à un tableau de nœuds. Le réseau peut le perdre, le retarder ou le dupliquer. Vous pouvez ajouter vos propres champs : ils parviennent aux nœuds qui exécutent votre programme.',
    },
  },
  after: {
    signature: '(ms, name, about?)',
    help: {
      en: 'Starts or restarts a timer, which calls the handler `name(node, { about })`. Use `about`, a number or a string, to run several timers with one name. A timer without `about` is cancelled when a later event changes `node.state`.',
      fr: 'Lance ou relance un temporisateur, qui appelle le gestionnaire `name(node, { about })`. Le paramètre `about`, nombre ou chaîne, permet d’en lancer plusieurs sous le même nom. Sans `about`, le temporisateur est annulé dès qu’un événement ultérieur modifie `node.state`.',
    },
  },
  cancel: {
    signature: '(name, about?)',
    help: { en: 'Cancels a timer, if it is running.', fr: 'Annule un temporisateur, s’il est en cours.' },
  },
  work: {
    signature: '(ms, name, about?)',
    help: {
      en: 'Simulates processing, then calls the handler `name(node, { about })`. It takes longer on a slow node, and other events are handled meanwhile.',
      fr: 'Simule un traitement, puis appelle le gestionnaire `name(node, { about })`. Il dure plus longtemps sur un nœud ralenti, et les autres événements sont traités entre-temps.',
    },
  },
  disk: {
    signature: ': object',
    help: {
      en: 'The saved records, by key. They survive a crash, unlike the node’s memory. Change them only with `node.save`.',
      fr: 'Les enregistrements du disque, par clé. Contrairement à la mémoire du nœud, ils survivent à un crash. Ne les modifiez qu’avec `node.save`.',
    },
  },
  save: {
    signature: '(key, value)',
    help: {
      en: 'Writes a record and syncs the disk. Messages sent after this call leave once the sync has finished. To save several records atomically, pass one object: `node.save({ a: 1, b: 2 })`. You may also save records of your own, which takes no simulated time.',
      fr: 'Écrit un enregistrement et synchronise le disque. Les messages envoyés après cet appel partent une fois la synchronisation terminée. Pour écrire plusieurs enregistrements de façon atomique, passez un seul objet : `node.save({ a: 1, b: 2 })`. Vous pouvez aussi ajouter vos propres enregistrements, dont l’écriture ne prend aucun temps simulé.',
    },
  },
  complete: {
    signature: '(id, outcome, value?)',
    help: {
      en: "Ends the operation that an `invoke` event started. The outcome is `'ok'`, `'fail'`, or `'unknown'` if the operation may have taken effect.",
      fr: "Termine l’opération lancée par un événement `invoke`. Son issue est `'ok'`, `'fail'`, ou `'unknown'` si l’opération a peut-être pris effet.",
    },
  },
  random: {
    signature: '()',
    help: {
      en: 'Returns a random number from 0 up to, but not including, 1. The same seed gives the same numbers.',
      fr: 'Renvoie un nombre aléatoire entre 0 inclus et 1 exclu. Une même graine donne les mêmes nombres.',
    },
  },
  log: {
    signature: '(...values)',
    help: { en: 'Adds a line to the run’s log.', fr: 'Ajoute une ligne au journal de l’exécution.' },
  },
} as const satisfies Readonly<Record<string, Member>>

/** The members that work differently with an open contract. */
export const OPEN_NODE_API: Readonly<Record<string, Member>> = {
  send: {
    signature: NODE_API.send.signature,
    help: {
      en: 'Sends a message to one node, or to an array of nodes. Choose any type, and any fields except `type` and `from`. The recipient’s handler of that name receives the fields, and the sender as `from`. The network may lose, delay or duplicate the message, unless a node sends it to itself.',
      fr: 'Envoie un message à un nœud ou à un tableau de nœuds. Le type est libre, ainsi que les champs, sauf `type` et `from`. Chez le destinataire, le gestionnaire du même nom reçoit ces champs, et l’expéditeur dans `from`. Le réseau peut perdre, retarder ou dupliquer le message, sauf si un nœud se l’envoie à lui-même.',
    },
  },
  save: {
    signature: NODE_API.save.signature,
    help: {
      en: 'Writes a record under any key, and syncs the disk. Messages and replies sent after this call leave once the sync has finished. To save several records atomically, pass one object: `node.save({ a: 1, b: 2 })`.',
      fr: 'Écrit un enregistrement sous la clé de votre choix et synchronise le disque. Les messages et les réponses envoyés après cet appel partent une fois la synchronisation terminée. Pour écrire plusieurs enregistrements de façon atomique, passez un seul objet : `node.save({ a: 1, b: 2 })`.',
    },
  },
  state: {
    signature: '?: string',
    help: {
      en: "A short name of your choice, such as `'leader'`, which the picture shows. Changing it cancels the earlier timers that have no `about`.",
      fr: "Un nom court de votre choix, comme `'leader'`, affiché à l’écran. Le modifier annule les temporisateurs antérieurs qui n’ont pas de `about`.",
    },
  },
}

export const SHOW: Member = {
  signature: "show: ['field']",
  help: {
    en: 'Up to three fields of the memory to draw with each node. By default, the first two are drawn.',
    fr: 'Les champs de la mémoire à afficher sur chaque nœud, trois au plus. Par défaut, ce sont les deux premiers.',
  },
}

export const INVARIANT: Member = {
  signature: 'invariant(nodes)',
  help: {
    en: 'A claim of your own, checked after every change: return `true` or `false`. `nodes` is the array of the nodes that run your program and are not down, each with its memory’s fields, `id` and `disk`. The fault search can try to violate it. It never affects a mark.',
    fr: 'Votre propre propriété, vérifiée après chaque modification : renvoyez `true` ou `false`. `nodes` est le tableau des nœuds qui exécutent votre programme et ne sont pas à l’arrêt, chacun avec les champs de sa mémoire, `id` et `disk`. La recherche de pannes peut tenter de la violer. Elle ne compte jamais dans la note.',
  },
}

export const STATE_HELP: LocalizedText = {
  en: 'The state of the node, which the picture shows. Changing it cancels the earlier timers that have no `about`.',
  fr: 'L’état du nœud, affiché à l’écran. Le modifier annule les temporisateurs antérieurs qui n’ont pas de `about`.',
}

export const FROM_HELP: LocalizedText = { en: 'The sender.', fr: 'L’expéditeur.' }

export const OPERATION_ID_HELP: LocalizedText = {
  en: 'The id of the operation, for `node.complete`.',
  fr: 'L’identifiant de l’opération, à passer à `node.complete`.',
}
