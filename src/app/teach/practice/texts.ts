// The texts of the sheets and of the question bank.

const en = {
  title: 'For teachers: sheets and a Moodle bank',
  about: (cases: number) =>
    `Each version has one question for each of the ${cases} cases, so neighbours get different questions of the same difficulty. The sheets are numbered, and followed by their key. In Moodle, import the file as Moodle XML, add one random question from each category to your quiz, and shuffle them.`,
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
  inOrder: 'Fill the boxes from the left, and choose “–” in those that are left over.',
  fileName: (kind: string) => `faultline-practice-${kind}.xml`,
}

const fr: typeof en = {
  title: 'Pour les enseignants : fiches et banque Moodle',
  about: (cases) =>
    `Chaque version comporte une question pour chacun des ${cases} cas : deux voisins ont donc des questions différentes, de même difficulté. Les fiches sont numérotées, et suivies de leur corrigé. Dans Moodle, importez le fichier au format XML Moodle, ajoutez à votre test une question aléatoire de chaque catégorie, et mélangez-les.`,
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
  inOrder: 'Remplissez les cases à partir de la gauche, et choisissez « – » dans celles qui restent.',
  fileName: (kind) => `faultline-entrainement-${kind}.xml`,
}

export const handoutTexts = { en, fr }
