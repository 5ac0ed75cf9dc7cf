// The texts and names with which the actions on one run's stage are described.
import { nameSides } from '../../../sim/interventions/wording/sides.ts'
import type { Language } from '../../../text/localizedText.ts'
import { messageInSentence } from '../../../text/messageNames.ts'
import { type NamedNodes, type NameOf, sentenceNamer } from '../../../text/nodeNames.ts'
import type { PatternStyles } from '../../patternStyles.ts'
import { type ActionTexts, actionTexts } from './actionTexts.ts'

export interface ActionWording {
  readonly lang: Language
  readonly texts: ActionTexts
  readonly sentenceNameOf: NameOf
  nameSides(groups: readonly (readonly string[])[]): string[][]
  /** Names a type of message in a sentence: "a request". */
  nameMessage(type: string): string
}

export function createActionWording(
  { messages }: Pick<PatternStyles, 'messages'>,
  topology: NamedNodes,
  lang: Language,
): ActionWording {
  return {
    lang,
    texts: actionTexts[lang],
    sentenceNameOf: sentenceNamer(topology, lang),
    nameSides: (groups) => nameSides(groups, topology.nodes, sentenceNamer(topology, lang), lang),
    nameMessage: (type) => messageInSentence(messages, type, lang),
  }
}
