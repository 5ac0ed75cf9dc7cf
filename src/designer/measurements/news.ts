// Picks out the events of a design that may deserve a caption.
import type { NodeContext, TraceEvent } from '../../sim/trace.ts'
import type { LocalizedText } from '../../text/localizedText.ts'
import { mention } from '../../text/mentions.ts'
import type { Design } from '../design.ts'
import type { DesignTrace } from '../messages.ts'
import { type Cause, isFailure } from '../messages.ts'
import { componentsByNode } from '../nodeIds.ts'
import { designFields } from '../shownFields.ts'
import { CHANGES, FAILURES } from './captionTexts.ts'

export interface News {
  /** News with the same key is told once. */
  readonly key: string
  readonly says: LocalizedText
}

const NONE: readonly News[] = []
const LONG_QUEUE = 20
const LONG_BACKLOG = 100

export function createNewsReader(design: Design): (event: TraceEvent<DesignTrace>) => readonly News[] {
  const components = componentsByNode(design)
  // Only a node can be mentioned, and a component with several replicas is not one.
  const nameOf = (id: string) =>
    components.has(id) ? mention(id) : (design.components.find((component) => component.id === id)?.name ?? id)
  const failure = (cause: Cause, at: string): News => ({ key: `${cause} ${at}`, says: FAILURES[cause](nameOf(at)) })

  function changesIn(event: NodeContext): News[] {
    const { node } = event
    const { openBreakers = [], avoided = [], deadLetters = 0, queued = 0, messages = 0 } = designFields.changedBy(event)
    const id = components.get(node)?.id ?? node
    return [
      ...openBreakers.map((target) => failure('breaker', target)),
      ...avoided.map((one) => ({ key: `avoided ${one}`, says: CHANGES.avoided(mention(one)) })),
      // Only the first queue to fill is news: those of its callers follow from it.
      queued >= LONG_QUEUE && { key: 'saturated', says: CHANGES.saturated(mention(node)) },
      messages >= LONG_BACKLOG && { key: `backlog ${id}`, says: CHANGES.backlog(nameOf(id)) },
      deadLetters !== 0 && { key: `dead letter ${id}`, says: CHANGES.deadLetter(nameOf(id)) },
    ].filter((news) => news !== false)
  }

  return (event) => {
    if (event.type === 'node.context') return changesIn(event)
    const result = event.type === 'operation.completed' ? event.value : null
    return result !== null && isFailure(result) ? [failure(result.cause, result.at)] : NONE
  }
}
