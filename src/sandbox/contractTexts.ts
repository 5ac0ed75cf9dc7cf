// What a learner reads when their program breaks the exercise's contract. Each text says what to do instead.
import type { LocalizedText } from '../text/localizedText.ts'

export const code = (text: string) => `\`${text.slice(0, 60)}\``
const list = (names: readonly string[]) => names.map(code).join(', ')

export const wrongType = (subject: string, type: string, value: string): LocalizedText => ({
  en: `${code(subject)} must have the type \`${type}\`, but its value is ${code(value)}.`,
  fr: `${code(subject)} doit être de type \`${type}\`, mais sa valeur est ${code(value)}.`,
})

export const unknownMessage = (type: string, known: readonly string[]): LocalizedText =>
  known.length === 0
    ? { en: 'This node sends no messages in this exercise.', fr: 'Dans cet exercice, ce nœud n’envoie aucun message.' }
    : {
        en: `This node cannot send ${code(type)}. Call \`node.send(to, type, fields)\` with one of these types: ${list(known)}.`,
        fr: `Ce nœud ne peut pas envoyer ${code(type)}. Appelez \`node.send(to, type, fields)\` avec l’un de ces types : ${list(known)}.`,
      }

export const wrongRecipient = (type: string, to: string, allowed: readonly string[]): LocalizedText => ({
  en: `${code(type)} cannot be sent to ${code(to)}. The possible recipients are ${list(allowed)}.`,
  fr: `${code(type)} ne peut pas être envoyé à ${code(to)}. Les destinataires possibles sont ${list(allowed)}.`,
})

export const sentToSelf: LocalizedText = {
  en: 'A node cannot send a message to itself. Update its memory directly, or start a timer.',
  fr: 'Un nœud ne peut pas s’envoyer de message. Modifiez directement sa mémoire, ou lancez un temporisateur.',
}

export const unknownField = (type: string, field: string, known: readonly string[]): LocalizedText => ({
  en: `${code(type)} has no field ${code(field)}. Write its fields as \`{ ${known.join(', ')} }\`.`,
  fr: `${code(type)} n’a pas de champ ${code(field)}. Écrivez ses champs sous la forme \`{ ${known.join(', ')} }\`.`,
})

export const fieldsNotObject = (type: string, known: readonly string[]): LocalizedText => ({
  en: `The fields of ${code(type)} must be given as an object: \`{ ${known.join(', ')} }\`.`,
  fr: `Les champs de ${code(type)} doivent être passés dans un objet : \`{ ${known.join(', ')} }\`.`,
})

export const invalidDelay = (method: string, value: string): LocalizedText => ({
  en: `The first argument of \`node.${method}(ms, name)\` must be a duration in milliseconds, between 0 and one hour, but it is ${code(value)}.`,
  fr: `Le premier argument de \`node.${method}(ms, name)\` doit être une durée en millisecondes, entre 0 et une heure, mais il vaut ${code(value)}.`,
})

export const invalidTimerName = (value: string): LocalizedText => ({
  en: `${code(value)} is not a valid timer name. Use one word in quotes, such as \`'timeout'\`, and write a handler of that name in \`on\`.`,
  fr: `${code(value)} n’est pas un nom de temporisateur valide. Utilisez un seul mot entre guillemets, par exemple \`'timeout'\`, et écrivez dans \`on\` un gestionnaire du même nom.`,
})

export const timerNameTaken = (name: string): LocalizedText => ({
  en: `${code(name)} is already the name of another event. Give the timer a different name.`,
  fr: `${code(name)} est déjà le nom d’un autre événement. Donnez un autre nom au temporisateur.`,
})

export const timerWithoutHandler = (name: string): LocalizedText => ({
  en: `The timer ${code(name)} has no handler. Add \`${name}(node) { … }\` to \`on\`.`,
  fr: `Le temporisateur ${code(name)} n’a pas de gestionnaire. Ajoutez \`${name}(node) { … }\` dans \`on\`.`,
})

export const invalidAbout = (value: string): LocalizedText => ({
  en: `A timer’s \`about\` must be a number or a short string, such as the id of a call, but it is ${code(value)}. Keep any other data in the node’s memory.`,
  fr: `Le paramètre \`about\` d’un temporisateur doit être un nombre ou une courte chaîne, comme l’identifiant d’un appel, mais il vaut ${code(value)}. Gardez les autres données dans la mémoire du nœud.`,
})

export const unknownRecord = (key: string, known: readonly string[]): LocalizedText => ({
  en: `${code(key)} is not a valid key for \`node.save(key, value)\`. Use ${list(known)}, or a clearly different name for a record of your own.`,
  fr: `${code(key)} n’est pas une clé valide pour \`node.save(key, value)\`. Utilisez ${list(known)}, ou un nom nettement différent pour votre propre enregistrement.`,
})

export const invalidRecordKey = (key: string): LocalizedText => ({
  en: `${code(key)} is not a valid key for \`node.save(key, value)\`. Use a name in quotes that is neither empty nor built into JavaScript’s objects.`,
  fr: `${code(key)} n’est pas une clé valide pour \`node.save(key, value)\`. Utilisez un nom entre guillemets, qui ne soit ni vide ni déjà pris par les objets de JavaScript.`,
})

export const operationNotOpen = (id: string): LocalizedText => ({
  en: `There is no open operation ${code(id)}. Call \`node.complete\` exactly once for each \`invoke\` event, with that event’s \`id\`.`,
  fr: `L’opération ${code(id)} n’est pas en cours. Appelez \`node.complete\` une seule fois par événement \`invoke\`, avec l’\`id\` de cet événement.`,
})

export const misspeltHandler = (name: string, expected: string): LocalizedText => ({
  en: `No event is called ${code(name)}, so this handler would never run. Rename it to ${code(expected)}.`,
  fr: `Aucun événement ne s’appelle ${code(name)} : ce gestionnaire ne serait jamais exécuté. Renommez-le en ${code(expected)}.`,
})
