import type { LocalizedText } from '../../../text/localizedText.ts'

export const FOR_TEACHERS: LocalizedText = { en: 'For teachers', fr: 'Pour les enseignants' }
