// Checks a claim on the nodes' memories. No monitor can do that, because the trace has only what the nodes display.
import { updateJudgement } from './judging.ts'
import { eventCount, type Kernel, runPatternCode } from './kernel.ts'
import type { NodeRuntime } from './world.ts'

/** Call this once a change to a node, or its crash, is in the trace. The events from `firstEvent` on describe it. */
export function checkInvariant(kernel: Kernel, changed: NodeRuntime, firstEvent: number): void {
  const { world, claims, invariantIndex } = kernel
  if (invariantIndex < 0 || world.judgements[invariantIndex]?.verdict === 'violated') return
  const invariant = claims[invariantIndex]?.invariant
  if (!invariant?.roles.includes(changed.role)) return
  const running = [...world.nodes.values()].filter(
    ({ role, status }) => invariant.roles.includes(role) && (status === 'up' || status === 'paused'),
  )
  // When the run begins, the nodes start one after the other.
  if (running.length === 0 || running.some(({ snapshot }) => !snapshot)) return
  const holds = (contexts: readonly unknown[]) => runPatternCode(changed, () => invariant.holds(contexts))
  // While a node syncs its disk, the trace still shows its previous state. A violation must be both real and visible.
  if (holds(running.map(({ snapshot }) => snapshot?.context))) return
  if (holds(running.map(({ shownContext }) => shownContext))) return
  updateJudgement(kernel, invariantIndex, { verdict: 'violated', evidence: evidenceFrom(kernel, firstEvent) })
}

/** Returns the change and its cause. A change to the disk alone is described by the event before it, which is the sync. */
function evidenceFrom(kernel: Kernel, firstEvent: number): number[] {
  const { cause, trace, start } = kernel
  const first = Math.min(firstEvent, eventCount(kernel) - 1)
  const change = trace
    .slice(first - start)
    .flatMap(({ type }, offset) => (type.startsWith('claim.') ? [] : first + offset))
  return cause === undefined || cause === first ? change : [cause, ...change]
}
