// The acknowledged writes and the accepted messages that a design has lost, whether or not an objective is about them.
import type { TraceFold } from '../../sim/replay/traceFold.ts'
import type { LocalizedText } from '../../text/localizedText.ts'
import { counted } from '../../text/sentences.ts'
import type { Design } from '../design.ts'
import type { DesignTrace } from '../messages.ts'
import { nodeIdsOf } from '../nodeIds.ts'
import { createWriteTracker, type Finding } from '../objectives/acknowledgedWrites.ts'
import { type Replicas, trackMessages } from '../objectives/lostMessage.ts'

export interface Losses {
  readonly writes: Finding['writes']
  readonly replicas: Replicas
  readonly lostWrites: number
  readonly lostMessages: number
}

export function lossesFold(design: Design): TraceFold<Losses, DesignTrace> {
  const trackWrites = createWriteTracker(design)
  const queues = new Set(design.components.filter(({ kind }) => kind === 'queue').flatMap(nodeIdsOf))
  return {
    start: { writes: {}, replicas: {}, lostWrites: 0, lostMessages: 0 },
    next(before, event, id) {
      const isStored = event.type === 'message.sent' && ['written', 'stored'].includes(event.message.type)
      const isLifecycle = event.type === 'node.crashed' || event.type === 'node.restarted'
      if (!isStored && !isLifecycle && !event.type.startsWith('disk.')) return before
      const { writes, lost: lostWrites = [] } = trackWrites(before.writes, event, id)
      const { replicas, lost: lostMessages = [] } = trackMessages(queues, before.replicas, event, id)
      return {
        writes,
        replicas,
        lostWrites: before.lostWrites + lostWrites.length,
        lostMessages: before.lostMessages + lostMessages.length,
      }
    },
  }
}

export function describeLosses({ lostWrites, lostMessages }: Losses): LocalizedText[] {
  const writes = counted(
    lostWrites,
    ['# acknowledged write was lost', '# acknowledged writes were lost'],
    ['# écriture acquittée a été perdue', '# écritures acquittées ont été perdues'],
  )
  const messages = counted(
    lostMessages,
    ['# queued message was lost', '# queued messages were lost'],
    ['# message en file a été perdu', '# messages en file ont été perdus'],
  )
  return [...(lostWrites > 0 ? [writes] : []), ...(lostMessages > 0 ? [messages] : [])]
}
