import type { Account, Violation } from '../../sim/violation.ts'
import type { Design, Objective } from '../design.ts'
import { Outcomes } from '../measurements/outcomes.ts'
import { asDesignEvents } from '../messages.ts'
import type { Cause, TracedViolation } from './cause.ts'
import { componentNames } from './componentNames.ts'
import { causeOfDatabaseCalls, causeOfDuplicate } from './databases.ts'
import { causeOfBacklog, causeOfLoss } from './messages.ts'
import { causeOfLostWrites } from './replication.ts'
import { causeOfMissedRequests } from './requests.ts'
import { causeOfStaleRead } from './staleRead.ts'

export function findCause(design: Design, objective: Objective, violation: TracedViolation): Cause {
  switch (objective.kind) {
    case 'success':
    case 'recovery':
      return causeOfMissedRequests(design, objective, violation)
    case 'backlog':
      return causeOfBacklog(design, objective.withinMs, violation)
    case 'no-lost-message':
      return causeOfLoss(violation)
    case 'no-duplicate-write':
      return causeOfDuplicate(violation)
    case 'no-lost-write':
      return causeOfLostWrites(design, violation)
    case 'fresh-reads':
      return causeOfStaleRead(design, objective.staleMs, violation)
    case 'database-calls':
      return causeOfDatabaseCalls(design, objective.perRequest, violation)
  }
}

/** The account of an objective's claim, which knows nothing of what follows the violation. */
export function explainObjective(design: Design, objective: Objective, violation: Violation): Account {
  const { event } = violation
  const trace = asDesignEvents(violation.trace)
  const { what, marks, steps, diagram, main } = findCause(design, objective, {
    trace,
    outcomes: new Outcomes().read(trace, event.t),
    event,
    evidence: [...asDesignEvents(violation.evidence)],
    untilUs: event.t,
  })
  return {
    what,
    marks,
    diagram,
    steps: main ? [...steps, { event, says: main }] : steps,
    groups: componentNames(design),
  }
}
