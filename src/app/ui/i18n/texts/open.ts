import { enFormat, frFormat } from '../../../../text/interfaceFormats.ts'

const en = {
  /** The dialog for opening a link or a file. */
  open: {
    title: 'Open a run',
    link: 'Link to a run or a course plan',
    placeholder: '#/leader-election?…',
    open: 'Open',
    choose: 'Choose a file',
    orDrop: 'or drop one anywhere on the page.',
    dropHere: 'Drop a run, a design, a course plan or your progress to open it, or a fault script to add its faults',
    dropClassFile: 'Drop your class’s answers to mark them',
    empty: 'Paste a link first.',
    tooManyFiles: 'Drop one file at a time.',
    noRun: 'This file is a fault script. Open a run first, then drop the file again.',
    added: (count: number) =>
      `Added ${enFormat.number(count)} ${enFormat.plural(count, 'command', 'commands')} from the file. Use Undo to revert.`,
    unreadable: 'This file could not be read.',
    tooLarge: 'This file is too large. A run, a course plan or a fault script can be at most 1 MB.',
  },
}

const fr: typeof en = {
  open: {
    title: 'Ouvrir une exécution',
    link: 'Lien vers une exécution ou un plan de cours',
    placeholder: '#/leader-election?…',
    open: 'Ouvrir',
    choose: 'Choisir un fichier',
    orDrop: 'ou déposez-en un n’importe où sur la page.',
    dropHere:
      'Déposez une exécution, une architecture, un plan de cours ou votre progression pour l’ouvrir, ou un script pour ajouter ses pannes',
    dropClassFile: 'Déposez les réponses de votre classe pour les corriger',
    empty: 'Collez d’abord un lien.',
    tooManyFiles: 'Déposez un seul fichier à la fois.',
    noRun: 'Ce fichier est un script de pannes. Ouvrez d’abord une exécution, puis déposez-le de nouveau.',
    added: (count) =>
      `${frFormat.number(count)} ${frFormat.plural(count, 'commande ajoutée', 'commandes ajoutées')} depuis le fichier. Utilisez Annuler pour revenir en arrière.`,
    unreadable: 'Impossible de lire ce fichier.',
    tooLarge:
      'Ce fichier est trop volumineux. Une exécution, un plan de cours ou un script de pannes ne doit pas dépasser 1 Mo.',
  },
}

export const openTexts = { en, fr }
