// Tells the needed faults as steps, and fits them among the steps of the claim's account.
import type { Pattern } from '../../pattern-api/definePattern.ts'
import { describeFaultAction, isFaultIn } from '../../pattern-api/faultActions.ts'
import { type Intervention, type InterventionKind, startTime } from '../../sim/intervention.ts'
import { describeFault } from '../../sim/interventions/wording/describeFault.ts'
import type { Topology } from '../../sim/model.ts'
import type { Run } from '../../sim/run.ts'
import { nodesInvolvedIn } from '../../sim/trace.ts'
import type { Account } from '../../sim/violation.ts'
import type { LocalizedText } from '../../text/localizedText.ts'
import { resolveMentions } from '../../text/mentions.ts'
import type { CodeQuery } from '../code/handledEvent.ts'
import type { NeededFault } from './neededFaults.ts'
import { addRestart, describeAction, describeMessageFault, describeOtherwise } from './texts.ts'

const STEPS_MAX = 6

export interface Step {
  /** In µs. */
  readonly at: number
  readonly says: LocalizedText
  /** In a learner's program, `says` without the contents of its message or record. */
  readonly brief?: LocalizedText | undefined
  /** Set if the step is a needed fault. `note` says what the run would be without it. */
  readonly fault?: Intervention
  readonly note?: LocalizedText
  /** For a crash or a kill: the restart after which the node takes part in the steps again. */
  readonly restart?: Intervention
  /** Where to look in a learner's program, if the run has one. */
  readonly code?: CodeQuery | undefined
}

/** The faults for which the steps have room: the crashes and lost disks that a step speaks of, then the latest. */
export function chooseFaults(faults: readonly Step[], { steps }: Account, { interventions }: Run): Step[] {
  const told = steps.map(({ event }) => {
    const isLostToCrash = event.type === 'message.dropped' && event.reason === 'crashed'
    const [actor] = nodesInvolvedIn(event)
    const isRestart = interventions.some(
      (line) => line.kind === 'restart' && line.at === event.t && line.node === actor,
    )
    const node = isLostToCrash ? event.to : isRestart && actor
    const earlier = faults.filter(({ fault, at }) => fault && 'node' in fault && fault.node === node && at <= event.t)
    const latest = (...kinds: InterventionKind[]) =>
      earlier.findLast(({ fault }) => fault && kinds.includes(fault.kind))
    return (isRestart ? latest('diskLose', 'diskCorrupt') : undefined) ?? latest('crash')
  })
  const ranked = [...faults.filter((fault) => !told.includes(fault)), ...faults.filter((fault) => told.includes(fault))]
  const chosen = ranked.slice(steps.length - STEPS_MAX)
  return faults.filter((fault) => chosen.includes(fault))
}

export function stepOf({ fault, otherwise, sent }: NeededFault, pattern: Pattern, topology: Topology): Step {
  const isAction = fault.kind === 'do' && !isFaultIn(pattern, fault)
  const ofFault = () =>
    sent
      ? describeMessageFault(fault, sent, pattern)
      : (describeFaultAction(fault, pattern) ?? describeFault(fault, topology.nodes))
  return {
    at: Math.max(startTime(fault), sent?.t ?? 0),
    says: resolveMentions(isAction ? describeAction(fault, pattern, topology) : ofFault(), topology),
    fault,
    code:
      fault.kind === 'crash' || fault.kind === 'restart'
        ? { node: fault.node, restartFrom: fault.at }
        : sent && { message: sent.id },
    note: describeOtherwise(otherwise, isAction),
  }
}

/** If a crashed node is back in a later step, says when it restarts, unless the account does. */
export function withRestart(step: Step, { steps }: Account, { interventions }: Run): Step {
  const { fault, says } = step
  if (fault?.kind !== 'crash' && fault?.kind !== 'kill') return step
  const [restart] = interventions
    .filter((line) => line.kind === 'restart' && line.node === fault.node && line.at >= fault.at)
    .sort((a, b) => startTime(a) - startTime(b))
  if (!restart) return step
  const at = startTime(restart)
  const later = steps.filter(({ event }) => event.t >= at && nodesInvolvedIn(event).includes(fault.node))
  if (later.length === 0) return step
  const isTold = later.some(({ event }) => event.t === at)
  return { ...step, restart, says: isTold ? says : addRestart(says, fault.kind, at) }
}
