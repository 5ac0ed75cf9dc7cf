import { primer, registry } from '../../patterns/registry.ts'
import { PART_LESSONS } from './lessonLink.ts'

/** The lessons that compare several patterns. */
export const GUIDE_IDS = [
  'choosing-resilience',
  'choosing-consensus',
  'choosing-messaging',
  'choosing-transactions',
  'choosing-replication',
  'choosing-integration',
] as const

export const LESSON_IDS: readonly string[] = [
  ...[primer, ...registry, ...PART_LESSONS].map(({ id }) => id),
  ...GUIDE_IDS,
]
