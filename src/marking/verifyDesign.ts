// Verifies a run of a design as an answer to the design challenge that it names. Only the design counts, so the run's
// own faults, seed and trace hash are ignored.
import { judgeAnswer } from '../designer/challenges/judge.ts'
import { findDesignChallenge } from '../designer/challenges/registry.ts'
import { compileDesign } from '../designer/compileDesign.ts'
import type { Design } from '../designer/design.ts'
import { requireDesign } from '../designer/document/readDesign.ts'
import { writeDesign } from '../designer/document/writeDesign.ts'
import { writeLink } from '../runs/links/link.ts'
import { printIntervention } from '../sim/interventions/syntax/print.ts'
import type { Run } from '../sim/run.ts'
import type { LinkResult } from './linkResult.ts'
import * as texts from './texts.ts'

const STATUSES = { solved: 'solved', failed: 'unsolved', invalid: 'altered' } as const

export async function verifyDesign(run: Run, assigned: readonly string[] | null): Promise<LinkResult> {
  const design = requireDesign(run.design)
  const describeRun = async (shown: Run) => ({
    link: (await writeLink(shown, compileDesign(design))).hash,
    interventions: shown.interventions.map(printIntervention),
  })
  const challenge = findDesignChallenge(run.challenge)
  if (!challenge || challenge.isOutage)
    return { status: 'foreign', solved: [], why: texts.designLink, ...(await describeRun(run)) }
  const item = `${run.pattern}/${challenge.id}`
  const wiring = printWiring(design)
  const attempt = {
    design: { item, wiring },
    ...(isUntouchedDesign(run) && { isUntouched: true as const }),
  }
  if (assigned && !assigned.includes(item))
    return { status: 'foreign', solved: [], why: texts.notAssigned(item), ...attempt, ...(await describeRun(run)) }
  const verdict = judgeAnswer(challenge, design)
  return {
    status: STATUSES[verdict.outcome],
    solved: verdict.outcome === 'solved' ? [item] : [],
    why: verdict.why,
    ...attempt,
    ...(verdict.outcome === 'solved' && countChanges(challenge.start, design) <= 1 && { isCommon: true }),
    // The teacher replays the run that decided the mark, with the student's notes.
    ...(await describeRun('run' in verdict ? { ...run, ...verdict.run } : run)),
  }
}

export function isUntouchedDesign(run: Run): boolean {
  const challenge = findDesignChallenge(run.challenge)
  return challenge !== undefined && printWiring(requireDesign(run.design)) === printWiring(challenge.start)
}

function wiringOf(design: Design) {
  const { components, connections } = writeDesign(design)
  return { components: components.map(({ name: _, ...component }) => component), connections }
}

function printWiring(design: Design): string {
  return JSON.stringify(wiringOf(design))
}

/** Counts the fields of components and connections that were added, changed or removed. */
function countChanges(start: Design, answer: Design): number {
  const [before, after] = [fieldsOf(start), fieldsOf(answer)]
  return [...new Set([...before.keys(), ...after.keys()])].filter((key) => before.get(key) !== after.get(key)).length
}

function fieldsOf(design: Design): Map<string, string> {
  const { components, connections = [] } = wiringOf(design)
  return new Map(
    [...components, ...connections].flatMap((part, index) =>
      Object.entries(part).map(([field, value]) => [`${index} ${field}`, JSON.stringify(value)] as const),
    ),
  )
}
