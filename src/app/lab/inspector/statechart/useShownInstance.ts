import { useEffect, useState } from 'react'
import { newInterventions } from '../../../../session/edits.ts'
import { useSession } from '../../../../session/store.ts'
import type { NodeSpec } from '../../../../sim/model.ts'
import type { InstanceId } from '../../../../sim/trace.ts'
import { useFrame } from '../../../display/playback/useFrame.ts'
import { useOwnRequest } from '../../ownRequest/ownRequest.ts'
import { changeAt } from '../indexes/instances.ts'
import { type Candidates, type Choice, chooseInstance } from './chooseInstance.ts'
import { pickInstance, usePick } from './picks.ts'

/** How long an instance's end stays on screen during playback. */
const END_SHOWN_MS = 1500

const CHOICE_FIELDS = ['t', 'playing', 'own', 'shown', 'isSpent'] as const

interface ShownInstance {
  readonly shown: InstanceId | undefined
  readonly isPicked: boolean
  /** Picks an instance or, without one, lets the chart choose again. */
  pick(instance: InstanceId | undefined): void
}

/** Returns the instance of `node` to show at the playhead. */
export function useShownInstance(node: NodeSpec, candidates: Candidates): ShownInstance {
  const { changes, byOperation, byMessage } = candidates.index
  const { t, playing } = useFrame()
  const lastChangeOf = (id: InstanceId | undefined) => (id === undefined ? undefined : changeAt(changes.get(id), t))
  const serving = useOwnRequest(({ followed: { operation, messages } }) => {
    const started = [...messages.keys()].flatMap((id) => byMessage.get(id) ?? [])
    return operation && (byOperation.get(operation.id) ?? started[0])
  })
  const own = lastChangeOf(serving)?.instance
  const picked = usePickedInstance(node, own)
  const [before, remember] = useState<Choice>()
  const choice = picked === undefined ? chooseInstance(candidates, { t, playing, own }, before) : undefined
  if (CHOICE_FIELDS.some((field) => choice?.[field] !== before?.[field])) remember(choice)
  const last = lastChangeOf(choice?.shown)
  const ended = playing && last?.isEnd ? last.instance : undefined
  useEffect(() => {
    if (ended === undefined) return
    const timer = setTimeout(() => remember((latest) => latest && { ...latest, isSpent: true }), END_SHOWN_MS)
    return () => clearTimeout(timer)
  }, [ended])
  return {
    shown: picked ?? choice?.shown,
    isPicked: picked !== undefined,
    pick: (instance) => pickInstance(node, instance),
  }
}

/** A pick ends once the node serves a request that the user has sent since. `own` is the instance that serves the latest. */
function usePickedInstance(node: NodeSpec, own: InstanceId | undefined): InstanceId | undefined {
  const pick = usePick(node)
  const line = useOwnRequest((request) => request.line)
  useEffect(() => {
    const { run } = useSession.getState()
    if (pick && line && run && own !== undefined && newInterventions(pick.run, run).includes(line))
      pickInstance(node, undefined)
  }, [node, pick, line, own])
  return pick?.instance
}
