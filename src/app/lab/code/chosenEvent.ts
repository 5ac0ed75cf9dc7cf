// The handled event that the user chose to see in the editor. Without one, the editor follows the playhead.
import { create } from 'zustand'
import type { CodeQuery, HandledEvent } from '../../../runs/code/handledEvent.ts'
import { pauseAt, playhead, usePlayback } from '../../../session/playback/playback.ts'
import { useSession } from '../../../session/store.ts'
import { queryCode } from './queryCode.ts'

interface ChosenEvent {
  readonly chosen: HandledEvent | null
  /** The node whose events are shown. It may belong to an earlier run. */
  readonly node: string | null
  /** True while the Debug tab is on screen. It prints the event's messages and records, so other panels only name them. */
  readonly isDetailed: boolean
}

export const useChosenEvent = create<ChosenEvent>()(() => ({ chosen: null, node: null, isDetailed: false }))

/** The latest choice, and where the playhead was (µs). Several events can share one instant. */
let choice: { atUs: number } | null = null

/** With `seeks`, also pauses at the event. */
export async function chooseEvent(query: CodeQuery, { seeks = false } = {}): Promise<void> {
  const own = { atUs: playhead() }
  choice = own
  // On a failure, the editor goes back to the playhead, whose own query reports it.
  const chosen = await queryCode(query).catch(() => null)
  if (choice !== own) return
  if (!chosen) return forgetChoice()
  if (seeks) {
    choice = null
    pauseAt(chosen.t)
    choice = { atUs: playhead() }
  }
  useChosenEvent.setState({ chosen, node: chosen.node })
}

export function chooseNode(node: string): void {
  forgetChoice()
  useChosenEvent.setState({ node })
}

function forgetChoice(): void {
  choice = null
  useChosenEvent.setState({ chosen: null })
}

// A choice lasts until the user plays or moves the playhead. One that was made during playback outlasts the pause.
usePlayback.subscribe(({ playing }, before) => {
  if (!choice) return
  if (before.playing) choice.atUs = playhead()
  else if (playing || playhead() !== choice.atUs) forgetChoice()
})

useSession.subscribe(({ run }, before) => {
  if (run !== before.run) forgetChoice()
})
