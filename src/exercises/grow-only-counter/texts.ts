import type { LocalizedText } from '../../text/localizedText.ts'
import { localizeTemplate } from '../template.ts'

export const task: readonly LocalizedText[] = [
  {
    en: 'Design a replicated counter that starts at 0 and only grows, like the number of views of a video. A client writes with `add`, which adds a positive `amount`, and its node acknowledges it. With `read`, a client asks for the sum of all the clients’ additions. Each addition must count exactly once.',
    fr: 'Concevez un compteur répliqué qui part de 0 et ne fait que croître, comme le nombre de vues d’une vidéo. Un client écrit avec `add`, qui ajoute une quantité positive `amount`, et son nœud acquitte l’ajout. Avec `read`, il demande la somme des ajouts de tous les clients. Chaque ajout doit compter exactement une fois.',
  },
]

export const hints: readonly LocalizedText[] = [
  {
    en: 'A message that says “add 3” is fragile: it can be lost, or arrive twice. Look for a message that does no harm if it is repeated or late.',
    fr: 'Un message qui dit « ajoute 3 » est fragile : il peut se perdre, ou arriver deux fois. Cherchez un message qui reste sans danger s’il est répété ou en retard.',
  },
  {
    en: 'Exchanging totals is not enough. If two nodes both say 5, is the counter at 5 or at 10? Keep track of which node received each addition.',
    fr: 'Échanger les totaux ne suffit pas. Si deux nœuds annoncent 5, le compteur vaut-il 5 ou 10 ? Retenez quel nœud a reçu chaque ajout.',
  },
  {
    en: 'Keep one count per node, and add only to your own. Send the counts at regular intervals, keep the maximum of each, and answer a read with their sum. This CRDT is the G-Counter.',
    fr: 'Tenez un compte par nœud, et n’incrémentez que le vôtre. Envoyez régulièrement ces comptes, gardez le maximum de chacun, et répondez aux lectures par leur somme. Ce CRDT est le G-Counter.',
  },
  {
    en: 'Save the counts whenever one of them changes, before you reply or send anything. Reload them in `start`.',
    fr: 'Enregistrez les comptes dès que l’un d’eux change, avant toute réponse et tout envoi. Rechargez-les dans `start`.',
  },
]

export const template = localizeTemplate`export default {
  memory: { total: 0 },
  show: ['total'],

  start(node) {
    // ${{ en: 'Runs at the start, and after each restart.', fr: 'S’exécute au départ, puis à chaque redémarrage.' }}
  },

  on: {
    add(node, request) {
      node.total += request.amount
      // ${{ en: 'TODO: tell the other nodes, in a message of your own.', fr: 'À FAIRE : prévenir les autres nœuds, par un message de votre choix.' }}
      node.reply(request)
    },

    read(node, request) {
      node.reply(request, node.total)
    },
  },
}
`
