import { enFormat, frFormat } from '../../../../text/interfaceFormats.ts'

const en = {
  notes: {
    title: 'Notes on this run',
    add: 'Add a note at the current time',
    at: (us: number) => `Note at ${enFormat.clock(us)}`,
    wholeRun: 'Note on the whole run',
    textLabel: 'Note text',
    example: 'Which node is the leader now, and how can you tell?',
    help: 'Notes appear on the timeline and are included in shared links and files. Your text is saved when you close this window.',
    done: 'Done',
    edit: (text: string) => `Edit the note: ${text}`,
    remove: 'Delete the note',
    limitReached: (max: number) => `A run can have at most ${enFormat.number(max)} notes. Delete one to add another.`,
  },
}

const fr: typeof en = {
  notes: {
    title: 'Notes sur cette exécution',
    add: 'Ajouter une note à cet instant',
    at: (us) => `Note à ${frFormat.clock(us)}`,
    wholeRun: 'Note sur toute l’exécution',
    textLabel: 'Texte de la note',
    example: 'Quel nœud est leader à présent, et comment le sait-on ?',
    help: 'Les notes apparaissent sur la chronologie et sont incluses dans les liens et les fichiers partagés. Votre texte est enregistré à la fermeture de cette fenêtre.',
    done: 'Terminé',
    edit: (text) => `Modifier la note : ${text}`,
    remove: 'Supprimer la note',
    limitReached: (max) =>
      `Une exécution ne peut pas contenir plus de ${frFormat.number(max)} notes. Supprimez-en une pour en ajouter une autre.`,
  },
}

export const noteTexts = { en, fr }
