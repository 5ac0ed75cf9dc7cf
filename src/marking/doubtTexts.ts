// The reasons for which a submission is left to the teacher, in English and French.
import type { LocalizedText } from '../text/localizedText.ts'
import type { Conflict } from './conflict.ts'
import { type Advice, type ColumnLabel, listColumns, listFirst, listRows } from './texts.ts'

export const notSubmitted: LocalizedText = {
  en: 'This is a draft, which the student did not submit.',
  fr: 'Il s’agit d’un brouillon, que l’étudiant n’a pas remis.',
}

function describeText(hasLink: boolean): LocalizedText {
  return hasLink
    ? {
        en: 'There is text, but no link for part of the homework.',
        fr: 'La réponse contient du texte, mais aucun lien pour une partie du devoir.',
      }
    : { en: 'There is text but no link.', fr: 'La réponse contient du texte, mais aucun lien.' }
}

export const textWithoutLink = describeText(false)

export function lostByWorksheet(hasLink: boolean): LocalizedText {
  const { en, fr } = describeText(hasLink)
  return {
    en: `${en} Moodle’s worksheet drops a link that is behind words. Add the ZIP archive from “Download all submissions”, which keeps it.`,
    fr: `${fr} Le formulaire de Moodle supprime les liens placés derrière des mots. Ajoutez l’archive ZIP de « Télécharger tous les travaux remis », qui les conserve.`,
  }
}

export const mayBeAttached: LocalizedText = {
  en: 'A missing answer may be in an attached file.',
  fr: 'Une réponse manquante se trouve peut-être dans un fichier joint.',
}

export function lostByQuiz(hasLink: boolean): LocalizedText {
  const { en, fr } = describeText(hasLink)
  return {
    en: `${en} Moodle’s quiz export drops a link that is behind words, and can cut an answer at “<”. Read the attempt in Moodle.`,
    fr: `${fr} L’export d’un test Moodle supprime les liens placés derrière des mots, et peut couper une réponse au signe « < ». Consultez la tentative dans Moodle.`,
  }
}

export const lostByTable: LocalizedText = {
  en: 'An answer has text but no link. A spreadsheet can lose a link behind words, and always does when it is saved as CSV. Check the original.',
  fr: 'Une réponse contient du texte, mais aucun lien. Un tableur peut perdre un lien placé derrière des mots, et le perd toujours à l’enregistrement en CSV. Vérifiez l’original.',
}

export const otherAddress: LocalizedText = {
  en: 'The answer has an address that is not a Faultline run. Check whether it leads to the missing work.',
  fr: 'La réponse contient une adresse qui n’est pas une exécution Faultline. Vérifiez si elle mène au travail manquant.',
}

export function addressInColumn(column: ColumnLabel): Advice {
  const { en, fr } = listColumns([column])
  return {
    en: `Column ${en} has an address that is not a Faultline run. Check whether it leads to the missing work. If that column holds no answers, choose the columns of the students’ links.`,
    fr: `La colonne ${fr} contient une adresse qui n’est pas une exécution Faultline. Vérifiez si elle mène au travail manquant. Si cette colonne ne contient pas de réponses, choisissez les colonnes des liens des étudiants.`,
    choice: 'link',
  }
}

export const notInZip: LocalizedText = {
  en: 'The ZIP archive has no folder for this student, so only the worksheet was read. Download both again.',
  fr: 'L’archive ZIP n’a pas de dossier pour cet étudiant, et seul le formulaire a été lu. Téléchargez de nouveau les deux fichiers.',
}

export const changedBetweenDownloads: LocalizedText = {
  en: 'The worksheet has a link that is not in the ZIP archive, so the answer may have changed between the two downloads. Download both again.',
  fr: 'Le formulaire contient un lien absent de l’archive ZIP : la réponse a pu changer entre les deux téléchargements. Téléchargez de nouveau les deux fichiers.',
}

export const changedAfterMarking: LocalizedText = {
  en: 'The answer changed after you marked it.',
  fr: 'La réponse a changé depuis votre correction.',
}

export function describeConflict(title: string, { cause, entries }: Conflict): LocalizedText {
  const list = (language: keyof LocalizedText) =>
    listFirst(entries.map(({ row, points }) => `${points} (${listRows([row])[language]})`))
  const texts: Record<Conflict['cause'], LocalizedText> = {
    differing: {
      en: `You entered different points for “${title}” in this student’s rows: ${list('en')}. Enter the points that count.`,
      fr: `Vous avez saisi des points différents pour « ${title} » dans les lignes de cet étudiant : ${list('fr')}. Saisissez ceux qui comptent.`,
    },
    'partial-zero': {
      en: `You entered a zero for “${title}” in only some of this student’s rows: ${list('en')}. Their answer earns more, so enter the points that count.`,
      fr: `Vous avez saisi un zéro pour « ${title} » dans une partie seulement des lignes de cet étudiant : ${list('fr')}. Sa réponse vaut davantage : saisissez les points qui comptent.`,
    },
    'other-name': {
      en: `You entered points for “${title}” in only some of these rows, which may be different students’: ${list('en')}. If this is one student, enter them again.`,
      fr: `Vous avez saisi des points pour « ${title} » dans une partie seulement de ces lignes, qui sont peut-être celles d’étudiants différents : ${list('fr')}. S’il s’agit d’un seul étudiant, saisissez-les de nouveau.`,
    },
    lookalike: {
      en: `You entered points for “${title}” in a row that may be this student’s: ${list('en')}. Enter the points here too.`,
      fr: `Vous avez saisi des points pour « ${title} » dans une ligne qui est peut-être celle de cet étudiant : ${list('fr')}. Saisissez aussi les points ici.`,
    },
  }
  return texts[cause]
}

export const severalPrograms: LocalizedText = {
  en: 'The student handed in several programs for one exercise, and their marks differ. Decide which one counts.',
  fr: 'L’étudiant a rendu plusieurs programmes pour un même exercice, et leurs notes diffèrent. À vous de choisir celui qui compte.',
}

export function fileNotRead(name: string): LocalizedText {
  return {
    en: `The file “${name}” was not read, because of its type or its size. Open it to see whether it holds an answer.`,
    fr: `Le fichier « ${name} » n’a pas été lu, en raison de son type ou de sa taille. Ouvrez-le pour voir s’il contient une réponse.`,
  }
}

export function fileDamaged(name: string): LocalizedText {
  return {
    en: `The file “${name}” was not read, because it is damaged or has a password. Download it again, or ask the student for it.`,
    fr: `Le fichier « ${name} » n’a pas été lu, car il est endommagé ou protégé par un mot de passe. Téléchargez-le de nouveau, ou redemandez-le à l’étudiant.`,
  }
}

export function inFile(name: string, why: LocalizedText): LocalizedText {
  return {
    en: `The file “${name}” could not be read. ${why.en}`,
    fr: `Le fichier « ${name} » n’a pas pu être lu. ${why.fr}`,
  }
}

export function unknownExercise(name: string): LocalizedText {
  return {
    en: `The code in “${name}” was not checked, because its exercise is not known. Assign exactly one exercise, or name the file after its exercise, as in “token-bucket.js”.`,
    fr: `Le code de « ${name} » n’a pas été vérifié, car on ignore à quel exercice il répond. Ne mettez qu’un exercice au devoir, ou donnez au fichier le nom de son exercice, par exemple « token-bucket.js ».`,
  }
}

export function namedAfterOtherExercise(name: string): LocalizedText {
  return {
    en: `The file “${name}” is named after an exercise that was not assigned. Open it to see which exercise it answers.`,
    fr: `Le fichier « ${name} » porte le nom d’un exercice qui ne fait pas partie du devoir. Ouvrez-le pour voir à quel exercice il répond.`,
  }
}

export function pastedCode(name: string): LocalizedText {
  return {
    en: `The code was taken from the text of “${name}”, and does not pass. Check that the words around it or its formatting are not the cause.`,
    fr: `Le code, extrait du texte de « ${name} », ne réussit pas. Vérifiez que les mots qui l’entourent ou sa mise en forme n’en sont pas la cause.`,
  }
}

export const otherEngine: LocalizedText = {
  en: 'A link from another engine fails here, but it may have been a solution in the student’s version.',
  fr: 'Un lien créé avec un autre moteur échoue ici, mais il résolvait peut-être le défi dans la version de l’étudiant.',
}

export const otherHash: LocalizedText = {
  en: 'The link is a solution, but the trace hash beside it is another one. Decide whether it counts.',
  fr: 'Le lien est une solution, mais l’empreinte qui l’accompagne n’est pas la sienne. À vous de décider s’il compte.',
}

export const mayBeTeachers: LocalizedText = {
  en: 'A link in this row is in a column that may be yours. Choose the columns of the students’ links.',
  fr: 'Un lien de cette ligne figure dans une colonne qui est peut-être la vôtre. Choisissez les colonnes des liens des étudiants.',
}

export function unnamedLinkNearby(rows: readonly number[]): LocalizedText {
  const { en, fr } = listRows(rows)
  return {
    en: `A link without a name, in ${en}, may be this student’s.`,
    fr: `Un lien sans nom (${fr}) appartient peut-être à cet étudiant.`,
  }
}

export function otherAttempt(rows: readonly number[]): LocalizedText {
  const { en, fr } = listRows(rows)
  return {
    en: `This student has answers with different marks: see ${en}. Decide which one counts.`,
    fr: `Cet étudiant a rendu des réponses dont les notes diffèrent (voir ${fr}). À vous de choisir celle qui compte.`,
  }
}

export function namesDiffer(rows: readonly number[]): LocalizedText {
  const { en, fr } = listRows(rows)
  return {
    en: `These rows may be different students’, and have not earned the same mark: see ${en}.`,
    fr: `Ces lignes sont peut-être celles d’étudiants différents, et n’ont pas obtenu la même note (voir ${fr}).`,
  }
}

export function otherRowDoubtful(rows: readonly number[]): LocalizedText {
  const { en, fr } = listRows(rows)
  return {
    en: `This student also has an answer whose mark is doubtful: see ${en}.`,
    fr: `Cet étudiant a aussi rendu une réponse dont la note est incertaine (voir ${fr}).`,
  }
}

export function lookalikeDiffers(rows: readonly number[]): LocalizedText {
  const { en, fr } = listRows(rows)
  return {
    en: `A mark is different in ${en}, which may be the same student.`,
    fr: `Une note est différente ailleurs (${fr}), peut-être pour le même étudiant.`,
  }
}
