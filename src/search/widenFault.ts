// A design may have to survive faults that strike several replicas together, which no single random fault does.
import { rollingRestart } from '../designer/control/rollout.ts'
import { requireDesign } from '../designer/document/readDesign.ts'
import type { Intervention } from '../sim/intervention.ts'
import type { Topology } from '../sim/model.ts'
import type { Run } from '../sim/run.ts'

/** Extends a fault on one replica to its whole component if it is slow, to its zone, or to a rolling restart. */
export function widenFault(faults: readonly Intervention[], { design }: Run, { nodes }: Topology): Intervention[] {
  const [fault] = faults
  const victim = nodes.find(({ id }) => fault && 'node' in fault && id === fault.node)
  if (!fault || !victim) return []
  if (fault.kind === 'kill') return rollingRestart(requireDesign(design), fault.at)
  const { zone, line } = victim
  if (fault.kind === 'crash' && zone) return faults.map((one) => ({ ...one, node: zone }))
  const replicas = nodes.filter((node) => node.line === line)
  return fault.kind === 'slow' && replicas.length > 1 ? replicas.map(({ id }) => ({ ...fault, node: id })) : []
}
