// The account of a violation in an exercise. A pattern's own steps give the reasons of its built-in nodes, which a
// learner's program need not share, so all the steps are told again from the trace.
import { arrowOf, deadlineAt } from '../../pattern-parts/accounts/diagrams.ts'
import { causesOf, required } from '../../pattern-parts/accounts/events.ts'
import type { Claim } from '../../sim/claim.ts'
import type { TraceEvent } from '../../sim/trace.ts'
import { type Account, type Diagram, MAX_ACCOUNT_STEPS } from '../../sim/violation.ts'
import { formatClockSeconds } from '../../text/durations.ts'
import { type Contract, programRoles } from '../contract.ts'
import { type Breach, breachOf, type Failure } from './failure.ts'
import { tellLastChange } from './lastChange.ts'
import { type ProgramViolation, type ToldEvent, tellEvent } from './tellEvent.ts'

interface Finding extends Pick<Account, 'what' | 'diagram'> {
  /** The node at fault. */
  readonly node: string
  readonly isOverdue: boolean
  /** The most important comes last. */
  readonly events: readonly (TraceEvent | undefined)[]
}

/** The fields by which the contracts tell which request a message is about. */
const REQUEST_FIELDS = ['call', 'tx', 'saga']

const TOO_LATE = { en: 'too late', fr: 'en retard' }
const DEADLINE_PASSES = { en: 'The deadline passes.', fr: 'Le délai expire.' }

/** Without a `failure`, the sentence is that of the claim's own account. */
export function explainProgram(
  violation: ProgramViolation,
  claim: Claim,
  contract: Contract,
  failure?: Failure,
): Account {
  const { what, node, events, diagram, isOverdue } = find(breachOf(violation, contract), claim, failure)
  const { told, key } = selectEvents(violation, contract, events, isOverdue)
  const culprit = isOverdue ? undefined : told[0]
  const steps = told.map(({ event, present, brief }) => ({
    event,
    isKey: event === key,
    says: { en: `${present.en}.`, fr: `${present.fr}.` },
    brief: { en: `${brief.en}.`, fr: `${brief.fr}.` },
  }))
  return {
    what,
    marks: [{ node: culprit?.node ?? node, label: culprit?.label ?? TOO_LATE, isWrong: true }],
    steps: isOverdue ? [...steps, { event: violation.event, says: DEADLINE_PASSES }] : steps,
    diagram: diagram ?? drawEvents(violation, told, node, culprit),
  }
}

function find(breach: Breach, claim: Claim, failure: Failure | undefined): Finding {
  const { violation, event, past } = breach
  const cited = [...violation.evidence, event]
  const isOverdue = claim.kind === 'liveness' && event.t < violation.event.t
  try {
    if (failure) {
      const { en, fr, node, events = [], isOverdue = false } = failure(breach)
      return { what: { en, fr }, isOverdue, node: node ?? breach.node, events: node ? events : [...events, ...cited] }
    }
    const { what, marks, steps, diagram } = required(claim.explain)(violation)
    const events = steps.length > 0 ? steps.map((step) => step.event as TraceEvent) : cited
    // Quantities and periods are measured, whereas the label of a message or of a point may interpret it.
    const isMeasured = diagram?.kind === 'quantity' || (!diagram?.arrows && !diagram?.points)
    return {
      what,
      isOverdue,
      node: marks[0]?.node ?? breach.node,
      events: [event, ...events],
      ...(isMeasured && { diagram }),
    }
  } catch {
    // The account needs an event that this program did not produce.
    const { en, fr } = formatClockSeconds(violation.event.t)
    const what = {
      en: `${past().en}, and “${claim.title.en}” was violated at ${en}.`,
      fr: `${past().fr}, et la propriété « ${claim.title.fr} » a été violée à ${fr}.`,
    }
    return { what, isOverdue, node: breach.node, events: cited }
  }
}

/**
 * Returns the steps, the most important first: the main event, what the program did then, and what came before. `key` is
 * the one whose code to read first.
 */
function selectEvents(
  violation: ProgramViolation,
  contract: Contract,
  events: Finding['events'],
  isOverdue: boolean,
): { readonly told: readonly ToldEvent[]; readonly key?: TraceEvent } {
  const { trace } = violation
  const tell = (list: Finding['events']) =>
    list.flatMap((event) => (event && tellEvent(event, violation, contract)) ?? [])
  const runsProgram = ({ node }: ToldEvent) =>
    violation.topology.nodes.some(({ id, role }) => id === node && programRoles(contract).includes(role))
  // A message from a built-in node matters where the program receives it.
  const atProgram = (told: ToldEvent) =>
    runsProgram(told) ? told : (tell(trace.filter((event) => isSameStep(event, told.event))).find(runsProgram) ?? told)
  const [main, ...others] = tell(withoutCompletedStarts(events)).map(atProgram).toReversed()
  if (!main) return { told: [] }
  const id = trace.lastIndexOf(main.event)
  const causes = tell(causesOf(violation, main.event).slice(1, MAX_ACCOUNT_STEPS)).filter(runsProgram)
  const starts = tell(trace.filter((event) => event.t === main.event.t && isStartOf(main.node, event)))
  const reactions = tell(trace.slice(id).filter(({ cause }) => cause === id)).filter(runsProgram)
  const [nearest, ...further] = isOverdue ? [...reactions.slice(-1), ...causes] : causes
  const related = tell(
    trace.filter((event) => isSameRequest(event, main.event) || isSameRequest(event, nearest?.event)),
  )
  const change =
    contract.isOpen && !isOverdue && !runsProgram(main) ? tellLastChange(main.event, violation, contract) : null
  const [relay] = contract.isOpen && isOverdue ? tell([findFirstRelay(trace, main.event)]).filter(runsProgram) : []
  const ranked = [
    main,
    change ?? relay ?? nearest ?? main,
    ...others,
    ...starts,
    nearest ?? main,
    ...related.filter(runsProgram).toReversed(),
    ...further,
  ]
  const told = ranked
    .filter(({ event }, index) => ranked.findIndex((other) => isSameStep(event, other.event)) === index)
    .slice(0, MAX_ACCOUNT_STEPS - Number(isOverdue))
  return { told, key: (change ?? relay ?? main).event }
}

/** A request that gets no reply has often been passed on. Returns its first arrival at another node. */
function findFirstRelay(trace: readonly TraceEvent[], request: TraceEvent): TraceEvent | undefined {
  const cause = trace.lastIndexOf(request)
  const sent = trace.flatMap((event) => (event.type === 'message.sent' && event.cause === cause ? event.id : []))
  return trace.find((event) => event.type === 'message.delivered' && sent.includes(event.id))
}

function isStartOf(node: string, event: TraceEvent): boolean {
  if (event.type === 'node.state') return event.node === node && event.previous === null
  return event.type === 'node.restarted' && event.node === node
}

/** The end of an operation also says what was requested. */
function withoutCompletedStarts(events: Finding['events']): Finding['events'] {
  const completed = events.flatMap((event) => (event?.type === 'operation.completed' ? event.id : []))
  return events.filter((event) => event?.type !== 'operation.invoked' || !completed.includes(event.id))
}

/** One end of a message is enough. */
function isSameStep(one: TraceEvent, other: TraceEvent): boolean {
  return one === other || ('message' in one && 'message' in other && one.id === other.id)
}

function isSameRequest(one: TraceEvent, other: TraceEvent | undefined): boolean {
  if (!other || !('message' in one) || !('message' in other)) return false
  // Health checks are numbered apart from requests, so only the same two nodes are sure to mean the same thing.
  const isSameLink = [one.from, one.to].every((node) => node === other.from || node === other.to)
  return isSameLink && REQUEST_FIELDS.some((name) => name in one.message && one.message[name] === other.message[name])
}

/** Without a `culprit`, the fault is the wait at `lateNode`. */
function drawEvents(
  violation: ProgramViolation,
  told: readonly ToldEvent[],
  lateNode: string,
  culprit?: ToldEvent,
): Diagram {
  const drawn = told.map((step) => ({ ...step, isWrong: step === culprit })).sort((a, b) => a.event.t - b.event.t)
  const wait = { node: lateNode, label: TOO_LATE, isWrong: true, from: told[0]?.event.t ?? 0, to: null }
  return {
    kind: 'lanes',
    arrows: drawn.flatMap(({ event, label, isWrong }) =>
      'message' in event ? arrowOf(violation, event, { label, isWrong }) : [],
    ),
    points: drawn.flatMap(({ event, node, label, isWrong }) =>
      'message' in event ? [] : { node, label, isWrong, t: event.t },
    ),
    ...(!culprit && { bars: [wait], line: deadlineAt(violation.event.t) }),
  }
}
