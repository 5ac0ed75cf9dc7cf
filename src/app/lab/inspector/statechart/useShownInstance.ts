import { useEffect, useState } from 'react'
import type { InstanceId } from '../../../../sim/trace.ts'
import { useFrame } from '../../../display/playback/useFrame.ts'
import { useOwnRequest } from '../../ownRequest/ownRequest.ts'
import { changeAt } from '../indexes/instances.ts'
import { type Candidates, type Choice, chooseInstance } from './chooseInstance.ts'

/** How long an instance's end stays on screen during playback. */
const END_SHOWN_MS = 1500

const CHOICE_FIELDS = ['t', 'playing', 'own', 'shown', 'isSpent'] as const

/** Returns the instance to show at the playhead, and a function with which the user picks another. */
export function useShownInstance(candidates: Candidates): [InstanceId | undefined, (picked: InstanceId) => void] {
  const { changes, byOperation } = candidates.index
  const { t, playing } = useFrame()
  const lastChangeOf = (id: InstanceId | undefined) => (id === undefined ? undefined : changeAt(changes.get(id), t))
  const operation = useOwnRequest(({ followed }) => followed.operation?.id)
  const own = operation === undefined ? undefined : lastChangeOf(byOperation.get(operation))?.instance
  const [before, remember] = useState<Choice>()
  const choice = chooseInstance(candidates, { t, playing, own }, before)
  if (CHOICE_FIELDS.some((field) => choice[field] !== before?.[field])) remember(choice)
  const last = lastChangeOf(choice.shown)
  const ended = playing && last?.isEnd ? last.instance : undefined
  useEffect(() => {
    if (ended === undefined) return
    const timer = setTimeout(() => remember((latest) => latest && { ...latest, isSpent: true }), END_SHOWN_MS)
    return () => clearTimeout(timer)
  }, [ended])
  return [choice.shown, (shown) => remember({ ...choice, shown, isPicked: true })]
}
