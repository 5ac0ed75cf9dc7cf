// The contract of what a pattern adds to the Network view: glyphs and overlays. Each is a pure function of its props,
// so it is correct at every instant and in every branch. During playback it is rendered a few times per second. The app
// finds these files by name and passes them to the stage.
import type { ComponentType } from 'react'
import type { Topology } from '../sim/model.ts'
import type { NodeSnapshot } from '../sim/replay/nodeSnapshot.ts'
import type { RunSnapshot } from '../sim/replay/runSnapshot.ts'
import type { TraceFold } from '../sim/replay/traceFold.ts'
import type { Settings } from '../sim/run.ts'
import type { TraceTypes } from '../sim/trace.ts'
import type { LocalizedText } from '../text/localizedText.ts'

export interface GlyphProps {
  readonly snapshot: NodeSnapshot
  readonly lang: keyof LocalizedText
}

/**
 * Replaces the icon of a role's nodes. `Draw` renders SVG around (0, 0), within `width` × `height` px, for a link that
 * enters on the left and leaves on the right. On a vertical link the stage rotates it. The stage adds the body, name,
 * state, badges and selection.
 */
export interface Glyph {
  readonly width: number
  readonly height: number
  readonly Draw: ComponentType<GlyphProps>
}

/** Glyphs by role name. A pattern's glyph.tsx exports this as `glyphs`. */
export type Glyphs = Readonly<Record<string, Glyph>>

export interface DrawingProps<S extends Settings = Settings, T extends TraceTypes = TraceTypes> {
  readonly snapshot: RunSnapshot<T>
  /** The time shown, in µs. */
  readonly t: number
  readonly topology: Topology
  /** All parameters, with defaults filled in. */
  readonly settings: S
  readonly variant: string
  readonly lang: keyof LocalizedText
  /** The display name of a node, in the current language. */
  readonly nameOf: (node: string) => string
}

/**
 * A node's centre, half width and half height on the stage, in px. `nameSize` is null if the name does not fit inside
 * the node.
 */
export interface NodePosition {
  readonly x: number
  readonly y: number
  readonly halfWidth: number
  readonly halfHeight: number
  readonly nameSize: number | null
  /** The space for the overlay's tag, 5 px above the node. A small stage has none. */
  readonly tagSize: TagSize | null
}

export interface TagSize {
  readonly width: number
  readonly height: number
}

export interface OverlayProps<S extends Settings = Settings, T extends TraceTypes = TraceTypes>
  extends DrawingProps<S, T> {
  /** The position of each node, by node id. */
  readonly places: ReadonlyMap<string, NodePosition>
  /** In a ring layout, maps a fraction of a turn (0 to 1, clockwise from the first node) to a point on the ring. */
  readonly ringPoint: ((fraction: number) => { readonly x: number; readonly y: number }) | null
}

export interface BoardProps<S extends Settings = Settings, T extends TraceTypes = TraceTypes>
  extends DrawingProps<S, T> {
  /** The state of the drawing's `fold` at the time shown; undefined if it has none. */
  readonly folded?: unknown
  /** The available size, in px. Larger content scrolls. */
  readonly width: number
  readonly height: number
}

/** A panel above the nodes, for tables and logs. Its HTML or SVG must also make sense to a screen reader. */
export interface Board<S extends Settings = Settings, T extends TraceTypes = TraceTypes> {
  readonly title: LocalizedText
  /**
   * A fold over the trace that computes any state missing from the snapshot. `Draw` receives the result as `folded`.
   */
  fold?(settings: S, variant: string): TraceFold<unknown, T>
  /** Returns the height in px. `stage` is the stage's height. A board that would squeeze the nodes goes under them. */
  height(width: number, topology: Topology, settings: S, stage: number): number
  readonly Draw: ComponentType<BoardProps<S, T>>
}

/** Additions to the stage. A pattern's overlay.tsx exports this as `overlay`. */
export interface StageOverlay<S extends Settings = Settings, T extends TraceTypes = TraceTypes> {
  /** SVG behind the links and nodes, in stage pixels. */
  readonly Behind?: ComponentType<OverlayProps<S, T>>
  /** SVG above the nodes and below the messages. It receives no pointer events. */
  readonly Over?: ComponentType<OverlayProps<S, T>>
  /** Returns the size of the tag that a layer draws above the nodes of a role, so that the layout leaves room for it. */
  tagSize?(role: string): TagSize | undefined
  readonly board?: Board<S, T>
}
