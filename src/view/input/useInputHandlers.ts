// The stage's pointer and keyboard handlers. They identify the target of an event and pass it to the dispatcher, the
// gestures or the key commands.
import { type FocusEvent, type KeyboardEvent, type MouseEvent, type PointerEvent, useRef } from 'react'
import type { Point } from '../geometry/boxes.ts'
import type { Targets } from '../geometry/targets.ts'
import { isSameSelection, type Selection, type TopologyPart } from '../selection.ts'
import { centreOf, elementOf, isTear, partOf, pointerPositionOf, toDrawingPoint, toViewportPoint } from './elements.ts'
import type { Gestures } from './gestures.ts'
import { isBundle, type LinkChoice, TOUCH_RADIUS } from './hitTest.ts'
import { commandForKey, type Direction, findNextFocus } from './keyBindings.ts'
import type { KeyCommands } from './keyCommands.ts'
import { createPointerTargets, type PointerTargetOptions } from './pointerTargets.ts'

interface InputHandlerOptions extends PointerTargetOptions {
  readonly keyCommands: KeyCommands
  readonly gestures: Gestures
  onTabStop(part: TopologyPart): void
  /** Opens a menu. `at` is in viewport pixels. */
  onMenu(target: Selection | LinkChoice | null, at: Point): void
  /** If false, a click between several links takes the nearest without asking. */
  readonly offersChoices: boolean
  readonly selectsWithMenu: boolean
}

/**
 * Returns the event handlers for the stage's root element. They set its `data-hovered` attribute to "message" while the
 * pointer is over a message, so that the CSS can change the cursor.
 */
export function useInputHandlers(options: InputHandlerOptions) {
  const { dispatcher, gestures, root, messages, hover, onTabStop, onMenu, offersChoices } = options
  const { targetsAt, toolTargetsAt, setHover } = createPointerTargets(options)
  const onKeyDown = useKeyHandler(options)
  const lastPointerType = useRef('mouse')

  function updateHover(event: PointerEvent<HTMLElement>): void {
    const [target] = isOnStage(event.target) ? toolTargetsAt(event, event.pointerType) : []
    setHover(
      target
        ? { target, at: pointerPositionOf(event), by: event.pointerType === 'touch' ? 'finger' : 'pointer' }
        : null,
    )
  }

  return {
    onPointerDown(event: PointerEvent<HTMLElement>): void {
      lastPointerType.current = event.pointerType
      if (event.pointerType === 'touch') updateHover(event)
      if (isOnStage(event.target) && !isOnDrawingSurface(event.target)) gestures.start(event, partOf(event.target))
    },

    onClick(event: MouseEvent<HTMLElement>): void {
      if (gestures.consumeClick() || !isOnStage(event.target) || isOnDrawingSurface(event.target)) return
      const at = pointerPositionOf(event)
      // `detail` is 0 for a click that did not come from a pointer.
      const targets = event.detail === 0 ? [partOf(event.target)] : toolTargetsAt(event, lastPointerType.current)
      const opensMenu = options.selectsWithMenu && dispatcher.isSelecting
      // A message that happens to pass under a finger is not what it was aiming at.
      const aimedAt = opensMenu && options.isPlaying() ? targets.find((hit) => hit?.kind !== 'message') : undefined
      const target = aimedAt ?? targets[0] ?? null
      const links = targets.filter((candidate) => candidate?.kind === 'link')
      const hasModifier = event.shiftKey || event.ctrlKey || event.metaKey
      const menuAt = event.detail === 0 ? centreOf(event.target as Element) : { x: event.clientX, y: event.clientY }
      const choose = (chosen: Selection | null) =>
        chosen && opensMenu ? onMenu(chosen, menuAt) : dispatcher.applyActiveTool(chosen, at)
      const offersAll = !dispatcher.isSelecting && isBundle(options.layout, links)
      const all = offersAll && { chooseAll: () => dispatcher.applyToLinks(links, at) }
      // The pointer usually rests after a click, and the tooltip would cover what happens next.
      if (event.detail > 0) setHover(null)
      if (hasModifier && target?.kind === 'node') dispatcher.toggleMark(target.id)
      else if (!target && isTear(event.target)) onMenu(null, menuAt)
      else if (offersChoices && target?.kind === 'link' && links.length > 1)
        onMenu({ kind: 'linkChoice', links, choose, ...all }, menuAt)
      else choose(target)
    },

    onContextMenu(event: MouseEvent<HTMLElement>): void {
      if (!isOnStage(event.target)) return
      event.preventDefault()
      // On touch, the long-press gesture has already opened the menu.
      if (lastPointerType.current === 'touch') return
      onMenu(targetsAt(event, lastPointerType.current)[0] ?? null, { x: event.clientX, y: event.clientY })
    },

    onPointerMove(event: PointerEvent<HTMLElement>): void {
      if (event.pointerType === 'touch') return
      const { x, y } = pointerPositionOf(event)
      const hoveredMessage = isOnStage(event.target) ? messages.current.messageAt(x, y, TOUCH_RADIUS) : null
      messages.current.setHovered(hoveredMessage)
      event.currentTarget.dataset.hovered = hoveredMessage === null ? '' : 'message'
      updateHover(event)
    },

    onPointerUp: (event: PointerEvent<HTMLElement>) => event.pointerType === 'touch' && setHover(null),
    onPointerCancel: () => setHover(null),

    onPointerLeave(): void {
      messages.current.setHovered(null)
      setHover(null)
    },

    onKeyDown,

    onFocus(event: FocusEvent<HTMLElement>): void {
      const part = partOf(event.target)
      if (!part) return
      onTabStop(part)
      if (!event.target.matches(':focus-visible')) return
      const at = toDrawingPoint(event.currentTarget, centreOf(elementOf(root.current, part)))
      setHover({ target: part, at, by: 'keyboard' })
    },

    onBlur: () => hover.current()?.by === 'keyboard' && setHover(null),
  }
}

function useKeyHandler(options: InputHandlerOptions) {
  const { dispatcher, keyCommands, layout, root, messages, onMenu, selectsWithMenu } = options
  /** The last target of an arrow key. For a link, `a` is the end that the focus came from. */
  const lastArrowTarget = useRef<TopologyPart | null>(null)

  function moveFocusByArrow(part: TopologyPart, direction: Direction): void {
    const from =
      lastArrowTarget.current && isSameSelection(toTopologyOrder(lastArrowTarget.current, layout), part)
        ? lastArrowTarget.current
        : part
    const next = findNextFocus(from, direction, layout.nodes, layout.links)
    if (next === null) return
    lastArrowTarget.current = next
    elementOf(root.current, toTopologyOrder(next, layout))?.focus()
  }

  // Opens the menu at the selected message, or otherwise at the centre of the focused element.
  function openMenuByKey(part: TopologyPart): void {
    const target = keyCommands.targetOf(part)
    const position = target.kind === 'message' ? messages.current.positionOf(target.id) : null
    const centre = centreOf(elementOf(root.current, part))
    onMenu(target, position && root.current ? toViewportPoint(root.current, position) : centre)
  }

  return (event: KeyboardEvent<HTMLElement>): void => {
    const part = partOf(event.target)
    const command = part && commandForKey(event, part.kind)
    if (!part || !command || (command.type === 'cancel' && keyCommands.isIdle())) return
    event.preventDefault()
    event.stopPropagation()
    if (command.type === 'move') moveFocusByArrow(part, command.direction)
    else if (command.type === 'menu') openMenuByKey(part)
    else if (command.type === 'applyTool' && selectsWithMenu && dispatcher.isSelecting) openMenuByKey(part)
    else keyCommands.run(command.type, part)
  }
}

/**
 * False inside a `data-controls` element, such as the tool bar, whose events the stage ignores. The surface for drawing
 * partitions always counts as part of the stage.
 */
function isOnStage(target: EventTarget): boolean {
  return target instanceof Element && (target.closest('[data-controls]') === null || isOnDrawingSurface(target))
}

/** True on the surface for drawing partitions, which handles its own pointer events. */
function isOnDrawingSurface(target: EventTarget): boolean {
  return target instanceof Element && target.closest('[data-drawing-surface]') !== null
}

/** Puts a link's ends in the order used by the topology. */
function toTopologyOrder(part: TopologyPart, { links }: Targets): TopologyPart {
  if (part.kind === 'node') return part
  const { a, b } = links.find((link) => link.a === part.b && link.b === part.a) ?? part
  return { kind: 'link', a, b }
}
