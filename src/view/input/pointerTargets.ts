// Works out what the pointer is on, and highlights it.
import type { MouseEvent, RefObject } from 'react'
import type { Targets } from '../geometry/targets.ts'
import type { Observable } from '../observable.ts'
import type { Selection } from '../selection.ts'
import { elementOf, isTear, partOf, pointerPositionOf } from './elements.ts'
import { MESSAGE_RADIUS_OVER_NODE } from './gestures.ts'
import { nearestLinks, nodeAt, TIE_MARGINS, TOUCH_RADIUS } from './hitTest.ts'
import type { MessageLayer } from './messageLayer.ts'
import type { Dispatcher } from './tools/dispatcher.ts'
import type { Hover } from './tools/usePreview.ts'

export interface PointerTargetOptions {
  readonly dispatcher: Dispatcher
  readonly layout: Targets
  readonly root: RefObject<HTMLElement | null>
  readonly messages: RefObject<MessageLayer>
  /** The target under the pointer or with keyboard focus. */
  readonly hover: Observable<Hover | null>
  isPlaying(): boolean
}

export function createPointerTargets({ dispatcher, layout, root, messages, hover, isPlaying }: PointerTargetOptions) {
  /**
   * Returns what is under the pointer, most likely first: a message, a node, then the nearest links. A message needs a
   * closer hit when it is over a node. A partition's tear hides the links and messages under it.
   */
  function targetsAt(event: MouseEvent<HTMLElement>, pointerType: string): Selection[] {
    const point = pointerPositionOf(event)
    const part = partOf(event.target)
    // The element under the pointer may be a node's name, label, badge or crown.
    const node = nodeAt(layout, point) ?? (part?.kind === 'node' ? part : null)
    if (!node && isTear(event.target)) return []
    const id = messages.current.messageAt(point.x, point.y, node ? MESSAGE_RADIUS_OVER_NODE : TOUCH_RADIUS)
    const links = nearestLinks(layout, point, TIE_MARGINS[pointerType === 'touch' ? 'touch' : 'mouse'])
    const message: Selection | null = id === null ? null : { kind: 'message', id }
    // A link that is drawn only while it has a fault is not in the layout.
    const others = links.length > 0 ? links : [part]
    return [message, node, ...others].filter((target) => target !== null)
  }

  /** Like `targetsAt`, but prefers the targets of the active tool, so that cutting a link near a message works. */
  function toolTargetsAt(event: MouseEvent<HTMLElement>, pointerType: string): Selection[] {
    const targets = targetsAt(event, pointerType)
    const usable = targets.filter(dispatcher.actsOn)
    // A message that happens to be arriving at a node is not what the user was aiming at.
    if (isPlaying() && !dispatcher.isSelecting && usable[1]?.kind === 'node') return usable.slice(1)
    return usable.length > 0 ? usable : targets.slice(0, 1)
  }

  function setHover(next: Hover | null): void {
    const [before, after] = [hover.current(), next].map((hovered) =>
      hovered?.target.kind === 'link' ? elementOf(root.current, hovered.target) : undefined,
    )
    // CSS's :hover would highlight the topmost link rather than the nearest.
    before?.removeAttribute('data-hovered')
    after?.setAttribute('data-hovered', 'true')
    hover.set(next)
  }

  return { targetsAt, toolTargetsAt, setHover }
}
