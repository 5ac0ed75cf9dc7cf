// The instance that the user has picked for each node. It outlasts its chart and the edits of the run, but not the run or the step.
import { create } from 'zustand'
import { runEventIn } from '../../../../session/runEvents.ts'
import { useSession } from '../../../../session/store.ts'
import type { NodeSpec } from '../../../../sim/model.ts'
import type { Run } from '../../../../sim/run.ts'
import type { InstanceId } from '../../../../sim/trace.ts'

interface InstancePick {
  readonly instance: InstanceId
  /** The run as it was then, which tells the user's earlier requests from new ones. */
  readonly run: Run
}

const usePicks = create<Readonly<Record<string, InstancePick | undefined>>>()(() => ({}))

/** Another variant can give a node another role, whose instances are not the same. */
const keyOf = ({ id, role }: NodeSpec): string => `${id} ${role}`

export function usePick(node: NodeSpec): InstancePick | undefined {
  return usePicks((picks) => picks[keyOf(node)])
}

/** Without an instance, the node's chart chooses by itself again. */
export function pickInstance(node: NodeSpec, instance: InstanceId | undefined): void {
  const { run } = useSession.getState()
  usePicks.setState({ [keyOf(node)]: instance === undefined || !run ? undefined : { instance, run } })
}

useSession.subscribe((session, before) => {
  const event = runEventIn(session, before)
  if (event === 'opened' || event === 'closed' || session.walkthrough !== before.walkthrough)
    usePicks.setState({}, true)
})
