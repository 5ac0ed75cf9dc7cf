// The Overview: the pattern's picture, or the network if there is no picture to show.
import { usePicture } from '../../display/picture/usePicture.ts'
import { LoadingMessage } from '../../ui/lazy/LoadingMessage.tsx'
import { LazyStageArea } from './LazyStageArea.ts'
import { LabPicture } from './picture/LabPicture.tsx'
import type { StageAreaProps } from './StageArea.tsx'

export function OverviewArea(props: StageAreaProps) {
  const picture = usePicture(props.side)
  if (picture === 'loading') return <LoadingMessage isOverlay still={props.run.pattern} />
  return picture ? <LabPicture {...props} picture={picture} /> : <LazyStageArea {...props} />
}
