import type { Language, LocalizedText } from '../../text/localizedText.ts'
import type { WrittenDesign } from '../document/schema.ts'

/** A design to start from. It meets its objectives without faults, and has a weak point that a standard remedy fixes. */
export interface Template {
  readonly id: string
  readonly title: LocalizedText
  readonly summary: LocalizedText
  /** Names are the user's to edit, so they are translated once, when the template is opened. */
  describe(text: (text: LocalizedText) => string): Omit<WrittenDesign, 'faultlineDesign' | 'name'>
}

/** A classic interview question. Its weak point is a consequence of one of its choices, and may have no easy remedy. */
export interface InterviewTemplate extends Template {
  readonly note: {
    readonly choices: LocalizedText
    /** Invites the user to look for the weak point, without giving it away. */
    readonly question: LocalizedText
    /** What the model cannot show of such a system, and the delays that are shorter than real ones. */
    readonly limits: LocalizedText
  }
}

export function designOfTemplate({ title, describe }: Template, lang: Language): WrittenDesign {
  return { faultlineDesign: 1, name: title[lang], ...describe((text) => text[lang]) }
}
