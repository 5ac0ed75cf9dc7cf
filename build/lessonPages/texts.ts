const en = {
  language: 'English',
  lessons: 'Lessons',
  indexTitle: 'Lessons on distributed systems',
  indexSummary: 'How the patterns of distributed systems work and how they fail, with simulations that you can break.',
  openApp: 'Open Faultline',
  openLive: 'Open the interactive lesson',
  openFigure: 'Play this figure',
  moved: 'This section has moved to another lesson. Read it there.',
}

const fr: typeof en = {
  language: 'Français',
  lessons: 'Leçons',
  indexTitle: 'Leçons sur les systèmes distribués',
  indexSummary:
    'Le fonctionnement et les limites des patterns des systèmes distribués, avec des simulations à mettre en panne.',
  openApp: 'Ouvrir Faultline',
  openLive: 'Ouvrir la leçon interactive',
  openFigure: 'Voir la figure animée',
  moved: 'Cette section se trouve désormais dans une autre leçon. Suivez ce lien pour la lire.',
}

export const pageTexts = { en, fr }
