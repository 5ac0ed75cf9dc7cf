import type { LocalizedText } from '../../text/localizedText.ts'
import { localizeTemplate } from '../template.ts'

export const task: readonly LocalizedText[] = [
  {
    en: 'Write a service that hands out ids, such as order numbers. When a client sends `generate`, its node answers with `node.reply(request, id)`. An id can be any string, but no two requests may ever get the same one, on any node.',
    fr: 'Écrivez un service qui attribue des identifiants, par exemple des numéros de commande. Quand un client envoie `generate`, son nœud répond par `node.reply(request, id)`. Un identifiant est une chaîne quelconque, mais deux requêtes ne doivent jamais obtenir le même, quel que soit le nœud.',
  },
]

export const hints: readonly LocalizedText[] = [
  {
    en: 'A node that is cut off must still answer, so it cannot ask the others. What does it have that no other node has?',
    fr: 'Un nœud isolé doit quand même répondre : il ne peut donc pas consulter les autres. Que possède-t-il qu’aucun autre nœud n’a ?',
  },
  {
    en: 'Combine `node.id` with something that never repeats on this node. The time of day, `request.id` and short random numbers all repeat.',
    fr: 'Combinez `node.id` avec une valeur qui ne se répète jamais sur ce nœud. L’heure, `request.id` et les petits nombres aléatoires finissent tous par se répéter.',
  },
  {
    en: 'A crash wipes a counter that is only in memory. Call `node.save` before you reply, and read `node.disk` in `start`. To write less often, save only the number of restarts, and add it to the id.',
    fr: 'Un crash efface un compteur qui n’est qu’en mémoire. Appelez `node.save` avant de répondre, et lisez `node.disk` dans `start`. Pour écrire moins souvent, n’enregistrez que le nombre de redémarrages, et ajoutez-le à l’identifiant.',
  },
]

export const template = localizeTemplate`export default {
  // ${{ en: 'These become fields of node. A crash resets them.', fr: 'Ces valeurs deviennent des champs de node. Un crash les réinitialise.' }}
  memory: { count: 0 },
  // ${{ en: 'The fields that the picture shows.', fr: 'Les champs que montre le schéma.' }}
  show: ['count'],

  start(node) {
    // ${{ en: 'Runs at the start, and after each restart.', fr: 'S’exécute au démarrage, et après chaque redémarrage.' }}
  },

  on: {
    generate(node, request) {
      node.count += 1
      // ${{ en: 'TODO: the other nodes give out these ids too.', fr: 'À FAIRE : les autres nœuds attribuent aussi ces identifiants.' }}
      node.reply(request, String(node.count))
    },
  },
}
`
