// The words around an impact. Its own sentences come from the worker.
import type { Wait } from './report.ts'

const en = {
  title: 'What happened',
  announce: (kind: string) => `What happened: ${kind}`,
  waits: {
    noFault: { name: 'No fault yet', says: 'The first fault comes later in the run.' },
    watching: { name: 'Watching…', says: 'This run is being compared with the same run without its faults.' },
    comparing: { name: 'Comparing…', says: 'This run is being compared with the same run without its faults.' },
    tooEarly: { name: 'Too early', says: 'The latest fault is too recent to judge. Play on to see its effect.' },
    unknown: { name: 'No answer', says: 'This run could not be compared with the same run without its faults.' },
  } satisfies Record<Wait, object>,
  endsTooSoon: 'The run ends too soon after its last fault to tell more.',
  stepFailed: 'The next step could not be tested.',
  repairIsLate: 'That repair no longer helps at this point in the run.',
}

const fr: typeof en = {
  title: 'Ce qui s’est passé',
  announce: (kind) => `Ce qui s’est passé\u202f: ${kind}`,
  waits: {
    noFault: { name: 'Pas encore de panne', says: 'La première panne survient plus tard dans l’exécution.' },
    watching: { name: 'Observation…', says: 'Cette exécution est comparée à la même exécution sans ses pannes.' },
    comparing: { name: 'Comparaison…', says: 'Cette exécution est comparée à la même exécution sans ses pannes.' },
    tooEarly: {
      name: 'Trop tôt',
      says: 'La dernière panne est trop récente. Reprenez la lecture pour voir son effet.',
    },
    unknown: { name: 'Pas de résultat', says: 'La comparaison avec la même exécution sans ses pannes a échoué.' },
  },
  endsTooSoon: 'L’exécution se termine trop tôt après sa dernière panne pour en dire plus.',
  stepFailed: 'L’étape suivante n’a pas pu être testée.',
  repairIsLate: 'À ce stade de l’exécution, cette réparation ne sert plus.',
}

export const impactTexts = { en, fr }
