// Adds faults to the steps of every story. The story must only lose the lines that cannot go with them, and the answer must
// say what happened.
import { expect, test } from 'vitest'
import { describeWhatIf } from '../../src/impact/whatIf.ts'
import type { Pattern } from '../../src/pattern-api/definePattern.ts'
import { stepRun } from '../../src/pattern-api/initialRuns.ts'
import { resolveSettings } from '../../src/pattern-api/settings.ts'
import { loadPattern } from '../../src/patterns/loadPattern.ts'
import { registry } from '../../src/patterns/registry.ts'
import { checkRun } from '../../src/runs/checkRun.ts'
import { addInterventions, validateEdit } from '../../src/session/edits.ts'
import { linesTakenOver } from '../../src/session/linesTakenOver.ts'
import type { SessionState } from '../../src/session/state.ts'
import { type Intervention, startTime } from '../../src/sim/intervention.ts'
import { faultsAt } from '../../src/sim/interventions/activeFaults.ts'
import { expandAllHosts } from '../../src/sim/interventions/hosts.ts'
import { printIntervention } from '../../src/sim/interventions/syntax/print.ts'
import type { NodeSpec } from '../../src/sim/model.ts'
import type { Run } from '../../src/sim/run.ts'
import { US_PER_MS } from '../../src/sim/time.ts'
import { sample, sampleSize } from '../tools/level.ts'

const SLOWDOWN = 7.7

function faultsOn(node: string, nodes: readonly NodeSpec[], t: number): Intervention[] {
  const others = nodes.map(({ id }) => id).filter((id) => id !== node)
  return [
    { kind: 'crash', node, at: t },
    { kind: 'slow', node, factor: SLOWDOWN, from: t },
    { kind: 'partition', groups: [[node], others], at: t },
  ]
}

const sidesOf = (groups: readonly (readonly string[])[]) => JSON.stringify(groups.map((side) => side.toSorted()).sort())

/** Asks the simulator's own rules whether the fault holds at every later line. */
function lasts(fault: Intervention, script: readonly Intervention[], nodes: readonly NodeSpec[]): boolean {
  const lines = expandAllHosts(script, nodes)
  return lines.every((line) => {
    if (startTime(line) <= startTime(fault)) return true
    const { slow, partition } = faultsAt(lines, startTime(line))
    if (fault.kind === 'slow') return slow[fault.node] === SLOWDOWN
    if (fault.kind === 'partition') return sidesOf(partition ?? []) === sidesOf(fault.groups)
    return !(fault.kind === 'crash' && line.kind === 'restart' && line.node === fault.node)
  })
}

function whatIfsOf(pattern: Pattern, story: Run, t: number) {
  const { variant, parameters, seed } = story
  const topology = pattern.topology(resolveSettings(pattern, variant, parameters), variant, seed)
  const { nodes } = topology
  const session = { run: story, pattern, topology, opening: { whatIf: { story } } } as SessionState
  return nodes
    .slice(0, 8)
    .flatMap(({ id }) => faultsOn(id, nodes, t))
    .flatMap((fault) => {
      const inTheWay = linesTakenOver([fault], session)
      const interventions = story.interventions.filter((line) => !inTheWay.includes(line))
      const edit = validateEdit(story, addInterventions(fault)({ ...story, interventions }), pattern)
      // The node is already down, or has not joined.
      if ('problems' in edit) return []
      const dropped = story.interventions.filter((line) => !edit.run.interventions.includes(line))
      return { story, nodes, fault, run: edit.run, dropped }
    })
}

const loaded = await Promise.all(registry.map(({ id }) => loadPattern(id)))
const patterns = loaded.flatMap((pattern) => (pattern?.walkthroughs?.length ? pattern : []))

test.for(patterns.map((pattern, turn) => ({ id: pattern.card.id, pattern, turn })))(
  'a fault is added to those of the stories of $id',
  { tags: ['long'] },
  ({ pattern, turn }) => {
    const whatIfs = (pattern.walkthroughs ?? []).flatMap((walkthrough) =>
      sample([...walkthrough.steps.entries()], 2, turn).flatMap(([index, { fromMs = 0 }]) =>
        whatIfsOf(pattern, stepRun(pattern, walkthrough, index), fromMs * US_PER_MS + 1),
      ),
    )
    expect(whatIfs).not.toEqual([])
    for (const { nodes, fault, run, dropped } of whatIfs) {
      expect(lasts(fault, run.interventions, nodes), printIntervention(fault)).toBe(true)
      const needless = dropped.filter((line) => {
        const interventions = [line, ...run.interventions]
        return checkRun({ ...run, interventions }, pattern).length === 0 && lasts(fault, interventions, nodes)
      })
      expect(needless.map(printIntervention), printIntervention(fault)).toEqual([])
    }
    const cancelling = whatIfs.filter(({ dropped }) => dropped.length > 0)
    for (const { story, run } of cancelling.slice(0, sampleSize(turn % 6 === 0 ? 1 : 0, 2)))
      expect(describeWhatIf(story, run, pattern).says.en).toMatch(/\. Your change cancels \w.+\.$/)
  },
)

/** What is left of an answer without these says what happened. */
const LEVEL_OR_NOTE = /[^.]*(?:the system (?:is|ends)|Your change cancels|but not its last status)(?:[^.]|\.\d)*\./gi

test.for(patterns.map((pattern, turn) => ({ id: pattern.card.id, pattern, turn })))(
  'a crash in each story of $id is answered with more than a level',
  { tags: ['long'] },
  ({ pattern, turn }) => {
    for (const walkthrough of pattern.walkthroughs ?? [])
      for (const index of sample([1, walkthrough.steps.length - 2], 1, turn)) {
        const story = stepRun(pattern, walkthrough, index)
        const whatIfs = whatIfsOf(pattern, story, (walkthrough.steps[index]?.fromMs ?? 0) * US_PER_MS + 1)
        const crash = whatIfs.findLast(({ fault }) => fault.kind === 'crash')
        if (!crash) throw new Error(`No node can crash in ${walkthrough.id}.`)
        const { says } = describeWhatIf(story, crash.run, pattern)
        const answer = `${walkthrough.id}, ${printIntervention(crash.fault)}: ${says.en}`
        expect(says.en.replace(LEVEL_OR_NOTE, '').trim(), answer).not.toBe('')
        expect(says.en + says.fr, answer).not.toMatch(/@|undefined/)
      }
  },
)
