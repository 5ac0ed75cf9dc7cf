const en = {
  source: 'Source code',
  report: 'Report a problem with this run',
  question: 'What did you expect, and what happened instead?',
  attachRun: 'This run is too long for a link. Please save it as a file from “Share”, and attach it here.',
}

const fr: typeof en = {
  source: 'Code source',
  report: 'Signaler un problème dans cette exécution',
  question: 'À quoi vous attendiez-vous, et que s’est-il passé\u202f?',
  attachRun:
    'Cette exécution est trop longue pour un lien. Enregistrez-la depuis «\u00a0Partager\u00a0», puis joignez le fichier ici.',
}

export const projectTexts = { en, fr }
