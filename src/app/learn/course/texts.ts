// The words of the links that lead on from a story or an activity.
export const nextTexts = {
  en: { story: 'Next story', part: 'Next part', backToPlan: 'Back to the plan' },
  fr: { story: 'Histoire suivante', part: 'Partie suivante', backToPlan: 'Retour au plan' },
}
