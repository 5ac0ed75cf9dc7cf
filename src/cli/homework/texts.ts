// The messages of `verify` that only the command line shows, in English and French.
import type { Round } from '../../marking/gradeAll.ts'
import type { Advice } from '../../marking/texts.ts'
import { quote } from '../../sim/interventions/syntax/errorTexts.ts'
import type { LocalizedText } from '../../text/localizedText.ts'

export const oneInputFileRequired: LocalizedText = {
  en: 'Give exactly one file or folder, as in “verify answers.csv”, or Moodle’s ZIP archive and its grading worksheet.',
  fr: 'Indiquez un seul fichier ou dossier, par exemple « verify reponses.csv », ou bien l’archive ZIP de Moodle et son formulaire d’évaluation.',
}

export function longReplaysPending(rows: readonly number[]): LocalizedText {
  const list = rows.join(', ')
  const isSingular = rows.length === 1
  return {
    en: `All other rows are marked. Now replaying the longer runs in ${isSingular ? 'row' : 'rows'} ${list}.`,
    fr: `Les autres lignes sont notées. Il reste à rejouer les exécutions plus longues ${isSingular ? 'de la ligne' : 'des lignes'} ${list}.`,
  }
}

/** Ends the advice with the option that follows it, if there is one. */
export function withOption({ en, fr, choice }: Advice): LocalizedText {
  if (!choice) return { en, fr }
  return { en: en.replace(/\.$/, ` with “--${choice}”.`), fr: fr.replace(/\.$/, ` avec « --${choice} ».`) }
}

export const worksheetRequired: LocalizedText = {
  en: 'Moodle takes grades back in its grading worksheet. Download it from the assignment, and give it too, as in “verify submissions.zip worksheet.csv”.',
  fr: 'Moodle reçoit les notes par son formulaire d’évaluation. Téléchargez-le depuis le devoir et indiquez-le aussi, par exemple « verify travaux.zip formulaire.csv ».',
}

export const feedbackAvailable: LocalizedText = {
  en: 'To tell students why they lost points, add “--feedback feedback.csv”.',
  fr: 'Pour expliquer aux étudiants les points perdus, ajoutez « --feedback feedback.csv ».',
}

export const secondAttempts: LocalizedText = {
  en: 'Some checks took too long, perhaps because the computer is busy. Each of those programs now gets a second attempt on its own.',
  fr: 'Certaines vérifications ont pris trop de temps, peut-être parce que l’ordinateur est surchargé. Chaque programme concerné est relancé seul.',
}

/** What the progress line counts in each round. */
export const COUNTED: Readonly<Record<Round, LocalizedText>> = {
  short: { en: 'links read', fr: 'liens lus' },
  first: { en: 'different programs checked', fr: 'programmes distincts vérifiés' },
  second: { en: 'slow programs checked again', fr: 'programmes lents revérifiés' },
  long: { en: 'longer runs replayed', fr: 'exécutions longues rejouées' },
}

export const draftsIncluded: LocalizedText = {
  en: 'Moodle’s archive includes drafts and late work without saying so. To see those statuses, give “verify” the archive and the grading worksheet.',
  fr: 'L’archive de Moodle contient les brouillons et les travaux en retard sans les signaler. Pour voir ces statuts, donnez à « verify » l’archive et le formulaire d’évaluation.',
}

export const TO_CHECK: LocalizedText = { en: 'to check', fr: 'à vérifier' }
export const STATUS: LocalizedText = { en: 'status', fr: 'statut' }

export function rowsToCheck(rows: readonly number[]): LocalizedText {
  const list = rows.join(', ')
  return {
    en: `Mark ${rows.length === 1 ? 'row' : 'rows'} ${list} by hand: doubtful marks are left empty.`,
    fr: `Corrigez à la main ${rows.length === 1 ? 'la ligne' : 'les lignes'} ${list} : les notes incertaines restent vides.`,
  }
}

export const missingStayEmpty: LocalizedText = {
  en: 'These students have no total. To count missing answers as 0, add “--missing-as-zero”.',
  fr: 'Ces étudiants n’ont pas de total. Pour compter 0 pour les réponses manquantes, ajoutez « --missing-as-zero ».',
}

export const missingCountAsZero: LocalizedText = {
  en: 'Missing answers count as 0.',
  fr: 'Les réponses manquantes comptent 0.',
}

export const assignmentRequired: LocalizedText = {
  en: 'A grade depends on what you assigned. List it with “--challenge” or “--exercise”.',
  fr: 'La note dépend du contenu du devoir. Indiquez-le avec « --challenge » ou « --exercise ».',
}

export function invalidPoints(value: string, assigned: readonly string[]): LocalizedText {
  const { en, fr } = quote(value)
  return {
    en: `“--points” takes an assigned challenge or exercise and a number, as in “${assigned[0]}=2”, not ${en}.`,
    fr: `« --points » attend un défi ou un exercice du devoir et un nombre, par exemple « ${assigned[0]}=2 », et non ${fr}.`,
  }
}
