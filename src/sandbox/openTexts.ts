// What a learner reads about a mistake in their own messages, in `show` or in `invariant`.
import type { LocalizedText } from '../text/localizedText.ts'
import { code } from './contractTexts.ts'
import { SHOWN_FIELDS_MAX } from './limits.ts'

export const invalidType = (value: string): LocalizedText => ({
  en: `${code(value)} is not a valid message type. Use one short word in quotes, as in \`node.send(to, 'Gossip', { value })\`.`,
  fr: `${code(value)} n’est pas un type de message valide. Utilisez un seul mot court entre guillemets, comme dans \`node.send(to, 'Gossip', { value })\`.`,
})

export const reservedType = (type: string): LocalizedText => ({
  en: `The name ${code(type)} is reserved. Give this message another type.`,
  fr: `Le nom ${code(type)} est réservé. Donnez un autre type à ce message.`,
})

export const messageWithoutHandler = (type: string): LocalizedText => ({
  en: `The message ${code(type)} has no handler. Check its spelling, or add a handler of that name to \`on\`.`,
  fr: `Le message ${code(type)} n’a pas de gestionnaire. Vérifiez son orthographe, ou ajoutez dans \`on\` un gestionnaire du même nom.`,
})

export const fromReplaced: LocalizedText = {
  en: 'When a message arrives, `from` is always its sender, so this value would be lost. Give the field another name, such as `origin`.',
  fr: 'À l’arrivée d’un message, `from` désigne toujours son expéditeur : cette valeur serait donc perdue. Donnez un autre nom au champ, par exemple `origin`.',
}

export const reservedField = (name: string): LocalizedText => ({
  en: `A message cannot have a field called ${code(name)}, because that name is reserved. Give the field another name.`,
  fr: `Un message ne peut pas avoir de champ ${code(name)}, car ce nom est réservé. Donnez un autre nom au champ.`,
})

export const otherNodesClient = (client: string): LocalizedText => ({
  en: `This node has no link to ${code(client)}. Send the result to the node that received the request, and let that node reply.`,
  fr: `Ce nœud n’a pas de lien avec ${code(client)}. Envoyez le résultat au nœud qui a reçu la requête, pour qu’il y réponde lui-même.`,
})

export const invalidShow: LocalizedText = {
  en: `\`show\` must list the names of at most ${SHOWN_FIELDS_MAX} fields of the node’s memory, as in \`show: ['total']\`.`,
  fr: `\`show\` doit contenir les noms d’au plus ${SHOWN_FIELDS_MAX} champs de la mémoire du nœud, comme dans \`show: ['total']\`.`,
}

export const showUnavailable: LocalizedText = {
  en: 'This exercise has its own picture, so remove `show`. To see the whole memory of a node, select that node.',
  fr: 'Cet exercice a sa propre illustration : supprimez `show`. Pour voir toute la mémoire d’un nœud, sélectionnez-le.',
}

export const invariantNotFunction: LocalizedText = {
  en: '`invariant` must be a function, such as `invariant(nodes) { return … }`.',
  fr: '`invariant` doit être une fonction, par exemple `invariant(nodes) { return … }`.',
}

export const invariantNotBoolean = (value: string): LocalizedText => ({
  en: `\`invariant\` must return \`true\` or \`false\`, but it returned ${code(value)}.`,
  fr: `\`invariant\` doit renvoyer \`true\` ou \`false\`, mais a renvoyé ${code(value)}.`,
})

export const misplacedInvariant: LocalizedText = {
  en: 'This invariant is not checked. Write it directly in the exported object, beside `on`.',
  fr: 'Cet invariant n’est pas vérifié. Écrivez-le directement dans l’objet exporté, à côté de `on`.',
}
