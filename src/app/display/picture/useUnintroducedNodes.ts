// A story's step may hide a node that it has not introduced yet. Its “what if?” does too, unless the node gets a part to play.
import { useMemo } from 'react'
import { captions } from '../../../session/playback/playback.ts'
import type { WhatIf } from '../../../session/state.ts'
import { useSession } from '../../../session/store.ts'
import { useAtPlayhead } from '../playback/useFrame.ts'
import { findUnmentioned } from './findUnmentioned.ts'

/** A node does not vanish again while an edit's captions are being computed. */
const stillHidden = new WeakMap<WhatIf, readonly string[]>()

/** Returns undefined outside a “what if?”. */
export function useUnintroducedNodes(): readonly string[] | undefined {
  const whatIf = useSession(({ opening }) => opening.whatIf)
  const ids = useAtPlayhead(() => {
    const { run, topology } = useSession.getState()
    if (!whatIf?.hides || !run || !topology) return ''
    const hidden = findUnmentioned(stillHidden.get(whatIf) ?? whatIf.hides, topology, run.interventions, captions())
    stillHidden.set(whatIf, hidden)
    return hidden.join()
  })
  return useMemo(() => (ids ? ids.split(',') : undefined), [ids])
}
