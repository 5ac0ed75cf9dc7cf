// The interactive layer on top of a picture. It puts a button over each node and link that the picture has drawn, and
// handles their input in the same way as the stage.
import { groups } from 'd3-array'
import { useMemo, useRef } from 'react'
import { pathThrough } from '../../../../drawing/canvas/primitives.ts'
import { TearTarget } from '../../../../view/input/partition/TearTarget.tsx'
import { type ToolInputProps, useToolInput } from '../../../../view/input/useToolInput.tsx'
import { displayedNode } from '../../../../view/patternStyles.ts'
import { isSameSelection, type TopologyPart } from '../../../../view/selection.ts'
import type { DescriptionContext } from '../../../../view/stage/describeStage.ts'
import { describeLink, describeNode } from '../../../../view/stage/nodes/labelTexts.ts'
import { ChartMark } from '../../../../view/statechart/ChartMark.tsx'
import css from '../../../display/picture/PictureLayer.module.css'
import {
  createMessageLayer,
  type MarkedBox,
  type MarkedLink,
  usePictureMarks,
} from '../../../display/picture/pictureMarks.ts'
import type { DrawnPicture } from '../../../display/picture/SidePicture.tsx'
import { ClockHandles } from './ClockHandles.tsx'
import { findTargets } from './pictureTargets.ts'
import { useEarlyTap } from './useEarlyTap.ts'
import { ZoneButtons } from './ZoneButtons.tsx'

interface Props {
  /** The accessible name. */
  readonly name: string
  readonly drawn: DrawnPicture
  readonly controls: ToolInputProps
  readonly context: DescriptionContext
}

export function PictureLayer({ name, drawn, controls, context }: Props) {
  const { frame, width, height } = drawn
  const { topology, patternStyles, texts, lang, nameOf } = context
  const { snapshot, faults } = frame
  const { selection, markedNodes, chartedNodes, tool } = controls
  const marks = usePictureMarks(drawn.marks)
  const targets = useMemo(() => findTargets(marks, topology), [marks, topology])
  const root = useRef<HTMLDivElement>(null)
  const messages = useMemo(() => ({ current: createMessageLayer(drawn.marks) }), [drawn.marks])
  const input = useToolInput(controls, {
    patternStyles,
    root,
    width,
    height,
    layout: targets,
    messages,
    partition: faults.partition,
  })
  useEarlyTap(root, controls, targets.nodes.size > 0)
  const buttonProps = (part: TopologyPart) => ({
    role: 'button',
    tabIndex: isSameSelection(input.tabStop, part) ? 0 : -1,
    'aria-pressed': isSameSelection(selection, part),
  })
  return (
    <div ref={root} className={css.layer} data-tool={tool.kind} {...input.handlers}>
      {targets.nodes.size > 0 && (
        <svg className={css.targets} role="application" aria-label={name} aria-describedby={input.keyboardHelpId}>
          {groups(targets.links, ({ a, b }) => `${a} ${b}`).map(([key, routes]) => {
            // A link that is drawn along several routes is still one button.
            const { a, b } = routes[0] as MarkedLink
            const path = routes.map(({ points }) => pathThrough(points)).join('')
            return (
              <g
                key={key}
                className={css.link}
                data-a={a}
                data-b={b}
                aria-label={describeLink(faults, a, b, texts, nameOf)}
                {...buttonProps({ kind: 'link', a, b })}
              >
                {routes.some(({ isHidden }) => !isHidden) && <path className={css.hitArea} d={path} />}
                <path className={css.outline} d={path} />
              </g>
            )
          })}
          {marks.tear.length > 0 && <TearTarget tear={marks.tear} />}
          {[...targets.nodes.values()].map((box) => {
            const { id, role } = box
            const node = displayedNode(patternStyles, box, snapshot)
            return (
              <g
                key={id}
                className={css.node}
                data-node={id}
                data-status={node?.status}
                data-marked={markedNodes.includes(id)}
                aria-label={
                  node ? describeNode(node, nameOf(id), role, faults, patternStyles, texts, lang) : nameOf(id)
                }
                {...buttonProps({ kind: 'node', id })}
              >
                <rect className={css.outline} {...outlineOf(box, 4)} />
                {chartedNodes?.includes(id) && (
                  <ChartMark outline={outlineOf(box, 1)} hasRing={!node || node.status === 'up'} />
                )}
                {box.labels?.map((label) => (
                  <rect key={`${label.x} ${label.y}`} className={css.label} {...outlineOf(label, 2)} />
                ))}
              </g>
            )
          })}
        </svg>
      )}
      <ZoneButtons boxes={marks.boxes} context={context} onMenu={controls.onMenu} />
      <ClockHandles boxes={marks.boxes} context={context} controls={controls} />
      {input.feedback}
    </div>
  )
}

/** Returns the attributes of a rounded rectangle that surrounds the box at a distance of `gap` px. */
function outlineOf({ x, y, halfWidth, halfHeight, cornerRadius = 10 }: MarkedBox, gap: number) {
  const width = 2 * (halfWidth + gap)
  const height = 2 * (halfHeight + gap)
  return { x: x - width / 2, y: y - height / 2, width, height, rx: Math.min(cornerRadius + gap, width / 2, height / 2) }
}
