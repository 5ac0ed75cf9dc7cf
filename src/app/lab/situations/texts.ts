// The texts around the open situation.
import { enFormat, frFormat } from '../../../text/interfaceFormats.ts'

const en = {
  situation: 'Situation',
  label: 'Situation: ',
  custom: 'Custom run',
  kinds: {
    opening: 'Start here',
    noFaults: 'Without faults',
    faults: 'With faults',
    safeguards: 'With safeguards changed',
  },
  edited: 'edited',
  tryThis: 'Try this',
  tried: 'What you tried',
  whatYouDid: 'What you did',
  adjustChange: (change: string) => `Adjust: ${change}`,
  removeChange: (change: string) => `Remove: ${change}`,
  faultsCancelled: (count: number) => `Cancelled ${count} scripted ${enFormat.plural(count, 'fault', 'faults')}`,
  linesCancelled: (count: number) => `Cancelled ${count} scripted ${enFormat.plural(count, 'event', 'events')}`,
  restoreScript: 'Restore the script',
}

const fr: typeof en = {
  situation: 'Situation',
  label: 'Situation\u00a0: ',
  custom: 'Exécution personnalisée',
  kinds: {
    opening: 'Pour commencer',
    noFaults: 'Sans panne',
    faults: 'Avec des pannes',
    safeguards: 'Protections modifiées',
  },
  edited: 'modifiée',
  tryThis: 'À essayer',
  tried: 'Ce que vous avez essayé',
  whatYouDid: 'Vos actions',
  adjustChange: (change) => `Ajuster\u202f: ${change}`,
  removeChange: (change) => `Retirer\u202f: ${change}`,
  faultsCancelled: (count) =>
    `${count} ${frFormat.plural(count, 'panne du scénario annulée', 'pannes du scénario annulées')}`,
  linesCancelled: (count) =>
    `${count} ${frFormat.plural(count, 'événement du scénario annulé', 'événements du scénario annulés')}`,
  restoreScript: 'Rétablir le scénario',
}

export const situationTexts = { en, fr }
