// The parameters that all the workloads share.
import type { SettingsOf } from '../../pattern-api/parameter.ts'
import { callTimeout, commonParameters, number } from '../../pattern-parts/parameters.ts'

export const parameters = [
  number('nodes', 'nodes', [1, 9], 3, {
    title: { en: 'Nodes', fr: 'Nœuds' },
    help: {
      en: 'The number of nodes that run the program. Each one has its own client.',
      fr: 'Nombre de nœuds qui exécutent le programme. Chacun a son propre client.',
    },
  }),
  callTimeout(1000, {
    title: { en: 'Client timeout', fr: 'Timeout des clients' },
    // The lock's clients never give up.
    variants: ['unique-ids', 'broadcast', 'grow-only-counter', 'linearizable-register'],
  }),
  ...commonParameters({ requestRate: 4, requestRateMax: 50, latency: 20, jitter: 2 }),
] as const

export type BlankSettings = SettingsOf<typeof parameters>
