// The texts of the marking page. Those that it shares with the command line are in marking/texts.ts.
import { toHundredths } from '../../../marking/points.ts'
import type { RowCounts } from '../../../marking/update/classUpdate.ts'
import { enFormat, frFormat } from '../../../text/interfaceFormats.ts'
import type { Language, LocalizedText } from '../../../text/localizedText.ts'
import { formatNumber } from '../../../text/numbers.ts'

export const MARKING_FAILED: LocalizedText = {
  en: 'The file could not be marked, because part of Faultline failed to load. Check your connection.',
  fr: 'Le fichier n’a pas pu être corrigé, car une partie de Faultline ne s’est pas chargée. Vérifiez votre connexion.',
}

const outOf = (language: Language) => (value: number, total: number) =>
  [value, total].map((number) => formatNumber(toHundredths(number), language)).join(' / ')

/** Names three people at most, because a whole class can share the answer to an easy task. */
function listNames(names: readonly string[], others: (count: number) => string): string {
  return names.length <= 3 ? names.join(', ') : `${names.slice(0, 2).join(', ')} ${others(names.length - 2)}`
}

const namesEn = (names: readonly string[]) => listNames(names, (count) => `and ${count} others`)
const namesFr = (names: readonly string[]) => listNames(names, (count) => `et ${count} autres`)

const en = {
  privacy:
    'Your students’ answers stay on this computer, and the browser does not store them. To continue later, save the marking.',
  dropFile: 'Drop your class’s answers on this page',
  formats:
    'Moodle’s ZIP archive and grading worksheet, a CSV or Excel table, a text file with one student per line, or a saved marking.',
  chooseFile: 'Choose a file',
  chooseAnotherFile: 'Choose another file',
  chooseFolder: 'Choose a folder',
  addWorksheet: 'Add the grading worksheet',
  addArchive: 'Add the ZIP archive',
  updateFromFile: 'Update from a file',
  updateFromFolder: 'Update from a folder',
  closeFile: 'Close the file',
  saveMarking: 'Save the marking',
  markingFileName: 'faultline-marking.json',
  unsaved: 'Unsaved changes',
  unsavedTitle: 'Save your marking first?',
  unsavedWarning: 'The points and comments that you entered have not been saved, and will be lost.',
  saveAndContinue: 'Save and continue',
  discard: 'Discard',
  cancel: 'Cancel',
  phases: {
    reading: 'Reading the file…',
    short: 'Replaying the links…',
    first: 'Checking the programs…',
    second: 'Checking the remaining programs again, one at a time…',
    long: 'Replaying the longer runs…',
  },
  rowsReady: (count: number, total: number) => `${count} of ${total} ${enFormat.plural(total, 'row', 'rows')} ready`,
  rowsMarked: (count: number) => `${count} ${enFormat.plural(count, 'row', 'rows')} marked`,
  rowsUnjudged: (count: number) => `${count} not judged`,
  outOf: outOf('en'),

  updateTitle: 'Update the class?',
  mayBeNextHomework: 'Most answers have changed or are gone, so this may be another assignment.',
  columnsGone: (columns: string) =>
    `The new file lacks columns that you chose: ${columns}. If you update, check how it was read, and choose again.`,
  rowsGone: (count: number) => `${count} ${enFormat.plural(count, 'row was', 'rows were')} not found in the new file:`,
  removedEntries: {
    none: 'You entered nothing in this row.',
    kept: 'Your entries are kept, since this student has another row.',
    deleted: 'Your entries in this row will be deleted.',
  },
  entriesOf: (student: string) => `Your entries for ${student}`,
  moveOrDelete: 'Move these entries to a new row, or delete them…',
  moveTo: (row: string) => `Move them to ${row}`,
  keepEntries: 'Keep them only in this student’s other rows',
  deleteEntries: 'Delete them',
  rowsToDecide: (count: number) =>
    count === 0
      ? 'Nothing is left to decide.'
      : `${count} ${enFormat.plural(count, 'row is', 'rows are')} left to decide.`,
  deleteRemaining: 'Delete the remaining entries',
  previousRows: 'Previous rows',
  nextRows: 'Next rows',
  rowsShown: (first: number, last: number, total: number) => `${first} to ${last} of ${total}`,
  strayEntries: 'What you entered while the file was read with other columns belongs to no row, and will be deleted.',
  update: 'Update',
  updateAndDelete: 'Update, and delete the entries not moved',
  openAsOtherClass: 'Open as another class',
  updated: ({ added, changed, removed, unchanged }: RowCounts) =>
    `${added} new ${enFormat.plural(added, 'row', 'rows')}, ${changed} changed, ${removed} removed, ${unchanged} unchanged.`,

  columnsRead: 'How the file was read',
  attachmentsUnknown: 'The worksheet does not show attached files.',
  noAttachments: 'There are no attachments',
  sheet: 'Sheet',
  chooseSheet: 'Choose a sheet',
  chooseColumns: 'Choose the columns',
  identifierHelp:
    'Rows that match in all the ticked columns are marked together. Choose one that tells namesakes apart, such as the address or the student number.',
  confirmLinkColumns: 'Only these columns hold answers',

  assignment: 'Assignment and points',
  tickAssignment: 'Tick the challenges and exercises that you assigned.',
  attemptedBy: (count: number) => `attempted by ${count}`,
  solvedBy: (count: number, total: number) => `solved by ${count} of ${total}`,
  points: 'Points',
  pointsUnit: 'pt',
  pointsFor: (title: string) => `Points for “${title}”`,
  invalidPoints: 'Enter a number, such as 2 or 0.5.',
  writtenExplanation: 'Written explanation',
  explanationHint: 'You mark it for each student.',
  addItem: 'Add a challenge or an exercise',
  pattern: 'Pattern',
  choosePattern: 'Choose a pattern',

  results: 'Results',
  downloadMarks: 'Download names and marks',
  marksFileName: 'names-and-marks.csv',
  downloadResults: 'Download the results',
  resultsFileName: 'marks.csv',
  downloadWorksheet: 'Download for Moodle',
  worksheetFileName: 'moodle-grades.csv',
  downloadFeedback: 'Download the feedback',
  feedbackFileName: 'moodle-feedback.csv',
  incomplete: 'Marking is in progress, so the totals may change. You can download the results when every row is ready.',
  pending: 'being marked',
  yourPoints: (title: string, points: string) => `Your points for “${title}”: ${points}`,
  yourComment: (comment: string) => `Your comment: ${comment}`,
  unjudged: (count: number) =>
    `${count} ${enFormat.plural(count, 'row has', 'rows have')} an answer that could not be judged.`,
  checkAgain: 'Check again',
  undecided: (count: number) => `${count} ${enFormat.plural(count, 'student', 'students')} to mark by hand:`,
  missingAsZero: 'Count missing answers as 0',
  otherWork: (pieces: readonly string[]) => `Handed in: ${pieces.join(' · ')}`,
  student: 'Student',
  moodleGrade: 'Moodle grade',
  sameSolution: (names: readonly string[]) => `Same solution as ${namesEn(names)}`,
  sameExplanation: (names: readonly string[]) => `Same explanation as ${namesEn(names)}`,
  twinsHelp:
    'Identical answers are noted in their rows, unless they are bound to match, like a single fault or the settings of a task. Others can still match by chance.',
  rowNumber: (row: number) => `Row ${row}`,
  markByHand: 'Mark by hand',
  answerMissing: 'Missing answer',
  unchanged: 'Unchanged',
  nothingAssigned: 'There are no totals or grades until you tick what you assigned.',
  keptGrade: (grade: string) => `Keeps ${grade}`,
  replacedGrade: (grade: string) => `Resubmitted, was ${grade}`,
  replaceGrade: (computed: number) => `Replace with ${formatNumber(computed, 'en')}`,
  replay: 'Replay',
  unmetRequirements: 'Unmet requirements',
  attachments: (names: readonly string[]) => `Attached: ${names.join(', ')}`,

  adjust: 'Adjust',
  adjustFor: (student: string) => `Adjust the points and comment for ${student}`,
  adjusted: 'Adjusted',
  keepMarking: 'Keep my marking',
  clearMarking: 'Clear it',
  commented: 'With a comment',
  commentNotUploaded: 'Comment to paste into Moodle',
  pointsOutOf: (title: string, student: string, maximum: string) => `${title}, ${student}, points out of ${maximum}`,
  pointsOutOfRange: (maximum: string) => `Enter a number from 0 to ${maximum}.`,
  feedback: 'Feedback for the student',
  copyFeedback: 'Copy the feedback',
  hasMoodleFeedback:
    'This student already has feedback in Moodle, which an upload would replace. Paste this one there yourself.',

  studentRun: 'Student’s run',
  backToResults: 'Back to results',
  nextRun: 'Next',
}

const fr: typeof en = {
  privacy:
    'Les réponses de vos étudiants restent sur cet ordinateur, et le navigateur ne les conserve pas. Pour reprendre plus tard, enregistrez la correction.',
  dropFile: 'Déposez les réponses de votre classe sur cette page',
  formats:
    'L’archive ZIP et le formulaire d’évaluation de Moodle, un tableau CSV ou Excel, un fichier texte avec un étudiant par ligne, ou une correction enregistrée.',
  chooseFile: 'Choisir un fichier',
  chooseAnotherFile: 'Changer de fichier',
  chooseFolder: 'Choisir un dossier',
  addWorksheet: 'Ajouter le formulaire d’évaluation',
  addArchive: 'Ajouter l’archive ZIP',
  updateFromFile: 'Actualiser avec un fichier',
  updateFromFolder: 'Actualiser avec un dossier',
  closeFile: 'Fermer le fichier',
  saveMarking: 'Enregistrer la correction',
  markingFileName: 'faultline-correction.json',
  unsaved: 'Modifications non enregistrées',
  unsavedTitle: 'Enregistrer la correction ?',
  unsavedWarning: 'Les points et les commentaires que vous avez saisis ne sont pas enregistrés, et seront perdus.',
  saveAndContinue: 'Enregistrer et continuer',
  discard: 'Ne pas enregistrer',
  cancel: 'Annuler',
  phases: {
    reading: 'Lecture du fichier…',
    short: 'Vérification des liens…',
    first: 'Vérification des programmes…',
    second: 'Nouvelle vérification des programmes restants, un par un…',
    long: 'Vérification des exécutions plus longues…',
  },
  rowsReady: (count, total) => `${count} ${frFormat.plural(count, 'ligne prête', 'lignes prêtes')} sur ${total}`,
  rowsMarked: (count) => `${count} ${frFormat.plural(count, 'ligne corrigée', 'lignes corrigées')}`,
  rowsUnjudged: (count) => `${count} ${frFormat.plural(count, 'non évaluée', 'non évaluées')}`,
  outOf: outOf('fr'),

  updateTitle: 'Actualiser la classe ?',
  mayBeNextHomework: 'La plupart des réponses ont changé ou disparu : il s’agit peut-être d’un autre devoir.',
  columnsGone: (columns) =>
    `Il manque au nouveau fichier des colonnes que vous aviez choisies : ${columns}. Si vous actualisez, vérifiez la lecture du fichier et refaites votre choix.`,
  rowsGone: (count) =>
    `${count} ${frFormat.plural(count, 'ligne est introuvable', 'lignes sont introuvables')} dans le nouveau fichier :`,
  removedEntries: {
    none: 'Vous n’avez rien saisi dans cette ligne.',
    kept: 'Vos saisies sont conservées, car cet étudiant a une autre ligne.',
    deleted: 'Vos saisies dans cette ligne seront supprimées.',
  },
  entriesOf: (student) => `Vos saisies pour ${student}`,
  moveOrDelete: 'Reporter ces saisies sur une nouvelle ligne, ou les supprimer…',
  moveTo: (row) => `Les reporter sur ${row}`,
  keepEntries: 'Les garder seulement dans les autres lignes de cet étudiant',
  deleteEntries: 'Les supprimer',
  rowsToDecide: (count) =>
    count === 0
      ? 'Il ne reste aucune ligne à traiter.'
      : `Il reste ${count} ${frFormat.plural(count, 'ligne', 'lignes')} à traiter.`,
  deleteRemaining: 'Supprimer les saisies restantes',
  previousRows: 'Lignes précédentes',
  nextRows: 'Lignes suivantes',
  rowsShown: (first, last, total) => `${first} à ${last} sur ${total}`,
  strayEntries:
    'Ce que vous avez saisi quand le fichier était lu avec d’autres colonnes ne correspond à aucune ligne, et sera supprimé.',
  update: 'Actualiser',
  updateAndDelete: 'Actualiser, et supprimer les saisies non reportées',
  openAsOtherClass: 'Ouvrir comme une autre classe',
  updated: ({ added, changed, removed, unchanged }) =>
    [
      `${added} ${frFormat.plural(added, 'nouvelle ligne', 'nouvelles lignes')}`,
      `${changed} ${frFormat.plural(changed, 'modifiée', 'modifiées')}`,
      `${removed} ${frFormat.plural(removed, 'supprimée', 'supprimées')}`,
      `${unchanged} ${frFormat.plural(unchanged, 'inchangée', 'inchangées')}.`,
    ].join(', '),

  columnsRead: 'Lecture du fichier',
  attachmentsUnknown: 'Le formulaire ne montre pas les fichiers joints.',
  noAttachments: 'Il n’y a aucun fichier joint',
  sheet: 'Feuille',
  chooseSheet: 'Choisissez une feuille',
  chooseColumns: 'Choisir les colonnes',
  identifierHelp:
    'Les lignes qui concordent dans toutes les colonnes cochées sont notées ensemble. Choisissez-en une qui distingue les homonymes, comme l’adresse ou le numéro d’étudiant.',
  confirmLinkColumns: 'Seules ces colonnes contiennent des réponses',

  assignment: 'Devoir et barème',
  tickAssignment: 'Cochez les défis et les exercices que vous avez demandés.',
  attemptedBy: (count) => `tenté par ${count}`,
  solvedBy: (count, total) => `résolu par ${count} sur ${total}`,
  points: 'Points',
  pointsUnit: 'pt',
  pointsFor: (title) => `Points pour « ${title} »`,
  invalidPoints: 'Saisissez un nombre, par exemple 2 ou 0,5.',
  writtenExplanation: 'Explication écrite',
  explanationHint: 'Vous la notez pour chaque étudiant.',
  addItem: 'Ajouter un défi ou un exercice',
  pattern: 'Pattern',
  choosePattern: 'Choisissez un pattern',

  results: 'Résultats',
  downloadMarks: 'Télécharger les noms et les notes',
  marksFileName: 'noms-et-notes.csv',
  downloadResults: 'Télécharger les résultats',
  resultsFileName: 'notes.csv',
  downloadWorksheet: 'Télécharger pour Moodle',
  worksheetFileName: 'notes-moodle.csv',
  downloadFeedback: 'Télécharger le feedback',
  feedbackFileName: 'feedback-moodle.csv',
  incomplete:
    'La correction est en cours, et les totaux peuvent encore changer. Vous pourrez télécharger les résultats quand toutes les lignes seront prêtes.',
  pending: 'correction en cours',
  yourPoints: (title, points) => `Vos points pour « ${title} » : ${points}`,
  yourComment: (comment) => `Votre commentaire : ${comment}`,
  unjudged: (count) =>
    `${count} ${frFormat.plural(count, 'ligne contient', 'lignes contiennent')} une réponse qui n’a pas pu être évaluée.`,
  checkAgain: 'Vérifier à nouveau',
  undecided: (count) => `${count} ${frFormat.plural(count, 'étudiant', 'étudiants')} à corriger à la main :`,
  missingAsZero: 'Compter 0 pour les réponses manquantes',
  otherWork: (pieces) => `A rendu : ${pieces.join(' · ')}`,
  student: 'Étudiant',
  moodleGrade: 'Note Moodle',
  sameSolution: (names) => `Solution identique\u202f: ${namesFr(names)}`,
  sameExplanation: (names) => `Explication identique\u202f: ${namesFr(names)}`,
  twinsHelp:
    'Les réponses identiques sont signalées dans leur ligne, sauf si la coïncidence est inévitable, comme pour une panne unique ou les réglages d’une tâche. Les autres peuvent aussi coïncider par hasard.',
  rowNumber: (row) => `Ligne ${row}`,
  markByHand: 'À corriger à la main',
  answerMissing: 'Réponse manquante',
  unchanged: 'Inchangée',
  nothingAssigned: 'Les totaux et les notes apparaîtront quand vous aurez coché les sujets du devoir.',
  keptGrade: (grade) => `Garde ${grade}`,
  replacedGrade: (grade) => `Nouveau travail, avait ${grade}`,
  replaceGrade: (computed) => `Remplacer par ${formatNumber(computed, 'fr')}`,
  replay: 'Rejouer',
  unmetRequirements: 'Exigences non satisfaites',
  attachments: (names) => `En pièce jointe : ${names.join(', ')}`,

  adjust: 'Ajuster',
  adjustFor: (student) => `Ajuster les points et le commentaire pour ${student}`,
  adjusted: 'Note ajustée',
  keepMarking: 'Garder ma correction',
  clearMarking: 'L’effacer',
  commented: 'Avec commentaire',
  commentNotUploaded: 'Commentaire à coller dans Moodle',
  pointsOutOf: (title, student, maximum) => `${title}, ${student}, points sur ${maximum}`,
  pointsOutOfRange: (maximum) => `Saisissez un nombre entre 0 et ${maximum}.`,
  feedback: 'Feedback pour l’étudiant',
  copyFeedback: 'Copier le feedback',
  hasMoodleFeedback:
    'Cet étudiant a déjà un feedback dans Moodle, qu’un dépôt remplacerait. Collez-y celui-ci vous-même.',

  studentRun: 'Exécution de l’étudiant',
  backToResults: 'Retour aux résultats',
  nextRun: 'Suivante',
}

export const markingTexts = { en, fr }
