// Clients ask for ids, which must all differ. After the `unique-ids` workload of Jepsen's Maelstrom.
import type { Workload } from '../workload.ts'
import { captions } from './captions.ts'
import { claims } from './claims.ts'

export const uniqueIds: Workload = {
  variant: {
    id: 'unique-ids',
    title: { en: 'Unique ids', fr: 'Identifiants uniques' },
    summary: {
      en: 'Clients ask for ids, and no two may be the same.',
      fr: 'Les clients demandent des identifiants, qui doivent tous être différents.',
    },
  },
  operations: { generate: { arguments: 'none', title: { en: 'Ask for an id', fr: 'Demander un identifiant' } } },
  nextOperation: () => ({ type: 'generate' }),
  claims,
  captions: () => captions,
}
