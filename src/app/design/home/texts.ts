const en = {
  about: 'Draw your architecture, find the faults that break it, and fix it.',
  emptyCanvas: 'Empty canvas',
  firstClient: 'Users',
  templates: 'Start from a template',
  interviews: 'Classic interview questions',
  aboutTemplate: 'About this template',
  tryIt: 'Look in Weak points:',
  limits: 'Limits of the simulation',
}

const fr: typeof en = {
  about: 'Dessinez votre architecture, trouvez ses points faibles et corrigez-les.',
  emptyCanvas: 'Partir de zéro',
  firstClient: 'Utilisateurs',
  templates: 'Partir d’un modèle',
  interviews: 'Questions d’entretien classiques',
  aboutTemplate: 'À propos de ce modèle',
  tryIt: 'À chercher dans Points faibles\u202f:',
  limits: 'Limites de la simulation',
}

export const homeTexts = { en, fr }
