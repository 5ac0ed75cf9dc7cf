// The free-text tasks that were built in up to 1.0.0. Saved plans still contain them, with their own copy of the text.
import { digest } from '../../../runs/plans/digest.ts'
import type { TaskPart } from '../../../runs/plans/plan.ts'

/** What a task's slide shows: the problem that its instructions describe. */
interface TaskScene {
  readonly atMs: number
  /** The default is the pattern's picture. */
  readonly shows?: 'topology'
}

/** Keyed by `pattern/situation`. `wording` is the digest of the English instructions. */
const FORMER_TASKS: Readonly<Record<string, TaskScene & { readonly wording: string }>> = {
  'circuit-breaker/half-open': { wording: 'dkzn1h', atMs: 8000 },
  'retry/hours-after-a-hiccup': { wording: 'ifu2e3', atMs: 29_000 },
  'message-queue/longer-than-the-lease': { wording: '14ayqzb', atMs: 120_000 },
  'partitioned-log/hot-key': { wording: '18yj0j3', atMs: 25_000 },
  'partitioned-log/database-down': { wording: '134nba4', atMs: 6900 },
  'partitioned-log/duplicates': { wording: 'pz5462', atMs: 8900 },
  'idempotence/crash-before-the-key': { wording: '3exkwe', atMs: 5000 },
  'sharding/not-there-yet': { wording: '6zb0es', atMs: 10_000 },
  'sharding/hot-key': { wording: 'ph511f', atMs: 12_000 },
  'quorum-store/stale-reads': { wording: 'v9fte9', atMs: 20_000 },
  'leader-election/minority-leader': { wording: 'pzauyw', atMs: 2000, shows: 'topology' },
  'saga/charged-twice': { wording: '12mv2qx', atMs: 2500 },
  'saga/outbox': { wording: '1mv8v42', atMs: 1100 },
}

export function builtInSceneOf({ pattern, id }: TaskPart): TaskScene | undefined {
  return FORMER_TASKS[`${pattern}/${id}`]
}

export function hasBuiltInWording({ pattern, id, instructions }: TaskPart): boolean {
  return FORMER_TASKS[`${pattern}/${id}`]?.wording === digest(instructions.en)
}
