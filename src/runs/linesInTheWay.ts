// In a story's “what if?”, the user's fault is added to the story's own. Only the lines that cannot go with it are dropped.
import { type Intervention, startTime } from '../sim/intervention.ts'
import { expandHosts } from '../sim/interventions/hosts.ts'
import type { NodeSpec } from '../sim/model.ts'
import { ends } from './takeOver.ts'

/** Of two such faults on a node, or on the whole system, only the later one applies. */
const EXCLUSIVE = ['traffic', 'slow', 'diskSlow', 'drift', 'fail']

/** Returns the lines of `script` that would end or replace one of the faults in `added` while it lasts. */
export function linesInTheWay(
  script: readonly Intervention[],
  added: readonly Intervention[],
  nodes: readonly NodeSpec[],
): Intervention[] {
  const own = added.flatMap((line) => expandHosts(line, nodes))
  const undoes = (line: Intervention, fault: Intervention) =>
    startTime(line) > startTime(fault) &&
    startTime(line) < endOf(fault, own) &&
    (ends(line, fault) || replaces(line, fault))
  return script.filter((line) => expandHosts(line, nodes).some((part) => own.some((fault) => undoes(part, fault))))
}

function replaces(line: Intervention, fault: Intervention): boolean {
  if (line.kind === 'partition' && fault.kind === 'partition') return sidesOf(line.groups) !== sidesOf(fault.groups)
  return line.kind === fault.kind && EXCLUSIVE.includes(line.kind) && nodeOf(line) === nodeOf(fault)
}

const sidesOf = (groups: readonly (readonly string[])[]) =>
  groups
    .map((group) => group.toSorted())
    .sort()
    .join('|')

const nodeOf = (line: Intervention) => ('node' in line ? line.node : undefined)

/** The loss of a disk comes with its own restart. */
function endOf(fault: Intervention, own: readonly Intervention[]): number {
  const repair = own.find((line) => ends(line, fault))
  return repair ? startTime(repair) : (('to' in fault ? fault.to : undefined) ?? Number.POSITIVE_INFINITY)
}
