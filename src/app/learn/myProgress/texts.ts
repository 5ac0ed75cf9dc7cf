const en = {
  empty: 'Read a lesson or start a story, and its topic will appear here.',
  counts: (done: number, left: number) => `${done} done · ${left} left`,
  left: 'to do',
  notCounted: 'Counts as done once you get its missed questions right',
  quizzes: 'Chapter quizzes',
  notStarted: (count: number) => `Topics not started (${count})`,
  storage: {
    saved: 'Your progress is saved in this browser only. To continue on another device, export it and import it there.',
    refused: 'This browser could not save your progress. Export it before you close the tab.',
    unreadable:
      'This browser holds progress that this version of Faultline cannot read, and that is left as it is. To keep what you do now, export it before you close the tab.',
  },
  fileName: 'faultline-progress.json',
  export: 'Export',
  import: 'Import',
  imported: 'The file has been merged with your progress.',
  noNews: 'Your progress already includes everything in this file.',
  unchanged: 'Your progress has not changed.',
  erase: 'Erase',
  cancel: 'Cancel',
  eraseWarning:
    'This erases your ticks, your answers to questions and your scores. Your code and your course plans stay.',
  confirmErase: 'Erase my progress',
}

const fr: typeof en = {
  empty: 'Lisez une leçon ou commencez une histoire\u00a0: son sujet apparaîtra ici.',
  counts: (done, left) => `${done} ${done > 1 ? 'terminés' : 'terminé'} · ${left} à faire`,
  left: 'à faire',
  notCounted: 'Ne comptera qu’une fois ses questions manquées réussies',
  quizzes: 'Quiz des chapitres',
  notStarted: (count) => `Sujets non commencés (${count})`,
  storage: {
    saved:
      'Votre progression n’est enregistrée que dans ce navigateur. Pour continuer sur un autre appareil, exportez-la, puis importez-la sur celui-ci.',
    refused: 'Ce navigateur n’a pas pu enregistrer votre progression. Exportez-la avant de fermer l’onglet.',
    unreadable:
      'Ce navigateur contient une progression que cette version de Faultline ne sait pas lire, et qui reste intacte. Pour conserver ce que vous faites maintenant, exportez-le avant de fermer l’onglet.',
  },
  fileName: 'faultline-progression.json',
  export: 'Exporter',
  import: 'Importer',
  imported: 'Le fichier a été fusionné avec votre progression.',
  noNews: 'Votre progression comprend déjà tout le contenu de ce fichier.',
  unchanged: 'Votre progression n’a pas changé.',
  erase: 'Effacer',
  cancel: 'Annuler',
  eraseWarning:
    'Vos coches, vos réponses aux questions et vos scores seront effacés. Votre code et vos plans de cours seront conservés.',
  confirmErase: 'Effacer ma progression',
}

export const progressDialogTexts = { en, fr }
