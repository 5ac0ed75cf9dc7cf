// On the network, highlights each channel that is being recorded, along the half of the link next to its receiver.
import type { OverlayProps, StageOverlay } from '../../../pattern-api/drawing.ts'
import type { SnapshotSettings } from '../parameters.ts'
import { bankFields } from '../protocol/bank.ts'

function RecordedChannels({ snapshot, places, settings }: OverlayProps<SnapshotSettings>) {
  if (!settings.recordChannels) return null
  return Object.values(snapshot.nodes).flatMap((bank) =>
    (bankFields.of(bank).openChannels ?? []).map((sender) => {
      const from = places.get(sender)
      const to = places.get(bank.id)
      if (!from || !to) return null
      const d = `M${(from.x + to.x) / 2} ${(from.y + to.y) / 2}L${to.x} ${to.y}`
      return <path key={`${sender} ${bank.id}`} d={d} stroke="var(--tone-good)" strokeWidth={12} opacity={0.35} />
    }),
  )
}

export const overlay: StageOverlay<SnapshotSettings> = { Behind: RecordedChannels }
