// The words of the answer to a changed setting. The first four follow "With".
const en = {
  on: 'this setting on',
  off: 'this setting off',
  instead: (value: string, former: string) => `${value} instead of ${former}`,
  choiceInstead: (value: string, former: string) => `“${value}” instead of “${former}”`,
  comparing: 'Comparing…',
  partial: (seconds: number) => `Only the first ${seconds}\u00a0s were compared, which leaves out a later fault.`,
  compare: 'Compare with the former value',
}

const fr: typeof en = {
  on: 'ce réglage activé',
  off: 'ce réglage désactivé',
  instead: (value, former) => `${value} au lieu de ${former}`,
  choiceInstead: (value, former) => `«\u202f${value}\u202f» au lieu de «\u202f${former}\u202f»`,
  comparing: 'Comparaison en cours…',
  partial: (seconds) => `La comparaison s’arrête à ${seconds}\u00a0s, avant une panne plus tardive.`,
  compare: 'Comparer avec l’ancienne valeur',
}

export const settingTexts = { en, fr }
