// The messages about a class’s file and its links, in English and French.
import { formatMegabytes, quotePath } from '../runs/files/fileErrorTexts.ts'
import { quote } from '../sim/interventions/syntax/errorTexts.ts'
import { ENGINE } from '../sim/run.ts'
import type { LocalizedText } from '../text/localizedText.ts'
import { formatNumber } from '../text/numbers.ts'
import { pluralize } from '../text/pluralize.ts'

/** A message that may end by advising the teacher to make a choice. The page and the command line each offer it in their own way. */
export interface Advice extends LocalizedText {
  readonly choice?: 'name' | 'link' | 'id' | 'sheet' | 'no-attachments' | 'replace-grades'
}

/** The values of the CSV’s Status column. Spreadsheets and scripts read them, so they must not change. */
export const CSV_STATUSES = {
  solved: { en: 'solved', fr: 'résolu' },
  unsolved: { en: 'unsolved', fr: 'non résolu' },
  altered: { en: 'altered', fr: 'modifié' },
  foreign: { en: 'foreign', fr: 'hors sujet' },
  old: { en: 'old', fr: 'ancien' },
  cut: { en: 'cut', fr: 'tronqué' },
  unreadable: { en: 'unreadable', fr: 'illisible' },
  'too-long': { en: 'too long', fr: 'trop long' },
  missing: { en: 'missing', fr: 'absent' },
} as const

/** The label of the status `altered` for a design, which the student is meant to alter. */
export const againstTheRules: LocalizedText = { en: 'against the rules', fr: 'règles non respectées' }

/** The statuses as the terminal and the page show them. */
export const STATUS_LABELS: Readonly<Record<keyof typeof CSV_STATUSES, LocalizedText>> = {
  ...CSV_STATUSES,
  unsolved: { en: 'not solved', fr: 'non résolu' },
  foreign: { en: 'not assigned', fr: 'hors sujet' },
  old: { en: 'other engine', fr: 'autre moteur' },
  cut: { en: 'truncated', fr: 'tronqué' },
  missing: { en: 'no link', fr: 'aucun lien' },
}

/** The CSV’s column headings, which must not change either. */
export const HEADINGS = {
  row: { en: 'Row', fr: 'Ligne' },
  name: { en: 'Name', fr: 'Nom' },
  id: { en: 'Identifier', fr: 'Identifiant' },
  solved: { en: 'Solved', fr: 'Résolus' },
  status: { en: 'Status', fr: 'État' },
  identical: { en: 'Identical solutions', fr: 'Solutions identiques' },
  remarks: { en: 'Remarks', fr: 'Remarques' },
  links: { en: 'Links', fr: 'Liens' },
  otherIds: { en: 'Other identifiers', fr: 'Autres identifiants' },
  explanation: { en: 'Explanation', fr: 'Explication' },
  points: { en: 'Points', fr: 'Points' },
  submissionStatus: { en: 'Submission status', fr: 'Statut de remise' },
  doubts: { en: 'To check', fr: 'À vérifier' },
  explanationPoints: { en: 'Explanation points', fr: 'Points de l’explication' },
  comment: { en: 'Comment', fr: 'Commentaire' },
} as const

export function pointsOutOf(maximum: number): LocalizedText {
  return { en: `Points (out of ${maximum})`, fr: `Points (sur ${formatNumber(maximum, 'fr')})` }
}

export function classSummary(rows: number, solvedCount: number): LocalizedText {
  return {
    en: `Rows read: ${rows}. Rows with at least one challenge solved: ${solvedCount}.`,
    fr: `Lignes lues : ${rows}. Lignes avec au moins un défi résolu : ${solvedCount}.`,
  }
}

export function asWarning({ en, fr }: LocalizedText): LocalizedText {
  return { en: `Warning: ${en}`, fr: `Attention : ${fr}` }
}

export const noLink: LocalizedText = { en: 'No link was handed in.', fr: 'Aucun lien n’a été rendu.' }

export function noAttemptAt(items: readonly string[]): LocalizedText {
  return { en: `Missing: ${items.join(', ')}.`, fr: `Sans réponse : ${items.join(', ')}.` }
}

export function missingAnswers(count: number): LocalizedText {
  return {
    en: `${count} ${pluralize('en', count, 'answer is', 'answers are')} missing.`,
    fr: `Il manque ${count} ${pluralize('fr', count, 'réponse', 'réponses')}.`,
  }
}

export const unchangedAssignment: LocalizedText = {
  en: 'the link of the assignment, unchanged',
  fr: 'le lien de l’énoncé, inchangé',
}

export const noOtherWork: LocalizedText = { en: 'Nothing else was found.', fr: 'Rien d’autre n’a été trouvé.' }

export const notAFaultlineLink: LocalizedText = {
  en: 'This address does not contain a Faultline run. Ask the student for the full link, including the part after “#”.',
  fr: 'Cette adresse ne contient pas d’exécution Faultline. Demandez à l’étudiant le lien complet, y compris ce qui suit « # ».',
}

export const truncatedLink: LocalizedText = {
  en: 'The end of the link is missing. Ask the student for the whole link, which ends with “&end”.',
  fr: 'Il manque la fin du lien. Demandez à l’étudiant le lien complet, qui se termine par « &end ».',
}

export const designLink: LocalizedText = {
  en: 'This is a run of a design, not an attempt at a challenge or an exercise.',
  fr: 'Il s’agit de l’exécution d’une architecture, et non d’une réponse à un défi ou à un exercice.',
}

export function noSuchPattern(id: string): LocalizedText {
  const { en, fr } = quote(id)
  return {
    en: `This version of Faultline has no pattern ${en}.`,
    fr: `Cette version de Faultline n’a pas de pattern ${fr}.`,
  }
}

export function partialMark(mark: LocalizedText, summary: LocalizedText): LocalizedText {
  return { en: `Mark: ${mark.en}. ${summary.en}`, fr: `Note : ${mark.fr}. ${summary.fr}` }
}

export const untouchedLink: LocalizedText = {
  en: 'This link is the assignment as it was set, with no attempt in it.',
  fr: 'Ce lien est celui de l’énoncé : il ne contient aucun essai.',
}

export const noProgram: LocalizedText = {
  en: 'This run contains no program. It must be shared while the code is open in the editor.',
  fr: 'Cette exécution ne contient pas de programme. Il faut la partager pendant que le code est ouvert dans l’éditeur.',
}

export function exerciseNotAssigned(exercise: string): LocalizedText {
  return {
    en: `This is an answer to the exercise “${exercise}”, which was not assigned.`,
    fr: `Cette réponse concerne l’exercice « ${exercise} », qui ne faisait pas partie du devoir.`,
  }
}

export function notAssigned(challenge: string): LocalizedText {
  return {
    en: `This is an attempt at ${challenge}, which was not assigned.`,
    fr: `Cette réponse concerne le défi ${challenge}, qui ne fait pas partie du devoir.`,
  }
}

export function notAChallengeAttempt(pattern: string): LocalizedText {
  return {
    en: `This run of ${pattern} is not an attempt at an assigned challenge.`,
    fr: `Cette exécution de ${pattern} ne correspond à aucun défi du devoir.`,
  }
}

/**
 * Explains the result for a link made with another engine version. `why` is the reason that it failed, or null if it
 * solves a challenge.
 */
export function otherEngineRemark(engine: string, why: LocalizedText | null): LocalizedText {
  if (!why)
    return {
      en: `Made with engine ${engine}. It also solves the challenge with engine ${ENGINE}, so it counts.`,
      fr: `Créée avec le moteur ${engine}, cette exécution résout aussi le défi avec le moteur ${ENGINE} et reste donc valable.`,
    }
  return {
    en: `Made with engine ${engine} and judged with engine ${ENGINE}, so the run may differ from the original. ${why.en}`,
    fr: `Créé avec le moteur ${engine} et évalué avec le moteur ${ENGINE} : l’exécution peut différer de l’originale. ${why.fr}`,
  }
}

export function hashMismatch(hash: string): LocalizedText {
  return {
    en: `The submitted trace hash does not match this link, whose hash is ${hash}. Both must be copied from the same run.`,
    fr: `L’empreinte rendue ne correspond pas à ce lien, dont l’empreinte est ${hash}. Les deux doivent provenir de la même exécution.`,
  }
}

export function replayTooLong(events: number): LocalizedText {
  return {
    en: `The replay was stopped after ${formatNumber(events, 'en')} events. Open the link to mark it by hand.`,
    fr: `La simulation a été arrêtée après ${formatNumber(events, 'fr')} événements. Ouvrez le lien pour le corriger à la main.`,
  }
}

export function replayFailed(error: string): LocalizedText {
  return {
    en: `The replay failed (${error}). Open the link to mark it by hand.`,
    fr: `La simulation a échoué (${error}). Ouvrez le lien pour le corriger à la main.`,
  }
}

export const noSubmissions: LocalizedText = {
  en: 'This file contains no submissions. Use a file with one link per line, or a table with a column of names.',
  fr: 'Ce fichier ne contient aucune réponse. Fournissez un fichier avec un lien par ligne, ou un tableau avec une colonne de noms.',
}

export const unsupportedFileType: LocalizedText = {
  en: 'This file is not a list of links, a CSV table, an Excel workbook or a ZIP archive of submissions. Export it as CSV or .xlsx.',
  fr: 'Ce fichier n’est ni une liste de liens, ni un tableau CSV, ni un classeur Excel, ni une archive ZIP de travaux. Exportez-le en CSV ou en .xlsx.',
}

export const readAsWindows1252: LocalizedText = {
  en: 'This file is not in UTF-8, so it was read as Windows-1252. If names look wrong, save it as “CSV UTF-8”.',
  fr: 'Ce fichier n’est pas en UTF-8 et a donc été lu en Windows-1252. Si des noms s’affichent mal, enregistrez-le au format « CSV UTF-8 ».',
}

export const noNameHeading: Advice = {
  en: 'No column of names was recognised, so the file was read line by line. If there is one, give its heading or letter.',
  fr: 'Aucune colonne de noms n’a été reconnue et le fichier a été lu ligne par ligne. S’il y en a une, indiquez son en-tête ou sa lettre.',
  choice: 'name',
}

export function titleRowsSkipped(headingRow: number): LocalizedText {
  return {
    en: `The headings are in row ${headingRow}. The rows above it were skipped as titles, unless they contain a solution.`,
    fr: `Les en-têtes sont à la ligne ${headingRow}. Les lignes précédentes ont été ignorées, sauf si elles contiennent une solution.`,
  }
}

export function noSuchColumns(headings: readonly string[], choice: 'name' | 'link' | 'id'): Advice {
  const quotedHeadings = headings.map(quote)
  return {
    en: `No heading row contains ${quotedHeadings.map(({ en }) => en).join(' and ')}. Check the file, and choose the column again.`,
    fr: `Aucune ligne d’en-têtes ne contient ${quotedHeadings.map(({ fr }) => fr).join(' et ')}. Vérifiez le fichier, puis choisissez de nouveau la colonne.`,
    choice,
  }
}

export interface ColumnLabel {
  readonly letter: string
  readonly heading: string
}

/**
 * The maximum length of a printed heading. Longer ones are truncated, because form questions can be whole paragraphs.
 */
const HEADING_WIDTH = 40

export function shortHeading({ heading }: ColumnLabel): string {
  const line = heading.replace(/\s+/g, ' ')
  return line.length > HEADING_WIDTH ? `${line.slice(0, HEADING_WIDTH - 1)}…` : line
}

/** Formats columns as `D “Your link”, F “Comments”`. */
export function listColumns(columns: readonly ColumnLabel[]): LocalizedText {
  const labels = columns.map((column) => {
    const [letter, label] = [column.letter, shortHeading(column)]
    return label === '' ? { en: letter, fr: letter } : { en: `${letter} “${label}”`, fr: `${letter} « ${label} »` }
  })
  if (labels.length === 0) return { en: 'none', fr: 'aucune' }
  return { en: labels.map(({ en }) => en).join(', '), fr: labels.map(({ fr }) => fr).join(', ') }
}

export const COLUMN_ROLES = {
  names: { en: 'Name columns:', fr: 'Colonnes des noms :' },
  id: { en: 'Identifier column:', fr: 'Colonne des identifiants :' },
  chosenIds: {
    en: 'Identifier columns:',
    fr: 'Colonnes de l’identifiant :',
  },
  links: { en: 'Link columns:', fr: 'Colonnes des liens :' },
  hashes: { en: 'Trace hash columns:', fr: 'Colonnes des empreintes :' },
  explanations: { en: 'Explanation columns:', fr: 'Colonnes des explications :' },
  ignored: { en: 'Links not counted:', fr: 'Liens non comptés :' },
} as const

export const readAsLines: LocalizedText = {
  en: 'The file was read line by line. Names were taken from the text next to each link.',
  fr: 'Le fichier a été lu ligne par ligne. Les noms proviennent du texte voisin de chaque lien.',
}

export const readAsFolders: LocalizedText = {
  en: 'Each student’s name, online text and files were read from their folder.',
  fr: 'Le nom, le texte en ligne et les fichiers de chaque étudiant proviennent de son dossier.',
}

export const readAsFoldersWithWorksheet: LocalizedText = {
  en: 'The answers were read from the students’ folders, and the names and statuses from the grading worksheet.',
  fr: 'Les réponses proviennent des dossiers des étudiants, et les noms et statuts du formulaire d’évaluation.',
}

/** The maximum number of entries that a warning lists. A longer list would hide the advice that follows it. */
const MAX_LISTED = 10

export function listFirst(entries: readonly (string | number)[], limit = MAX_LISTED): string {
  return entries.slice(0, limit).join(', ') + (entries.length > limit ? ', …' : '')
}

export function listRows(rows: readonly number[], limit?: number): LocalizedText {
  return {
    en: `${pluralize('en', rows.length, 'row', 'rows')} ${listFirst(rows, limit)}`,
    fr: `${pluralize('fr', rows.length, 'ligne', 'lignes')} ${listFirst(rows, limit)}`,
  }
}

export function sameStudentIn(rows: readonly { readonly row: number }[]): LocalizedText {
  const { en, fr } = listRows(rows.map(({ row }) => row))
  return {
    en: `The same student is in ${en}, which are marked together.`,
    fr: `Le même étudiant figure aux ${fr}, qui sont notées ensemble.`,
  }
}

export function severalNamesIn(rows: readonly { readonly row: number }[], names: readonly string[]): LocalizedText {
  const { en, fr } = listRows(rows.map(({ row }) => row))
  return {
    en: `The same identifier appears under different names (${listFirst(names)}) in ${en}, which are marked together.`,
    fr: `Le même identifiant figure sous des noms différents (${listFirst(names)}) aux ${fr}, qui sont notées ensemble.`,
  }
}

export const addNameToIdentifier: Advice = {
  en: 'If this is one student, enter the points where a mark is empty. Otherwise, once you have checked all such rows, choose the name as an identifier too.',
  fr: 'S’il s’agit d’un seul étudiant, saisissez les points là où la note est vide. Sinon, après avoir vérifié tous les cas semblables, choisissez aussi le nom comme identifiant.',
  choice: 'id',
}

export function namesakesIn(rows: readonly { readonly row: number }[]): LocalizedText {
  const { en, fr } = listRows(rows.map(({ row }) => row))
  return {
    en: `The same name, or a similar one, appears with different identifiers in ${en}, which are marked together.`,
    fr: `Le même nom, ou un nom proche, figure avec des identifiants différents aux ${fr}, qui sont notées ensemble.`,
  }
}

export const chooseNumberOrAddress: Advice = {
  en: 'If this is one student, enter the points where a mark is empty. Otherwise, choose the student number or the address as the identifier.',
  fr: 'S’il s’agit d’un seul étudiant, saisissez les points là où la note est vide. Sinon, choisissez le numéro d’étudiant ou l’adresse comme identifiant.',
  choice: 'id',
}

const MAX_LOOKALIKES_LISTED = 5

export function mayBeSameStudent(rows: readonly { readonly row: number }[]): LocalizedText {
  const firstRows = rows.slice(0, MAX_LOOKALIKES_LISTED + 1).map(({ row }) => row)
  const { en, fr } = listRows(firstRows, MAX_LOOKALIKES_LISTED)
  return {
    en: `The same name or identifier appears elsewhere (${en}).`,
    fr: `Le même nom ou identifiant figure ailleurs (${fr}).`,
  }
}

export const chooseIdentifier: Advice = {
  en: 'Enter the points where a mark is empty, or say who is who by choosing the identifier.',
  fr: 'Saisissez les points là où la note est vide, ou indiquez qui est qui en choisissant l’identifiant.',
  choice: 'id',
}

export const correctFile: LocalizedText = {
  en: 'Enter the points where a mark is empty. To join these rows instead, give them the same identifier in your file.',
  fr: 'Saisissez les points là où la note est vide. Pour réunir plutôt ces lignes, donnez-leur le même identifiant dans votre fichier.',
}

export const noUsableIdentifier: LocalizedText = {
  en: 'This row’s identifier is blank, rounded or shared by several students, so no other row is joined to it.',
  fr: 'L’identifiant de cette ligne est vide, arrondi ou commun à plusieurs étudiants : aucune autre ligne ne lui est réunie.',
}

export const listHasOnlyNames: Advice = {
  en: 'This file is a list without columns, so its identifier can only be “name”. Choose the identifier again.',
  fr: 'Ce fichier est une liste sans colonnes : son identifiant ne peut être que « nom ». Choisissez de nouveau l’identifiant.',
  choice: 'id',
}

export const alreadyIdentified: LocalizedText = {
  en: 'No identifier can be chosen, since Moodle’s worksheet and a folder of submissions already tell their students apart.',
  fr: 'Aucun identifiant ne peut être choisi, car le formulaire de Moodle et un dossier de travaux distinguent déjà leurs étudiants.',
}

export function unnamedLinks(lines: readonly number[]): LocalizedText {
  const list = listFirst(lines)
  return {
    en: `The links on ${pluralize('en', lines.length, 'line', 'lines')} ${list} have no name and were not credited to anyone. Put each student’s name and links on one line.`,
    fr: `Les liens ${pluralize('fr', lines.length, 'de la ligne', 'des lignes')} ${list} n’ont été attribués à personne, faute de nom. Mettez le nom et les liens de chaque étudiant sur une même ligne.`,
  }
}

export function summaryRowsSkipped(rows: readonly number[]): LocalizedText {
  return {
    en: `Skipped ${pluralize('en', rows.length, 'row', 'rows')} ${listFirst(rows)}, which ${pluralize('en', rows.length, 'holds', 'hold')} totals rather than a student.`,
    fr: `${pluralize('fr', rows.length, 'La ligne', 'Les lignes')} ${listFirst(rows)} ${pluralize('fr', rows.length, 'a été ignorée, car elle contient', 'ont été ignorées, car elles contiennent')} des totaux et non un étudiant.`,
  }
}

export function guessedHeadingRow(row: number): LocalizedText {
  return {
    en: `No name heading was recognised. Row ${row} looks like the heading row, so it was not marked.`,
    fr: `Aucun en-tête de noms n’a été reconnu. La ligne ${row} ressemble à une ligne d’en-têtes et n’a donc pas été notée.`,
  }
}

export function guessedNameColumns(columns: readonly ColumnLabel[]): Advice {
  const { en, fr } = listColumns(columns)
  return {
    en: `The names appear to be in ${en}. If that is wrong, choose the column.`,
    fr: `Les noms semblent se trouver dans la colonne ${fr}. Si ce n’est pas le cas, choisissez la colonne.`,
    choice: 'name',
  }
}

export function noNameColumn(id: ColumnLabel | null): Advice {
  const label = id ? listColumns([id]) : { en: 'their row number', fr: 'leur numéro de ligne' }
  return {
    en: `No column of names was found, so students are identified by ${label.en}. If there is one, choose it.`,
    fr: `Faute de colonne de noms, les étudiants sont identifiés par ${label.fr}. S’il y en a une, choisissez-la.`,
    choice: 'name',
  }
}

export function guessedLinkColumns(columns: readonly ColumnLabel[]): Advice {
  const { en, fr } = listColumns(columns)
  return {
    en: `Links were read from ${en}. If some of them are yours rather than the students’, choose the students’ columns.`,
    fr: `Les liens de ${fr} ont été lus. Si certains viennent de vous et non des étudiants, choisissez les colonnes des étudiants.`,
    choice: 'link',
  }
}

export function teacherColumnsIgnored(columns: readonly ColumnLabel[]): Advice {
  const { en, fr } = listColumns(columns)
  return {
    en: `The links in ${en} appear to be the teacher’s and were not counted. If that is wrong, choose the students’ columns.`,
    fr: `Les liens de ${fr} semblent venir de l’enseignant et n’ont pas été comptés. En cas d’erreur, choisissez les colonnes des étudiants.`,
    choice: 'link',
  }
}

export function unclosedQuote(line: number): LocalizedText {
  return {
    en: `On line ${line}, a cell starts with a quotation mark that is never closed. Close it or remove it.`,
    fr: `À la ligne ${line}, une cellule commence par un guillemet qui n’est jamais refermé. Refermez-le ou supprimez-le.`,
  }
}

export const legacyWorkbook: LocalizedText = {
  en: 'This file is in the old Office format (.xls), or is protected by a password. Save it as .xlsx, without a password.',
  fr: 'Ce fichier est à l’ancien format d’Office (.xls), ou protégé par un mot de passe. Enregistrez-le en .xlsx, sans mot de passe.',
}

export const openDocumentWorkbook: LocalizedText = {
  en: 'This is an OpenDocument spreadsheet (.ods), which Faultline cannot read. Save it as .xlsx rather than CSV, which loses the links behind words.',
  fr: 'Ce classeur est au format OpenDocument (.ods), que Faultline ne sait pas lire. Enregistrez-le en .xlsx plutôt qu’en CSV, qui perd les liens placés derrière des mots.',
}

export const damagedArchive: LocalizedText = {
  en: 'This workbook or archive is damaged or incomplete, or has a password. Download it again. Export it as CSV if it is a workbook and that does not help.',
  fr: 'Ce classeur ou cette archive est incomplet, endommagé ou protégé par un mot de passe. Téléchargez-le de nouveau ou, si c’est un classeur, exportez-le en CSV.',
}

export const unreadableFile: LocalizedText = {
  en: 'This file could not be read. If it is a folder, use “Choose a folder” or “Update from a folder”.',
  fr: 'Ce fichier n’a pas pu être lu. S’il s’agit d’un dossier, utilisez « Choisir un dossier » ou « Actualiser avec un dossier ».',
}

export function tooManyRows(limit: number): LocalizedText {
  return {
    en: `This file has more than ${formatNumber(limit, 'en')} rows, which is the limit for a class. Mark it in several parts.`,
    fr: `Ce fichier dépasse ${formatNumber(limit, 'fr')} lignes, la limite pour une classe. Corrigez-le en plusieurs fois.`,
  }
}

export function tooManyFiles(limit: number): LocalizedText {
  return {
    en: `This archive has more than ${formatNumber(limit, 'en')} files, which is the limit. Extract it, and choose its folder.`,
    fr: `Cette archive dépasse la limite de ${formatNumber(limit, 'fr')} fichiers. Décompressez-la, puis choisissez son dossier.`,
  }
}

export function classTooLarge(name: string, maxBytes: number): LocalizedText {
  const [file, limit] = [quotePath(name), formatMegabytes(maxBytes)]
  return {
    en: `The texts and programs in ${file.en} exceed ${limit.en}, which is the limit for a class. Download and mark one group at a time.`,
    fr: `Les textes et les programmes de ${file.fr} dépassent ${limit.fr}, la limite pour une classe. Téléchargez et corrigez un groupe à la fois.`,
  }
}

export function workbookTooLarge(name: string, maxBytes: number, maxCells: number): LocalizedText {
  const [file, limit] = [quotePath(name), formatMegabytes(maxBytes)]
  return {
    en: `The workbook ${file.en} exceeds the limit of ${limit.en} once unpacked, or of ${formatNumber(maxCells, 'en')} cells. Copy the names and the answers into a new one.`,
    fr: `Le classeur ${file.fr} dépasse la limite de ${limit.fr} une fois décompressé, ou de ${formatNumber(maxCells, 'fr')} cellules. Copiez les noms et les réponses dans un nouveau classeur.`,
  }
}

export function farCellsIgnored(address: string): LocalizedText {
  return {
    en: `The cells beyond column ZZ were not read. The first one is ${address}.`,
    fr: `Les cellules situées après la colonne ZZ n’ont pas été lues. La première est ${address}.`,
  }
}

export const tooManyInputs: LocalizedText = {
  en: 'Mark one class at a time: one file or folder, or Moodle’s ZIP archive together with its grading worksheet.',
  fr: 'Corrigez une classe à la fois : un fichier ou un dossier, ou bien l’archive ZIP de Moodle avec son formulaire d’évaluation.',
}

export const tableInFolder: LocalizedText = {
  en: 'This archive or folder contains a table rather than Moodle’s submissions. Choose the table itself. If it is in an archive, extract it first.',
  fr: 'Cette archive ou ce dossier contient un tableau, et non des travaux remis dans Moodle. Choisissez le tableau lui-même, après l’avoir extrait s’il est dans une archive.',
}

export const noAnswersInFolder: LocalizedText = {
  en: 'This archive or folder contains no text or program that Faultline can read. In Moodle, use “Download all submissions”.',
  fr: 'Cette archive ou ce dossier ne contient ni texte ni programme que Faultline sache lire. Dans Moodle, utilisez « Télécharger tous les travaux remis ».',
}

export const namesFromFolders: LocalizedText = {
  en: 'These are not Moodle’s folders, so each subfolder or loose file was read as one student’s work. Check the names.',
  fr: 'Ces dossiers ne viennent pas de Moodle : chaque sous-dossier ou fichier isolé a été lu comme le travail d’un étudiant. Vérifiez les noms.',
}

export function filesOfNoStudent(paths: readonly string[]): LocalizedText {
  return {
    en: `These files are in no student’s folder, and were not read: ${listFirst(paths)}.`,
    fr: `Ces fichiers ne sont dans le dossier d’aucun étudiant, et n’ont pas été lus : ${listFirst(paths)}.`,
  }
}

export const zipAlone: LocalizedText = {
  en: 'Moodle’s archive includes drafts and late work without saying so. Add the grading worksheet to see those statuses, and to return the grades to Moodle.',
  fr: 'L’archive de Moodle contient les brouillons et les travaux en retard sans les signaler. Ajoutez le formulaire d’évaluation pour voir ces statuts et reporter les notes dans Moodle.',
}

export const worksheetAlone: Advice = {
  en: 'Moodle’s worksheet leaves out attached files, so missing answers get no mark. Add the ZIP archive from “Download all submissions”, or say that there are no attachments.',
  fr: 'Le formulaire de Moodle omet les fichiers joints : les réponses manquantes restent donc sans note. Ajoutez l’archive ZIP de « Télécharger tous les travaux remis », ou indiquez qu’il n’y a aucun fichier joint.',
  choice: 'no-attachments',
}

export const otherClass: LocalizedText = {
  en: 'This is another class: it has none of the rows of the open one. To mark it, close the open file first.',
  fr: 'Il s’agit d’une autre classe : aucune ligne de la classe ouverte n’y figure. Pour la corriger, fermez d’abord le fichier ouvert.',
}

export const markingAsUpdate: LocalizedText = {
  en: 'This is a saved marking. Open it first, with “Choose another file”, and then update it with the newer answers.',
  fr: 'Ce fichier est une correction enregistrée. Ouvrez-la d’abord avec « Changer de fichier », puis actualisez-la avec les réponses plus récentes.',
}

export const otherWorksheet: LocalizedText = {
  en: 'This worksheet has none of the participants of the open one. Download it from the same Moodle assignment.',
  fr: 'Ce formulaire ne contient aucun participant de celui qui est ouvert. Téléchargez-le depuis le même devoir Moodle.',
}

export function submittedSince(names: readonly string[]): LocalizedText {
  return {
    en: `The date of submission has changed for ${listFirst(names)}, so the open archive may be out of date. Download the worksheet and the archive at the same time, and choose both files together.`,
    fr: `La date de remise a changé pour ${listFirst(names)} : l’archive ouverte n’est peut-être plus à jour. Téléchargez en même temps le formulaire et l’archive, puis choisissez les deux fichiers ensemble.`,
  }
}

export const differentAssignments: LocalizedText = {
  en: 'No student of the archive is in this grading worksheet. Download both from the same Moodle assignment.',
  fr: 'Aucun étudiant de l’archive ne figure dans ce formulaire d’évaluation. Téléchargez les deux depuis le même devoir Moodle.',
}

export function notInWorksheet(names: readonly string[]): LocalizedText {
  return {
    en: `These students have a folder but no row in the worksheet, so their grades cannot be uploaded: ${listFirst(names)}. Download the worksheet again, without a filter.`,
    fr: `Ces étudiants ont un dossier mais pas de ligne dans le formulaire, et leurs notes ne peuvent donc pas être reportées : ${listFirst(names)}. Téléchargez de nouveau le formulaire, sans filtre.`,
  }
}

function listSheets(names: readonly string[]): LocalizedText {
  const quoted = names.map(quote)
  return { en: quoted.map(({ en }) => en).join(', '), fr: quoted.map(({ fr }) => fr).join(', ') }
}

export function noSuchSheet(name: string, names: readonly string[]): Advice {
  const sheet = quote(name)
  const sheets = listSheets(names)
  return {
    en: `The file has no sheet ${sheet.en}.${names.length > 0 ? ` Choose one of ${sheets.en}.` : ''}`,
    fr: `Le fichier n’a pas de feuille ${sheet.fr}.${names.length > 0 ? ` Choisissez parmi ${sheets.fr}.` : ''}`,
    ...(names.length > 0 && { choice: 'sheet' }),
  }
}

export function severalSheets(names: readonly string[]): Advice {
  const { en, fr } = listSheets(names)
  return {
    en: `Several sheets hold answers: ${en}. Choose the one to mark.`,
    fr: `Plusieurs feuilles contiennent des réponses : ${fr}. Choisissez celle à corriger.`,
    choice: 'sheet',
  }
}

export function otherSheetsIgnored(name: string, others: readonly string[]): Advice {
  const sheet = quote(name)
  const sheets = listSheets(others)
  return {
    en: `Only the sheet ${sheet.en} was read, and not ${sheets.en}. To mark another sheet, choose it.`,
    fr: `Seule la feuille ${sheet.fr} a été lue, et non ${sheets.fr}. Pour en corriger une autre, choisissez-la.`,
    choice: 'sheet',
  }
}

export const notAWorksheet: LocalizedText = {
  en: 'This file is not a Moodle grading worksheet in English or French: it needs the columns “Identifier”, “Grade” and “Last modified (grade)”. Download the worksheet from the assignment.',
  fr: 'Ce fichier n’est pas un formulaire d’évaluation Moodle en français ou en anglais : il doit contenir les colonnes « Identifiant », « Note » et « Dernière modification (note) ». Téléchargez le formulaire depuis le devoir.',
}

export const noMaximumGrade: LocalizedText = {
  en: 'This Moodle worksheet has no maximum grade, so its grades cannot be filled in. In the assignment’s settings, set the grade type to “Point” rather than a scale, and download it again.',
  fr: 'Ce formulaire Moodle n’indique pas de note maximale, et ses notes ne peuvent donc pas être remplies. Dans les paramètres du devoir, choisissez le type de note « Point » plutôt qu’un barème, puis téléchargez-le de nouveau.',
}

export const severalMaximumGrades: LocalizedText = {
  en: 'The maximum grade is not the same in every row of this Moodle worksheet. Download it again from the assignment.',
  fr: 'La note maximale n’est pas la même sur toutes les lignes de ce formulaire Moodle. Téléchargez-le de nouveau depuis le devoir.',
}

export const noFeedbackColumn: LocalizedText = {
  en: 'This worksheet has no column for feedback. To send feedback, enable “Feedback comments” in the assignment’s settings, and download the worksheet again.',
  fr: 'Ce formulaire n’a pas de colonne de feedback. Pour en envoyer, activez « Feedback par commentaires » dans les paramètres du devoir, puis téléchargez de nouveau le formulaire.',
}

export const noPoints: LocalizedText = {
  en: 'The homework is worth no points. Give points to at least one challenge or exercise.',
  fr: 'Le devoir ne vaut aucun point. Attribuez des points à au moins un défi ou un exercice.',
}

export function worksheetSummary(graded: number, skipped: number): LocalizedText {
  return {
    en: `Grades filled in: ${graded}. Rows without a grade to upload: ${skipped}.`,
    fr: `Notes remplies : ${graded}. Lignes sans note à déposer : ${skipped}.`,
  }
}

export interface GradeConflict {
  readonly name: string
  /** As it is written in the worksheet. */
  readonly earlier: string
  readonly computed: number
}

function listConflicts(conflicts: readonly GradeConflict[]): LocalizedText {
  return {
    en: conflicts
      .map(({ name, earlier, computed }) => `${name} (${earlier} in Moodle, ${formatNumber(computed, 'en')} here)`)
      .join(', '),
    fr: conflicts
      .map(({ name, earlier, computed }) => `${name} (${earlier} dans Moodle, ${formatNumber(computed, 'fr')} ici)`)
      .join(', '),
  }
}

export function gradesKept(conflicts: readonly GradeConflict[]): Advice {
  const { en, fr } = listConflicts(conflicts)
  return {
    en: `These students keep the grade that they already have in Moodle: ${en}. You can choose to replace it.`,
    fr: `Ces étudiants gardent la note qu’ils ont déjà dans Moodle : ${fr}. Vous pouvez choisir de la remplacer.`,
    choice: 'replace-grades',
  }
}

export function gradesReplaced(conflicts: readonly GradeConflict[], isResubmitted: boolean): LocalizedText {
  const { en, fr } = listConflicts(conflicts)
  return isResubmitted
    ? {
        en: `These students have submitted again since their grade in Moodle, so it is replaced: ${en}.`,
        fr: `Ces étudiants ont rendu un nouveau travail depuis leur note dans Moodle, qui est donc remplacée : ${fr}.`,
      }
    : {
        en: `These students’ grades in Moodle are replaced, as you asked: ${en}.`,
        fr: `À votre demande, la note de ces étudiants dans Moodle est remplacée : ${fr}.`,
      }
}

export function feedbackStays(names: readonly string[]): LocalizedText {
  const list = names.join(', ')
  return {
    en: `These students get a new grade, but keep the feedback that they have in Moodle: ${list}. Check there that it still applies.`,
    fr: `Ces étudiants reçoivent une nouvelle note, mais gardent le feedback qu’ils ont dans Moodle : ${list}. Vérifiez qu’il reste valable.`,
  }
}

export function feedbackSummary(count: number, keptNames: readonly string[]): LocalizedText {
  const kept = keptNames.join(', ')
  return {
    en: `Rows with new feedback: ${count}.${kept && ` Students left out because they already have feedback in Moodle: ${kept}.`}${count > 0 ? ' Upload the feedback first, then the grades.' : ''}`,
    fr: `Lignes avec un nouveau feedback : ${count}.${kept && ` Étudiants écartés, car ils ont déjà un feedback dans Moodle : ${kept}.`}${count > 0 ? ' Déposez d’abord le feedback, puis les notes.' : ''}`,
  }
}

export const damagedMarkingFile: LocalizedText = {
  en: 'This saved marking is damaged or incomplete, so it was not opened. Try an earlier copy.',
  fr: 'Cette correction enregistrée est incomplète ou endommagée, et n’a donc pas été ouverte. Essayez une copie antérieure.',
}

export const newerMarkingFile: LocalizedText = {
  en: 'This marking was saved by a newer version of Faultline, so it was not opened. Open it with that version.',
  fr: 'Cette correction a été enregistrée par une version plus récente de Faultline, et n’a donc pas été ouverte. Ouvrez-la avec cette version.',
}

export function unknownSavedItem(id: string): LocalizedText {
  return {
    en: `This marking includes “${id}”, which this version of Faultline does not have. Open it with the version that saved it.`,
    fr: `Cette correction comprend « ${id} », que cette version de Faultline ne connaît pas. Ouvrez-la avec la version qui l’a enregistrée.`,
  }
}

export const notJudgedCount = (count: number): LocalizedText => ({
  en: `${count} not judged`,
  fr: `${count} ${count > 1 ? 'non évalués' : 'non évalué'}`,
})
