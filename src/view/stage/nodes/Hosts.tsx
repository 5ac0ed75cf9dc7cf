// Draws a box around the nodes that share a host. The host's name is a button that opens its context menu.
import { RADIUS } from '../../../drawing/canvas/style.ts'
import type { NameOf } from '../../../text/nodeNames.ts'
import type { Point } from '../../geometry/boxes.ts'
import type { Selection } from '../../selection.ts'
import type { HostBox } from '../layout/geometry.ts'
import type { StageTexts } from '../texts.ts'
import styles from './Hosts.module.css'

export function HostBoxes({ boxes }: { readonly boxes: readonly HostBox[] }) {
  return boxes.map(({ id, x, y, width, height }) => (
    <rect key={id} className={styles.box} x={x} y={y} width={width} height={height} rx={RADIUS.node} />
  ))
}

interface HostNamesProps {
  readonly boxes: readonly HostBox[]
  readonly texts: StageTexts
  readonly nameOf: NameOf
  onMenu(target: Selection, at: Point): void
}

export function HostNames({ boxes, texts, nameOf, onMenu }: HostNamesProps) {
  return boxes.map(({ id, nodes, x, y }) => (
    <button
      key={id}
      type="button"
      className={styles.name}
      style={{ left: x + 12, top: y }}
      aria-label={texts.host(nameOf(id), nodes.map(nameOf))}
      aria-haspopup="menu"
      data-controls="true"
      onClick={({ currentTarget }) => {
        const bounds = currentTarget.getBoundingClientRect()
        // A host has no selection kind of its own, so its id is passed as a node id.
        onMenu({ kind: 'node', id }, { x: bounds.left, y: bounds.bottom })
      }}
    >
      {nameOf(id)}
    </button>
  ))
}
