// What a learner reads about a name that is misspelt or misused.
import { findNearestWord } from '../sim/interventions/syntax/nearestWord.ts'
import type { LocalizedText } from '../text/localizedText.ts'
import { joinSentences } from '../text/sentences.ts'

const listCode = (items: readonly string[]) => items.map((item) => `\`${item}\``).join(', ')

export const didYouMean = (code: string): LocalizedText => ({
  en: `Did you mean \`${code}\`?`,
  fr: `Vouliez-vous dire \`${code}\` ?`,
})

export function unknownMethod(name: string, methods: readonly string[]): LocalizedText {
  const nearest = findNearestWord(name, methods)
  return joinSentences([
    { en: `\`node.${name}\` is not a function.`, fr: `\`node.${name}\` n’est pas une fonction.` },
    nearest
      ? didYouMean(`node.${nearest}`)
      : {
          en: `The functions of \`node\` are ${listCode(methods)}.`,
          fr: `Les fonctions de \`node\` sont ${listCode(methods)}.`,
        },
  ])
}

export const calledValue = (code: string): LocalizedText => ({
  en: `\`${code}\` is a value, not a function. Use it without parentheses.`,
  fr: `\`${code}\` est une valeur, et non une fonction. Utilisez-la sans parenthèses.`,
})

/** `callees` are the calls that may be at fault. */
export const failedCall = (callees: readonly string[]): LocalizedText => {
  const calls = listCode(callees.map((callee) => `${callee}(…)`))
  return callees.length === 1
    ? {
        en: `Something is not a function in the call ${calls}.`,
        fr: `L’appel ${calls} utilise une valeur qui n’est pas une fonction.`,
      }
    : {
        en: `Something is not a function in one of the calls ${calls}.`,
        fr: `L’un des appels ${calls} utilise une valeur qui n’est pas une fonction.`,
      }
}

export const CHECK_CALL: LocalizedText = {
  en: 'Check the spelling of the method, and the type of the value before the dot.',
  fr: 'Vérifiez le nom de la méthode et le type de la valeur qui précède le point.',
}

export const notDefined = (name: string): LocalizedText => ({
  en: `\`${name}\` is not defined.`,
  fr: `\`${name}\` n’est pas défini.`,
})

export const missingField = (name: string): LocalizedText => ({
  en: `\`node.${name}\` does not exist.`,
  fr: `\`node.${name}\` n’existe pas.`,
})

export const missingValue = (code: string, value: string, property: string): LocalizedText => ({
  en: `\`${code}\` is \`${value}\`, so it has no \`${property}\`. Check its spelling. If it is right, initialize it in \`memory\` or test it first.`,
  fr: `\`${code}\` vaut \`${value}\`, et n’a donc pas de \`${property}\`. Vérifiez son orthographe. Si elle est correcte, initialisez cette valeur dans \`memory\` ou testez-la d’abord.`,
})
