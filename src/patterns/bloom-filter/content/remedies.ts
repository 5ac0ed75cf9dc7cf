// The changes of settings that can prevent a violation, best first.
import type { Remedy } from '../../../pattern-api/remedy.ts'
import type { BloomSettings } from '../parameters.ts'

export const remedies: readonly Remedy<BloomSettings>[] = [
  {
    id: 'safe-removal',
    title: {
      en: 'Never clear a bit that another key may need',
      fr: 'Ne jamais effacer un bit qui peut servir à une autre clé',
    },
    cost: {
      en: 'Without counters, a removed key keeps its bits, so false positives become more frequent. Counters take four times the memory.',
      fr: 'Sans compteurs, une clé supprimée garde ses bits, et les faux positifs se multiplient. Les compteurs occupent quatre fois plus de mémoire.',
    },
    parameters: { safeRemoval: true },
  },
]
