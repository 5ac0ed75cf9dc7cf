import type { LocalizedText } from '../../text/localizedText.ts'
import { localizeTemplate } from '../template.ts'

export const task: readonly LocalizedText[] = [
  {
    en: 'Design a reliable broadcast. A client writes an integer to its node with `broadcast`, and the node acknowledges it. With `read`, a client asks for all the values broadcast so far, by any client. They form a set: their order does not matter, and a value that is broadcast twice is listed once.',
    fr: 'Concevez une diffusion fiable (reliable broadcast). Avec `broadcast`, un client écrit un entier sur son nœud, qui l’acquitte. Avec `read`, il demande toutes les valeurs diffusées jusque-là, tous clients confondus. Elles forment un ensemble : leur ordre est sans importance, et une valeur diffusée deux fois n’y figure qu’une fois.',
  },
]

export const hints: readonly LocalizedText[] = [
  {
    en: 'Start by sending each new value to `node.others`. Reply to the client without waiting for them, since they may be unreachable.',
    fr: 'Commencez par envoyer chaque nouvelle valeur à `node.others`. Répondez au client sans les attendre, car ils peuvent être injoignables.',
  },
  {
    en: 'Any message can be lost. Either resend a value until each node has acknowledged it, or gossip: send everything you know at regular intervals, and merge what you receive.',
    fr: 'Tout message peut se perdre. Vous pouvez renvoyer une valeur jusqu’à ce que chaque nœud l’ait acquittée, ou recourir au gossip : envoyer régulièrement tout ce que vous savez, et fusionner ce que vous recevez.',
  },
  {
    en: 'Save a value before you acknowledge it or let a client read it, even if it came from another node. In `start`, reload the values and resume sending them.',
    fr: 'Enregistrez une valeur avant de l’acquitter ou de laisser un client la lire, même si elle vient d’un autre nœud. Dans `start`, rechargez les valeurs et reprenez leur envoi.',
  },
  {
    en: 'Once you pass, try to send fewer messages: batch several values, or relay them along a tree. How much longer does a value then take to be seen everywhere?',
    fr: 'Une fois l’exercice réussi, cherchez à envoyer moins de messages : regroupez les valeurs par lots, ou relayez-les le long d’un arbre. De combien leur propagation s’allonge-t-elle ?',
  },
]

export const template = localizeTemplate`export default {
  memory: { values: [] },
  show: ['values'],

  start(node) {
    // ${{ en: 'Runs at the start, and after each restart.', fr: 'S’exécute au départ, puis à chaque redémarrage.' }}
  },

  on: {
    broadcast(node, request) {
      node.values.push(request.value)
      // ${{ en: 'TODO: tell the other nodes, in a message of your own.', fr: 'À FAIRE : prévenir les autres nœuds, par un message de votre choix.' }}
      node.reply(request)
    },

    read(node, request) {
      node.reply(request, node.values)
    },
  },
}
`
