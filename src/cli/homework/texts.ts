// What `verify` says, in both languages.
import { quoted } from '../../sim/interventions/problem.ts'
import { ENGINE, type Text } from '../../sim/run.ts'

export const STATUS = {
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

export const HEADINGS = {
  row: { en: 'Row', fr: 'Ligne' },
  name: { en: 'Name', fr: 'Nom' },
  id: { en: 'Identifier', fr: 'Identifiant' },
  solved: { en: 'Solved', fr: 'Résolus' },
  status: { en: 'Status', fr: 'État' },
  identical: { en: 'Identical solutions', fr: 'Solutions identiques' },
  remarks: { en: 'Remarks', fr: 'Remarques' },
  links: { en: 'Links', fr: 'Liens' },
} as const

export function summary(rows: number, solving: number): Text {
  return {
    en: `Rows read: ${rows}. With a challenge solved: ${solving}.`,
    fr: `Lignes lues : ${rows}. Avec un défi résolu : ${solving}.`,
  }
}

export const noLink: Text = { en: 'No link was handed in.', fr: 'Aucun lien n’a été rendu.' }

export const notFaultline: Text = {
  en: 'The address holds no Faultline run: it is another site’s, was shortened, or has lost what follows “#”.',
  fr: 'L’adresse ne contient pas d’exécution Faultline : elle mène ailleurs, a été raccourcie ou a perdu ce qui suit « # ».',
}

export const cut: Text = {
  en: 'The end of the link is missing: ask for it again, up to “&end”.',
  fr: 'Il manque la fin du lien : redemandez-le, jusqu’à « &end ».',
}

export function noSuchPattern(id: string): Text {
  const { en, fr } = quoted(id)
  return {
    en: `This version of Faultline has no pattern ${en}.`,
    fr: `Cette version de Faultline n’a pas de pattern ${fr}.`,
  }
}

export function notAssigned(challenge: string): Text {
  return {
    en: `This is an attempt at ${challenge}, which was not set.`,
    fr: `C’est une tentative pour ${challenge}, qui n’était pas demandé.`,
  }
}

export function noAttempt(pattern: string): Text {
  return {
    en: `This run of ${pattern} does not start from a challenge that was set.`,
    fr: `Cette exécution de ${pattern} ne part pas d’un défi demandé.`,
  }
}

export function otherEngine(engine: string, why: Text | null): Text {
  return {
    en: `Made with engine ${engine} and judged with engine ${ENGINE}: the student may have seen another run. ${why?.en ?? ''}`.trim(),
    fr: `Fait avec le moteur ${engine} et jugé avec le moteur ${ENGINE} : l’étudiant a pu voir une autre exécution. ${why?.fr ?? ''}`.trim(),
  }
}

export function otherHash(hash: string): Text {
  return {
    en: `The replay gives the trace hash ${hash}, not the one handed in: link and hash are of different runs.`,
    fr: `Le rejeu donne l’empreinte ${hash}, et non celle qui a été rendue : lien et empreinte viennent d’exécutions différentes.`,
  }
}

export function tooLong(events: number): Text {
  return {
    en: `The replay was stopped after ${events.toLocaleString('en')} events: open the link to judge it.`,
    fr: `Le rejeu a été arrêté après ${events.toLocaleString('fr')} événements : ouvrez le lien pour en juger.`,
  }
}

export function replayFailed(error: string): Text {
  return {
    en: `The replay failed (${error}): open the link to judge it.`,
    fr: `Le rejeu a échoué (${error}) : ouvrez le lien pour en juger.`,
  }
}

export const oneFile: Text = {
  en: 'Name one file with the links, as in “verify answers.csv --csv marks.csv”.',
  fr: 'Indiquez un seul fichier contenant les liens, comme dans « verify reponses.csv --csv notes.csv ».',
}

export const csvFile: Text = {
  en: '“--csv” takes a file to write, other than the one with the links, as in “--csv marks.csv”.',
  fr: '« --csv » attend un fichier à écrire, autre que celui des liens, comme dans « --csv notes.csv ».',
}

export const empty: Text = {
  en: 'This file holds no answers: give one link a line, or a table with a column of names.',
  fr: 'Ce fichier ne contient aucune réponse : donnez un lien par ligne, ou un tableau avec une colonne de noms.',
}

export const notText: Text = {
  en: 'This file is neither a list of links nor a CSV table: save or export it as CSV, and unpack it if it is a ZIP.',
  fr: 'Ce fichier n’est ni une liste de liens ni un tableau CSV : enregistrez-le ou exportez-le en CSV, et décompressez-le si c’est un ZIP.',
}

export const windows1252: Text = {
  en: 'This file is not in UTF-8 and was read as Windows-1252: if names look wrong, save it as “CSV UTF-8”.',
  fr: 'Ce fichier n’est pas en UTF-8 et a été lu en Windows-1252 : si des noms sont mal écrits, enregistrez-le en « CSV UTF-8 ».',
}

export const noHeadings: Text = {
  en: 'No column of names was recognised, so the file was read line by line: if there is one, give its heading with “--name”.',
  fr: 'Aucune colonne de noms n’a été reconnue et le fichier a été lu ligne par ligne : s’il y en a une, donnez son en-tête avec « --name ».',
}

export function titlesSkipped(headingRow: number): Text {
  return {
    en: `The headings are in row ${headingRow}; rows above it without a link were taken for titles.`,
    fr: `Les en-têtes sont à la ligne ${headingRow} ; au-dessus, les lignes sans lien ont été prises pour des titres.`,
  }
}

export function noSuchColumns(headings: readonly string[]): Text {
  const all = headings.map(quoted)
  return {
    en: `No row of headings has ${all.map(({ en }) => en).join(' and ')}: give “--name” a heading as the file writes it.`,
    fr: `Aucune ligne d’en-têtes ne contient ${all.map(({ fr }) => fr).join(' et ')} : donnez à « --name » un en-tête tel que le fichier l’écrit.`,
  }
}

export function strayQuote(line: number): Text {
  return {
    en: `In line ${line} a cell begins with a quotation mark and does not end with one: remove it, or close it.`,
    fr: `À la ligne ${line}, une cellule commence par un guillemet sans finir par un autre : supprimez-le ou fermez-le.`,
  }
}
