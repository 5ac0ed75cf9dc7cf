// In a story's “what if?”, the user's fault is added to the story's own. Only the lines that cannot go with it are dropped.
import { type Intervention, startTime } from '../sim/intervention.ts'
import { ends, endTime } from '../sim/interventions/activeFaults.ts'
import { expandHosts } from '../sim/interventions/hosts.ts'
import type { NodeSpec } from '../sim/model.ts'

/** Of two such faults on a node, or on the whole system, only the later one applies. */
const EXCLUSIVE = ['traffic', 'slow', 'diskSlow', 'drift', 'fail']

/** Returns the lines of `script` that would end or replace one of the faults in `added` while it lasts. */
export function linesInTheWay(
  script: readonly Intervention[],
  added: readonly Intervention[],
  nodes: readonly NodeSpec[],
): Intervention[] {
  const own = added.flatMap((line) => expandHosts(line, nodes))
  // The loss of a disk comes with its own restart, which ends it.
  const isDuring = (line: Intervention, fault: Intervention) =>
    startTime(line) > startTime(fault) && startTime(line) < endTime(fault, own)
  const isInTheWay = (line: Intervention) => own.some((fault) => isDuring(line, fault) && undoes(line, fault))
  return script.filter((line) => expandHosts(line, nodes).some(isInTheWay))
}

function undoes(line: Intervention, fault: Intervention): boolean {
  // A partition with the same sides ends the user's, but nothing changes.
  if (line.kind === 'partition' && fault.kind === 'partition') return sidesOf(line.groups) !== sidesOf(fault.groups)
  const replaces = line.kind === fault.kind && EXCLUSIVE.includes(line.kind) && nodeOf(line) === nodeOf(fault)
  return replaces || ends(line, fault)
}

const sidesOf = (groups: readonly (readonly string[])[]) =>
  groups
    .map((group) => group.toSorted())
    .sort()
    .join('|')

const nodeOf = (line: Intervention) => ('node' in line ? line.node : undefined)
