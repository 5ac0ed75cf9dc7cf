// The transitions that no run can take, and why.
import type { TestCoverage } from '../testCoverage.ts'

export const coverage: TestCoverage = {
  unreached: [
    {
      transitions: { store: ['gathering: always [logDamaged] -> damaged'] },
      why: {
        en: 'Damage is found only at startup, before any write waits.',
        fr: 'Les dégâts ne sont découverts qu’au démarrage, avant qu’une écriture n’attende.',
      },
    },
    {
      transitions: { store: ['damaged: always [answersWait] -> gathering'] },
      why: {
        en: 'A damaged store refuses writes, so none is waiting when it is repaired.',
        fr: 'Un stockage endommagé refuse les écritures : aucune n’attend donc lors de sa réparation.',
      },
    },
  ],
}
