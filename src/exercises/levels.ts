// The levels of a workload's exercise. Each sets the same task under a further kind of fault.
import type { LocalizedText } from '../text/localizedText.ts'

export const LEVELS = ['reliable', 'loss', 'partitions', 'crashes'] as const

export type Level = (typeof LEVELS)[number]

export const LEVEL_TITLES: Readonly<Record<Level, LocalizedText>> = {
  reliable: { en: 'No faults', fr: 'Sans panne' },
  loss: { en: 'Message loss', fr: 'Pertes de messages' },
  partitions: { en: 'Partitions', fr: 'Partitions' },
  crashes: { en: 'Crashes', fr: 'Crashs' },
}
