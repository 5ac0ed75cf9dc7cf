import type { LocalizedText } from '../../text/localizedText.ts'
import { localizeTemplate } from '../template.ts'

export const task: readonly LocalizedText[] = [
  {
    en: 'Replicate a register: one value, initially `null`, that any client can `write` and `read`. It must be linearizable: each operation seems to take effect at one instant between its request and its reply, as if there were a single copy. An unanswered write may take effect at any later time, or never.',
    fr: 'Répliquez un registre : une seule valeur, `null` au départ, que tout client peut écrire (`write`) et lire (`read`). Il doit être linéarisable : chaque opération semble prendre effet à un instant précis entre sa requête et sa réponse, comme s’il n’y avait qu’une copie. Une écriture restée sans réponse peut prendre effet n’importe quand par la suite, ou jamais.',
  },
  {
    en: 'Only what the clients see is judged, so you may use quorums or elect a leader. The nodes’ clocks may disagree.',
    fr: 'Seul compte ce que voient les clients : vous pouvez utiliser des quorums ou élire un leader. Les horloges des nœuds peuvent être décalées.',
  },
]

export const hints: readonly LocalizedText[] = [
  {
    en: 'Any two majorities share a node. If a write waits for a majority and a read asks a majority, how can the reader tell which copy is the newest?',
    fr: 'Deux majorités ont toujours un nœud en commun. Si une écriture attend une majorité et qu’une lecture en interroge une, comment reconnaître la copie la plus récente ?',
  },
  {
    en: 'In the ABD algorithm, a write first asks a majority for their versions, then stores its value on a majority with a higher version. Two nodes can choose the same number, so break ties with the writer’s id.',
    fr: 'Dans l’algorithme ABD, une écriture demande d’abord leur version à une majorité de nœuds, puis stocke sa valeur sur une majorité, avec une version supérieure. Deux nœuds peuvent choisir le même numéro : départagez-les par leur identifiant.',
  },
  {
    en: 'A read may find a value that has only reached a minority, and that the next read could miss. Write it back to a majority before you reply.',
    fr: 'Une lecture peut trouver une valeur qui n’a atteint qu’une minorité, et que la lecture suivante risque de manquer. Réécrivez-la sur une majorité avant de répondre.',
  },
  {
    en: 'Resend until a majority has replied, and count nodes rather than messages. Match each reply to its phase and to `request.id`: a counter in memory would repeat after a restart.',
    fr: 'Renvoyez vos messages jusqu’à ce qu’une majorité ait répondu, et comptez les nœuds plutôt que les messages. Associez chaque réponse à sa phase et à `request.id` : un compteur en mémoire se répéterait après un redémarrage.',
  },
  {
    en: 'Save a copy before you acknowledge it. A writer must never use a version twice: choose one above that of its own current copy too, and save the new copy before you send it.',
    fr: 'Enregistrez une copie avant de l’acquitter. Un nœud ne doit jamais attribuer deux fois la même version : dépassez aussi celle de sa copie actuelle, et enregistrez la nouvelle copie avant de l’envoyer.',
  },
]

export const template = localizeTemplate`export default {
  // ${{ en: 'These become fields of node. A crash resets them.', fr: 'Ces valeurs deviennent des champs de node. Un crash les réinitialise.' }}
  memory: { value: null },
  show: ['value'],

  on: {
    write(node, request) {
      node.value = request.value
      // ${{ en: 'TODO: no other node knows this value yet.', fr: 'À FAIRE : aucun autre nœud ne connaît encore cette valeur.' }}
      node.reply(request)
    },

    read(node, request) {
      // ${{ en: 'TODO: another node may have a newer value.', fr: 'À FAIRE : un autre nœud a peut-être une valeur plus récente.' }}
      node.reply(request, node.value)
    },
  },
}
`
