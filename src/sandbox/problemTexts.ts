// What a learner reads when their program cannot be compiled or throws. Each text says what to do instead.
import type { LocalizedText } from '../text/localizedText.ts'
import { ACTIONS_PER_SECOND_MAX, CALLS_MAX, DATA_MAX } from './limits.ts'

const DATA_MAX_KB = DATA_MAX / 1000

export const syntax = (detail: string): LocalizedText => ({
  en: `Syntax error (${detail}). Look for a missing bracket, comma or quotation mark on this line or just before it.`,
  fr: `Erreur de syntaxe (${detail}). Cherchez une parenthèse, une accolade, une virgule ou un guillemet qui manque sur cette ligne ou juste avant.`,
})

export const invalidCharacter: LocalizedText = {
  en: "This line has a character that JavaScript does not accept, such as a typographic quotation mark or dash from a word processor. Type `'` and `-` instead.",
  fr: "Cette ligne contient un caractère que JavaScript n’accepte pas, par exemple un guillemet ou un tiret typographique venu d’un traitement de texte. Tapez plutôt `'` et `-`.",
}

export const unparsable: LocalizedText = {
  en: 'The code cannot be parsed. Check that it is JavaScript or TypeScript, and that it is not nested too deeply.',
  fr: 'Le code ne peut pas être analysé. Vérifiez qu’il s’agit de JavaScript ou de TypeScript, et qu’il n’est pas trop imbriqué.',
}

export const endlessLoop: LocalizedText = {
  en: 'This code runs for too long, probably in an endless loop. Time does not pass inside a handler: to wait, start a timer with `node.after(ms, name)` and return.',
  fr: 'Ce code s’exécute trop longtemps, sans doute à cause d’une boucle infinie. Le temps ne s’écoule pas dans un gestionnaire : pour attendre, lancez un temporisateur avec `node.after(ms, name)` et terminez le gestionnaire.',
}

export const outOfMemory: LocalizedText = {
  en: 'The program has run out of memory. Look for an array or a string that keeps growing.',
  fr: 'Le programme a épuisé sa mémoire. Cherchez un tableau ou une chaîne qui ne cesse de grandir.',
}

export const tooDeep: LocalizedText = {
  en: 'Calls or data are nested too deeply. Look for a function that calls itself without ever stopping, or use a loop instead.',
  fr: 'Les appels ou les données sont trop imbriqués. Cherchez une fonction qui s’appelle elle-même sans fin, ou utilisez plutôt une boucle.',
}

export const circular: LocalizedText = {
  en: 'An object refers to itself, so it cannot be stored or sent. Refer to it by an id instead.',
  fr: 'Un objet fait référence à lui-même : il ne peut être ni conservé ni envoyé. Désignez-le plutôt par un identifiant.',
}

export const noClock = (name: string): LocalizedText => ({
  en: `\`${name}\` is not available, because the node lives in simulated time. Use \`node.elapsed\` to measure a duration, or \`node.now\` for the time of day.`,
  fr: `\`${name}\` n’est pas disponible, car le nœud vit en temps simulé. Utilisez \`node.elapsed\` pour mesurer une durée, ou \`node.now\` pour connaître l’heure.`,
})

export const noTimers = (name: string): LocalizedText => ({
  en: `\`${name}\` is not available. Start a timer with \`node.after(ms, name)\`, handle it in \`on\`, and stop it with \`node.cancel(name)\`.`,
  fr: `\`${name}\` n’est pas disponible. Lancez un temporisateur avec \`node.after(ms, name)\`, traitez-le dans \`on\`, et annulez-le avec \`node.cancel(name)\`.`,
})

export const noNetwork = (name: string): LocalizedText => ({
  en: `\`${name}\` is not available. A node communicates only through \`node.send(to, type, fields)\`.`,
  fr: `\`${name}\` n’est pas disponible. Un nœud ne communique qu’avec \`node.send(to, type, fields)\`.`,
})

export const noStorage = (name: string): LocalizedText => ({
  en: `\`${name}\` is not available. Write to the node’s disk with \`node.save(key, value)\`, and read it from \`node.disk\`.`,
  fr: `\`${name}\` n’est pas disponible. Écrivez sur le disque du nœud avec \`node.save(key, value)\`, et relisez-le dans \`node.disk\`.`,
})

export const noRandom: LocalizedText = {
  en: 'A run must be reproducible, so this source of randomness is not available. Use `node.random()`, which returns a number between 0 and 1.',
  fr: 'Une exécution doit être reproductible : cette source d’aléa n’est donc pas disponible. Utilisez `node.random()`, qui renvoie un nombre entre 0 et 1.',
}

export const noHost = (name: string): LocalizedText => ({
  en: `\`${name}\` is not available in the sandbox. Use the \`node\` object that each handler receives.`,
  fr: `\`${name}\` n’est pas disponible dans le bac à sable. Utilisez l’objet \`node\` que reçoit chaque gestionnaire.`,
})

export const noImport = (name: string): LocalizedText => ({
  en: `\`${name}\` cannot be imported. Write the whole answer in one file.`,
  fr: `Le module \`${name}\` ne peut pas être importé. Écrivez toute la réponse dans un seul fichier.`,
})

export const asynchronous: LocalizedText = {
  en: 'A handler cannot wait, so promises, `async` and generators are not available. Send a message or start a timer, and continue in the handler of the next event.',
  fr: 'Un gestionnaire ne peut pas attendre : les promesses, `async` et les générateurs ne sont pas disponibles. Envoyez un message ou lancez un temporisateur, puis continuez dans le gestionnaire de l’événement suivant.',
}

export const noExport: LocalizedText = {
  en: 'The program must be exported as an object: `export default { memory, start, on }`.',
  fr: 'Le programme doit être exporté sous la forme d’un objet : `export default { memory, start, on }`.',
}

/** It does not list `show` and `invariant`, because this text is in the traces of released runs. */
export const unknownProgramKey = (key: string): LocalizedText => ({
  en: `The exported object can only contain \`memory\`, \`start\` and \`on\`. If \`${key}\` is a handler, move it inside \`on\`. If it is a helper function, define it above \`export default\`.`,
  fr: `L’objet exporté ne peut contenir que \`memory\`, \`start\` et \`on\`. Si \`${key}\` est un gestionnaire, déplacez-le dans \`on\`. Si c’est une fonction utilitaire, définissez-la avant \`export default\`.`,
})

/** For a program that uses `show` or `invariant`, or tries to. */
export const unknownOptionalKey = (key: string): LocalizedText => ({
  en: `The exported object cannot contain \`${key}\`. Check its spelling. If it is a handler, move it inside \`on\`. If it is a helper function, define it above \`export default\`.`,
  fr: `L’objet exporté ne peut pas contenir \`${key}\`. Vérifiez son orthographe. Si c’est un gestionnaire, déplacez-le dans \`on\`. Si c’est une fonction utilitaire, définissez-la avant \`export default\`.`,
})

export const handlerNotFunction = (key: string): LocalizedText => ({
  en: `\`${key}\` must be a function, such as \`${key}(node) { … }\`.`,
  fr: `\`${key}\` doit être une fonction, par exemple \`${key}(node) { … }\`.`,
})

export const readOnly = (name: string): LocalizedText => ({
  en: `\`node.${name}\` is provided by the simulation and cannot be changed. Give your own field another name.`,
  fr: `\`node.${name}\` est fourni par la simulation et ne peut pas être modifié. Donnez un autre nom à votre champ.`,
})

export const notData = (key: string): LocalizedText => ({
  en: `The value under the key \`${key}\` cannot be stored or sent. Use numbers, strings, booleans, arrays, plain objects, \`Map\` or \`Set\`, but no function or class instance.`,
  fr: `La valeur de la clé \`${key}\` ne peut être ni conservée ni envoyée. Utilisez des nombres, des chaînes, des booléens, des tableaux, des objets simples, \`Map\` ou \`Set\`, mais ni fonction ni instance de classe.`,
})

const NODE_OUTSIDE_HANDLER: LocalizedText = {
  en: '`node` is not defined here. It is the first parameter of each handler, so pass it to your own functions.',
  fr: '`node` n’est pas défini ici. C’est le premier paramètre de chaque gestionnaire : transmettez-le à vos propres fonctions.',
}

export const undeclared = (name: string): LocalizedText =>
  name === 'node'
    ? NODE_OUTSIDE_HANDLER
    : {
        en: `\`${name}\` is not defined. Check its spelling. If it belongs to the node’s memory, write \`node.${name}\`.`,
        fr: `\`${name}\` n’est pas défini. Vérifiez son orthographe. S’il fait partie de la mémoire du nœud, écrivez \`node.${name}\`.`,
      }

export const propertyOfNothing = (property: string, value: string): LocalizedText => ({
  en: `This line uses \`.${property}\` on a value that is \`${value}\`. Check the spelling of the name before the dot. If it is right, initialize it in \`memory\` or test it first.`,
  fr: `Cette ligne utilise \`.${property}\` sur une valeur qui vaut \`${value}\`. Vérifiez le nom qui précède le point. S’il est correct, initialisez cette valeur dans \`memory\` ou testez-la d’abord.`,
})

/** QuickJS gives no position for a failed destructuring, so the reported line can be an earlier one. */
export const notAnObject: LocalizedText = {
  en: 'This line, or one shortly after it, expects an object but gets `undefined` or `null`. Check the value that you destructure or pass to `Object.keys`.',
  fr: 'Cette ligne, ou l’une des suivantes, attend un objet mais reçoit `undefined` ou `null`. Vérifiez la valeur que vous déstructurez ou que vous passez à `Object.keys`.',
}

export const notCallable: LocalizedText = {
  en: 'This line calls something that is not a function. Check the spelling of the method, and the type of the value before the dot.',
  fr: 'Cette ligne appelle quelque chose qui n’est pas une fonction. Vérifiez le nom de la méthode et le type de la valeur qui précède le point.',
}

export const exception = (description: string): LocalizedText => ({
  en: `The program threw an exception (${description}). Use \`node.log\` just before this line to inspect your values.`,
  fr: `Le programme a levé une exception (${description}). Utilisez \`node.log\` juste avant cette ligne pour examiner vos valeurs.`,
})

export const tooManyCalls: LocalizedText = {
  en: `One event has produced more than ${CALLS_MAX} messages, timers, saves and log lines. Check the loop around this line.`,
  fr: `Un seul événement a produit plus de ${CALLS_MAX} messages, temporisateurs, écritures et lignes de journal. Vérifiez la boucle qui entoure cette ligne.`,
}

export const outputTooLarge: LocalizedText = {
  en: `This handler sends or saves more than ${DATA_MAX_KB} kB at once. Include only the data that is needed.`,
  fr: `Ce gestionnaire envoie ou enregistre plus de ${DATA_MAX_KB} ko d’un coup. N’y mettez que les données nécessaires.`,
}

export const memoryTooLarge: LocalizedText = {
  en: `The node’s memory has grown beyond ${DATA_MAX_KB} kB. Delete the entries that you no longer need.`,
  fr: `La mémoire du nœud dépasse ${DATA_MAX_KB} ko. Supprimez les entrées dont vous n’avez plus besoin.`,
}

export const diskTooLarge: LocalizedText = {
  en: `The node’s disk has grown beyond ${DATA_MAX_KB} kB. Save smaller records, or overwrite old ones.`,
  fr: `Le disque du nœud dépasse ${DATA_MAX_KB} ko. Écrivez des enregistrements plus petits, ou remplacez les anciens.`,
}

export const storm: LocalizedText = {
  en: `Message storm: this node has sent messages or started timers more than ${ACTIONS_PER_SECOND_MAX} times in one second. Look for messages that trigger each other, or a timer whose delay is too short.`,
  fr: `Tempête de messages : en une seconde, ce nœud a envoyé plus de ${ACTIONS_PER_SECOND_MAX} messages ou lancé autant de temporisateurs. Cherchez des messages qui se déclenchent mutuellement, ou un temporisateur trop court.`,
}

export const tampered: LocalizedText = {
  en: 'The program has modified a built-in object that the simulation relies on. Leave the prototypes of `Object`, `Array` and `String` unchanged.',
  fr: 'Le programme a modifié un objet standard dont dépend la simulation. Ne modifiez pas les prototypes de `Object`, `Array` et `String`.',
}
