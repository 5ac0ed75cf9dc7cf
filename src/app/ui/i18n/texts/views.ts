const en = {
  stageViews: {
    label: 'View',
    all: 'All views',
    overview: 'Overview',
    topology: 'Network',
    spaceTime: 'Space-time',
    both: 'Network and space-time',
    pictureParts: 'Nodes and links in the diagram',
    pictureFailed: 'The diagram could not be drawn for this instant. Move the playhead, or switch to the Network view.',
    next: 'Switch to the next view',
  },
}

const fr: typeof en = {
  stageViews: {
    label: 'Vue',
    all: 'Toutes les vues',
    overview: 'Vue d’ensemble',
    topology: 'Réseau',
    spaceTime: 'Espace-temps',
    both: 'Réseau et espace-temps',
    pictureParts: 'Nœuds et liens du schéma',
    pictureFailed:
      'Impossible d’afficher le schéma à cet instant. Déplacez la tête de lecture ou passez à la vue Réseau.',
    next: 'Passer à la vue suivante',
  },
}

export const viewTexts = { en, fr }
