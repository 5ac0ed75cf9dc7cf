// The texts of the list of faults.
import { enFormat, type Formats, frFormat } from '../../../text/interfaceFormats.ts'

/** Returns a sentence that starts with a count, or nothing if the count is zero. */
function countSentence(format: Formats, count: number, singular: string, plural: string): string[] {
  return count === 0 ? [] : [`${format.number(count)} ${format.plural(count, singular, plural)}.`]
}

const en = {
  title: 'Faults and requests',
  help: (node: string) =>
    `Write one fault, request or operator action per line, such as “crash ${node} at 5s”. Refer to a node by its name or its id.`,
  script: 'Script',
  line: (number: number) => `Line ${number}`,
  viewAs: 'View as',
  asList: 'List',
  asText: 'Script',
  apply: 'Apply',
  add: 'Add',
  addLabel: 'New fault or request',
  remove: (line: string) => `Delete: ${line}`,
  goTo: (line: string) => `Go to: ${line}`,
  copyAll: 'Copy all',
  empty: 'This run has no faults yet. Type one below, or use the fault tools in the lab.',
  column: (column: number) => `column ${column}`,
  suggestion: 'Suggestion:',
  useSuggestion: 'Use this line',
  applied: (applied: number, rejected: number, removed: number) =>
    [
      `${enFormat.number(applied)} ${enFormat.plural(applied, 'line', 'lines')} applied.`,
      ...countSentence(enFormat, rejected, 'line has an error and was skipped', 'lines have errors and were skipped'),
      ...countSentence(enFormat, removed, 'previous line was removed', 'previous lines were removed'),
    ].join(' '),
  allInvalid: 'Every line has an error, so nothing was changed.',
  examples: 'Examples',
}

const fr: typeof en = {
  title: 'Pannes et requêtes',
  help: (node) =>
    `Écrivez une panne, une requête ou une action d’exploitation par ligne, en français ou en anglais, par exemple « planter ${node} à 5 s ». Désignez un nœud par son nom ou son identifiant.`,
  script: 'Script',
  line: (number) => `Ligne ${number}`,
  viewAs: 'Affichage',
  asList: 'Liste',
  asText: 'Script',
  apply: 'Appliquer',
  add: 'Ajouter',
  addLabel: 'Nouvelle panne ou requête',
  remove: (line) => `Supprimer : ${line}`,
  goTo: (line) => `Aller à : ${line}`,
  copyAll: 'Tout copier',
  empty:
    'Cette exécution ne contient encore aucune panne. Saisissez-en une ci-dessous, ou utilisez les outils du laboratoire.',
  column: (column) => `colonne ${column}`,
  suggestion: 'Suggestion :',
  useSuggestion: 'Utiliser cette ligne',
  applied: (applied, rejected, removed) =>
    [
      `${frFormat.number(applied)} ${frFormat.plural(applied, 'ligne appliquée', 'lignes appliquées')}.`,
      ...countSentence(frFormat, rejected, 'ligne incorrecte a été ignorée', 'lignes incorrectes ont été ignorées'),
      ...countSentence(frFormat, removed, 'ancienne ligne a été supprimée', 'anciennes lignes ont été supprimées'),
    ].join(' '),
  allInvalid: 'Toutes les lignes sont incorrectes. Rien n’a été modifié.',
  examples: 'Exemples',
}

export const faultTexts = { en, fr }
