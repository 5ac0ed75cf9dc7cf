// The texts of the sheets and of the question bank.
import { enFormat, frFormat } from '../../../text/interfaceFormats.ts'

const en = {
  about:
    'Print these questions as sheets, or export them as a Moodle bank. Each version covers every case, so neighbours get different questions of the same difficulty. The sheets are numbered, can be printed on both sides, and are followed by their key. In Moodle, import the file as Moodle XML, add one random question from each category to your quiz, and shuffle them.',
  kind: 'Kind of question',
  warning:
    'This is not proof against cheating. It makes copying harder, but anyone can work out an answer with this site or another tool. Faultline does not mark this work.',
  versions: 'Versions',
  print: 'Print sheets and key',
  export: 'Export for Moodle',
  progress: (done: number, count: number) => `Preparing version ${done} of ${count}…`,
  failed: 'The questions could not be prepared. Try again.',
  sheet: (number: number) => `Sheet ${number}`,
  name: 'Name:',
  key: 'Answer key',
  repeats: (repeats: number, count: number) =>
    `Some cases have few different questions, so ${repeats} of these ${count} questions ${enFormat.plural(repeats, 'is a repeat', 'are repeats')}.`,
  equalParts: 'Each part is worth the same. Within a part, each blank is worth the same.',
  part: (number: number, count: number) => `Part ${number} of ${count}`,
  timeHint: 'Type a whole number, without decimals.',
  listHint: (dash: string) => `Fill in the menus from the left, and choose “${dash}” in all those that remain.`,
  setHint: (dash: string) => `Answer in every menu. “${dash}” means none.`,
  among: (members: string) => `Among ${members}:`,
  diagram: 'Diagram, whose content is also in the table below',
  asTable: 'The diagram as a table',
  working: 'For your working',
  fileName: (kind: string) => `faultline-practice-${kind}.xml`,
}

const fr: typeof en = {
  about:
    'Imprimez ces questions sur des fiches, ou exportez-les dans une banque Moodle. Chaque version couvre tous les cas : deux voisins ont donc des questions différentes, de même difficulté. Les fiches sont numérotées, imprimables en recto verso, et suivies de leur corrigé. Dans Moodle, importez le fichier au format XML Moodle, ajoutez à votre test une question aléatoire de chaque catégorie, et mélangez-les.',
  kind: 'Type de question',
  warning:
    'Cela ne protège pas de la triche. Il est plus difficile de copier, mais chacun peut calculer une réponse avec ce site ou un autre outil. Faultline ne note pas ce travail.',
  versions: 'Versions',
  print: 'Imprimer les fiches et le corrigé',
  export: 'Exporter pour Moodle',
  progress: (done, count) => `Préparation de la version ${done} sur ${count}…`,
  failed: 'Les questions n’ont pas pu être préparées. Réessayez.',
  sheet: (number) => `Fiche ${number}`,
  name: 'Nom :',
  key: 'Corrigé',
  repeats: (repeats, count) =>
    `Certains cas ont peu de questions différentes : ${repeats} de ces ${count} questions ${frFormat.plural(repeats, 'est un doublon', 'sont des doublons')}.`,
  equalParts: 'Toutes les parties valent autant de points. Dans une partie, tous les champs valent autant de points.',
  part: (number, count) => `Partie ${number} sur ${count}`,
  timeHint: 'Saisissez un nombre entier, sans décimales.',
  listHint: (dash) =>
    `Remplissez les menus en partant de la gauche, et choisissez « ${dash} » dans tous ceux qui restent.`,
  setHint: (dash) => `Répondez dans chaque menu. « ${dash} » signifie aucun.`,
  among: (members) => `Parmi ${members} :`,
  diagram: 'Diagramme, dont le contenu figure aussi dans le tableau ci-dessous',
  asTable: 'Le diagramme sous forme de tableau',
  working: 'Brouillon',
  fileName: (kind) => `faultline-entrainement-${kind}.xml`,
}

export const handoutTexts = { en, fr }
