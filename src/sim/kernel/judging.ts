// Runs the claims' monitors on each trace event, and records changes of verdict and missed deadlines in the trace.
import { type Claim, deadlineOf, type Judgement, type Monitor } from '../claim.ts'
import type { Untested } from '../trace.ts'
import { append, type Kernel, type MutableEvent } from './kernel.ts'

/** Passes a new trace event to every monitor whose claim has not been violated yet. */
export function runMonitors(kernel: Kernel, entry: MutableEvent, id: number): void {
  const { world } = kernel
  let untestedChanged = false
  for (let index = 0; index < kernel.monitors.length; index++) {
    const before = world.judgements[index] as Judgement
    if (before.verdict === 'violated') continue
    const monitor = kernel.monitors[index] as Monitor<unknown>
    const state = world.monitorStates[index]
    const next = monitor.next(state, entry, id)
    // The first event also publishes each monitor's initial judgement.
    if (next === state && id > 0) continue
    world.monitorStates[index] = next
    const judgement = monitor.judge(next)
    if (judgement === before) continue
    updateJudgement(kernel, index, judgement)
    untestedChanged ||= untestedReasonOf(judgement) !== untestedReasonOf(before)
  }
  if (untestedChanged) entry.untested = untestedClaims(kernel)
}

function untestedClaims({ claims, world }: Kernel): Readonly<Record<string, Untested>> {
  return Object.fromEntries(
    claims.flatMap(({ id }, index) => {
      const reason = untestedReasonOf(world.judgements[index])
      return reason ? [[id, reason]] : []
    }),
  )
}

function untestedReasonOf(judgement: Judgement | undefined): Untested | undefined {
  return judgement?.verdict === 'held' ? judgement.untested : undefined
}

/** Stores a claim's new judgement. Adds a trace event if the verdict changed or the monitor gave up undecided. */
export function updateJudgement(kernel: Kernel, index: number, judgement: Judgement): void {
  const { world } = kernel
  const before = world.judgements[index] as Judgement
  world.judgements[index] = judgement
  const claim = (kernel.claims[index] as Claim).id
  const undecided = undecidedEvidenceOf(judgement)
  if (undecided && !undecidedEvidenceOf(before)) append(kernel, { type: 'claim.undecided', claim, evidence: undecided })
  if (judgement.verdict === before.verdict) return
  if (judgement.verdict === 'violated') {
    world.violatedAt = { ...world.violatedAt, [claim]: world.now }
    append(kernel, { type: 'claim.violated', claim, evidence: judgement.evidence })
  } else if (judgement.verdict === 'pending') append(kernel, { type: 'claim.pending', claim, due: judgement.due })
  else append(kernel, { type: 'claim.settled', claim })
}

function undecidedEvidenceOf(judgement: Judgement): readonly number[] | undefined {
  return judgement.verdict === 'held' ? judgement.undecided : undefined
}

/**
 * Returns the earliest deadline of any claim (µs). A deadline in the past counts as now, because time never runs
 * backwards.
 */
export function nextDeadline({ world }: Kernel): number {
  let earliest = Number.POSITIVE_INFINITY
  for (const judgement of world.judgements) earliest = Math.min(earliest, deadlineOf(judgement)?.due ?? earliest)
  return Math.max(Math.ceil(earliest), world.now)
}

/** Marks the claims whose deadline has passed as violated. */
export function judgeOverdue(kernel: Kernel): void {
  kernel.world.judgements.forEach((judgement, index) => {
    const deadline = deadlineOf(judgement)
    if (!deadline || deadline.due > kernel.world.now) return
    updateJudgement(kernel, index, { verdict: 'violated', evidence: deadline.evidence })
  })
}
