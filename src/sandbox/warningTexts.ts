// What a learner reads about a mistake that shows without running the program.
import type { LocalizedText } from '../text/localizedText.ts'
import { joinSentences } from '../text/sentences.ts'
import { didYouMean } from './mistakeTexts.ts'

export const moduleVariable = (name: string): LocalizedText => ({
  en: `\`${name}\` is reset before every event, so changes to it are forgotten. To keep a value, declare it in \`memory\` and use \`node.${name}\`.`,
  fr: `\`${name}\` est réinitialisée avant chaque événement : ses modifications sont donc perdues. Pour conserver une valeur, déclarez-la dans \`memory\` et utilisez \`node.${name}\`.`,
})

export const unsetField = (name: string, nearest: string | undefined): LocalizedText =>
  joinSentences([
    { en: `\`node.${name}\` is never given a value.`, fr: `\`node.${name}\` ne reçoit jamais de valeur.` },
    nearest
      ? didYouMean(`node.${nearest}`)
      : {
          en: 'Check its spelling, or declare it in `memory`.',
          fr: 'Vérifiez l’orthographe de ce champ, ou déclarez-le dans `memory`.',
        },
  ])

export const returnedReply = (name: string): LocalizedText => ({
  en: `The value that \`${name}\` returns does not reach the client. To answer, call \`node.reply(request, value)\`.`,
  fr: `La valeur que renvoie \`${name}\` ne parvient pas au client. Pour lui répondre, appelez \`node.reply(request, value)\`.`,
})

export function unknownName(name: string, knownNames: readonly string[]): LocalizedText {
  if (knownNames.length === 0)
    return { en: `This exercise has no \`${name}\`.`, fr: `\`${name}\` n’existe pas dans cet exercice.` }
  const known = knownNames.map((other) => `\`${other}\``).join(', ')
  return {
    en: `This exercise has no \`${name}\`. Use one of these: ${known}.`,
    fr: `\`${name}\` n’existe pas dans cet exercice. Valeurs possibles : ${known}.`,
  }
}
