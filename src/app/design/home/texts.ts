const en = {
  about: 'Draw your architecture, find the faults that break it, and fix it.',
  emptyCanvas: 'Empty canvas',
  firstClient: 'Users',
  templates: 'Start from a template',
  interviews: 'Classic interview questions',
}

const fr: typeof en = {
  about: 'Dessinez votre architecture, trouvez ses points faibles et corrigez-les.',
  emptyCanvas: 'Partir de zéro',
  firstClient: 'Utilisateurs',
  templates: 'Partir d’un modèle',
  interviews: 'Questions d’entretien classiques',
}

export const homeTexts = { en, fr }
