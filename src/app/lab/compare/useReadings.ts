import { useMemo } from 'react'
import type { Side } from '../../../session/side.ts'
import { createFoldCache } from '../../../sim/replay/traceFold.ts'
import type { Frame } from '../../../view/frame.ts'
import { createMomentBuilder } from '../../../view/picture/moment.ts'
import { usePicture } from '../../display/picture/usePicture.ts'
import { useMessages } from '../../ui/i18n/messages.ts'
import type { SideData } from './differences.ts'

const NO_READINGS: SideData['readings'] = []

/** Returns the numbers that a side's picture shows at this frame. */
export function useReadings(side: Side, frame: Frame): SideData['readings'] {
  const { language: lang } = useMessages()
  const picture = usePicture(side)
  const { pattern, topology, settings, run, outdated } = side.useStore()
  const variant = run?.variant ?? ''
  // A learner's program or an earlier run need not have the trace that the picture expects.
  const isReadable = run?.program === undefined && !outdated
  const readAt = useMemo(() => {
    if (picture === 'loading' || !picture?.readings || !picture.fold || !pattern || !topology) return null
    const { readings } = picture
    const foldUpTo = createFoldCache(picture.fold(settings, variant))
    const subject = { patternStyles: pattern, topology, settings, variant, lang }
    const momentOf = createMomentBuilder({ ...subject, highlighted: [], hidden: [], reducesMotion: true })
    return (at: Frame) => readings(momentOf(at, foldUpTo(at.events, at.snapshot.index)))
  }, [picture, pattern, topology, settings, variant, lang])
  return useMemo(() => (readAt && isReadable ? readAt(frame) : NO_READINGS), [readAt, isReadable, frame])
}
