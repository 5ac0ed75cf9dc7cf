// The texts about a plan's short address, for its teacher and for its students.

const en = {
  loading: 'Course plan',
  looking: 'Looking for a newer version…',
  checked: (date: string) => `Checked for a newer version: ${date}`,
  maybeOutdated: 'This is the copy that your browser kept, and it may be out of date.',
  giveName: 'Give it a short address',
  name: 'Name in the address',
  nameHelp: 'Lower-case letters, digits and hyphens.',
  proposing: 'Looking for a free name…',
  noProposal: 'The site did not say which names are free. Type one, in lower-case letters, digits and hyphens.',
  useName: 'Use this name',
  cancel: 'Cancel',
  removeName: 'Remove the short address',
  changeName: 'Change the name',
  address: 'Short address',
  saveFile: 'Save the file to host',
  whereToPut: (name: string) =>
    `Put this file, ${name}.json, in a folder named “plans”, beside the site’s index.html. It never has your notes.`,
  guide: 'How to host a plan',
  checkAgain: 'Check again',
  checking: 'Checking the hosted file…',
  states: {
    current: 'The hosted file is up to date, so the covers and any link without notes use the short address.',
    outdated:
      'The hosted file is out of date. Until you replace it, the covers and “Copy plan link” use the long link.',
    hasNotes:
      'The hosted file contains notes, which students could read. Until you replace it, the covers and “Copy plan link” use the long link.',
    missing: 'The hosted file is missing. Until it is there, the covers and “Copy plan link” use the long link.',
    broken: 'The hosted file is damaged. Until you replace it, the covers and “Copy plan link” use the long link.',
    unknown: 'The hosted file could not be checked, so the covers and “Copy plan link” use the long link.',
  },
  lastAnswer: 'That was the site’s last answer.',
  otherPlan: (title: string) => `It holds a plan with another title, “${title}”.`,
  sharedName: (title: string) =>
    `Your plan “${title}” also has this name. Change it in one of them, or one’s file will replace the other’s.`,
  noCode: 'This plan’s link is too long for a QR code, so the projected cover has none.',
  noCodeRemedy: 'It gets one once this version of the plan is hosted at a short address.',
}

const fr: typeof en = {
  loading: 'Plan de cours',
  looking: 'Recherche d’une version plus récente…',
  checked: (date) => `Dernière recherche de mise à jour\u202f: ${date}`,
  maybeOutdated: 'Voici la copie conservée par votre navigateur. Elle n’est peut-être plus à jour.',
  giveName: 'Lui donner une adresse courte',
  name: 'Nom dans l’adresse',
  nameHelp: 'Minuscules sans accent, chiffres et traits d’union.',
  proposing: 'Recherche d’un nom libre…',
  noProposal:
    'Le site n’a pas indiqué quels noms sont libres. Saisissez-en un, avec des minuscules sans accent, des chiffres et des traits d’union.',
  useName: 'Utiliser ce nom',
  cancel: 'Annuler',
  removeName: 'Retirer l’adresse courte',
  changeName: 'Changer de nom',
  address: 'Adresse courte',
  saveFile: 'Enregistrer le fichier à héberger',
  whereToPut: (name) =>
    `Placez ce fichier, ${name}.json, dans un dossier nommé «\u202fplans\u202f», à côté du fichier index.html du site. Il ne contient jamais vos notes.`,
  guide: 'Comment héberger un plan',
  checkAgain: 'Vérifier à nouveau',
  checking: 'Vérification du fichier hébergé…',
  states: {
    current:
      'Le fichier hébergé est à jour\u202f: les pages de titre et tout lien sans notes utilisent l’adresse courte.',
    outdated:
      'Le fichier hébergé n’est plus à jour. Tant que vous ne l’avez pas remplacé, les pages de titre et «\u202fCopier le lien du plan\u202f» utilisent le lien long.',
    hasNotes:
      'Le fichier hébergé contient des notes, que les étudiants pourraient lire. Tant que vous ne l’avez pas remplacé, les pages de titre et «\u202fCopier le lien du plan\u202f» utilisent le lien long.',
    missing:
      'Le fichier hébergé est introuvable. Tant qu’il n’est pas en place, les pages de titre et «\u202fCopier le lien du plan\u202f» utilisent le lien long.',
    broken:
      'Le fichier hébergé est endommagé. Tant que vous ne l’avez pas remplacé, les pages de titre et «\u202fCopier le lien du plan\u202f» utilisent le lien long.',
    unknown:
      'Le fichier hébergé n’a pas pu être vérifié\u202f: les pages de titre et «\u202fCopier le lien du plan\u202f» utilisent le lien long.',
  },
  lastAnswer: 'C’est la dernière réponse obtenue du site.',
  otherPlan: (title) => `Il contient un plan qui porte un autre titre, «\u202f${title}\u202f».`,
  sharedName: (title) =>
    `Votre plan «\u202f${title}\u202f» porte aussi ce nom. Changez-le dans l’un des deux, sinon le fichier de l’un remplacera celui de l’autre.`,
  noCode: 'Le lien de ce plan est trop long pour un QR code\u202f: la page de titre projetée n’en a donc pas.',
  noCodeRemedy: 'Elle en aura un dès que cette version du plan sera hébergée à une adresse courte.',
}

export const hostingTexts = { en, fr }
