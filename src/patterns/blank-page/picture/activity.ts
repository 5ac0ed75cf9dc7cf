// What the picture needs to know, beyond the nodes' current fields.
import type { SceneProps } from '../../../drawing/moment.ts'
import { fieldsOf } from '../../../pattern-api/evidence.ts'
import type { Json } from '../../../sim/json.ts'
import { isAlive } from '../../../sim/replay/nodeSnapshot.ts'
import type { TraceFold } from '../../../sim/replay/traceFold.ts'
import type { OperationCompleted } from '../../../sim/trace.ts'
import type { BlankSettings } from '../parameters.ts'

export interface Activity {
  /** The most fields that a node has shown so far. A node keeps their room when it crashes. */
  readonly fieldCount: number
  /** How each client's latest operation ended. */
  readonly results: Readonly<Record<string, OperationCompleted>>
}

export type Props = SceneProps<Activity, BlankSettings>

export const activityFold: TraceFold<Activity> = {
  start: { fieldCount: 0, results: {} },
  next: (activity, event) => {
    if (event.type === 'operation.completed')
      return { ...activity, results: { ...activity.results, [event.client]: event } }
    const fieldCount = event.type === 'node.context' ? Object.keys(event.changes.shown ?? {}).length : 0
    return fieldCount > activity.fieldCount ? { ...activity, fieldCount } : activity
  },
}

/** The fields that the program shows. A node that has crashed has lost them. */
export function shownOf({ snapshot }: Props, id: string): Readonly<Record<string, Json | undefined>> {
  const node = snapshot.nodes[id]
  return isAlive(node?.status) ? fieldsOf(node?.context.shown ?? null) : {}
}

/** The state that the program has given to a node, if any. */
export function ownStateOf({ snapshot }: Props, id: string): string | undefined {
  const node = snapshot.nodes[id]
  return isAlive(node?.status) && node?.state !== 'running' ? node?.state : undefined
}

export const holdsLock = ({ snapshot }: Props, client: string): boolean => snapshot.nodes[client]?.state === 'holding'
