// The words of the links that lead on from a story or an activity.
export const nextTexts = {
  en: { story: 'Next story', part: (title: string) => `Next part: ${title}`, backToPlan: 'Back to the plan' },
  fr: {
    story: 'Histoire suivante',
    part: (title: string) => `Partie suivante\u202f: ${title}`,
    backToPlan: 'Retour au plan',
  },
}
