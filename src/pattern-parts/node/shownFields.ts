// One declaration for the fields that a role shows. The role writes them to the trace with `show`, and everything else
// reads them through the same object, so renaming a field fails to compile wherever it is read.
import type { Json } from '../../sim/json.ts'
import type { NodeSnapshot } from '../../sim/replay/nodeSnapshot.ts'
import type { TraceEvent } from '../../sim/trace.ts'

type AnyFields = Readonly<Record<string, Json>>

/** Any field can be missing, because a crashed node shows none. The caller knows that the node has this role. */
export interface ShownFields<Context, Fields> {
  readonly show: (context: Context) => Fields
  of(node: Pick<NodeSnapshot, 'context'> | undefined): Partial<Fields>
  /** The new values, if the event changes a node's fields. */
  changedBy(event: TraceEvent): Partial<Fields>
  /** The value that each field had before its last change. */
  before(node: NodeSnapshot | undefined): Partial<Fields>
  /** When each field last changed (µs). */
  changedAt(node: NodeSnapshot | undefined): { readonly [Field in keyof Fields]?: number }
  /** For fields that come without their node or event, as they do in `describeChange`. */
  read(fields: AnyFields | undefined): Partial<Fields>
  /** The name of a field, for a goal or a story that takes one. */
  name<Field extends keyof Fields>(field: Field): Field
}

/** The type of the fields of a `shownFields` declaration. */
export type FieldsOf<Declaration> = Declaration extends ShownFields<never, infer Fields> ? Fields : never

const NONE = {}

export function shownFields<Context, Fields extends AnyFields>(
  show: (context: Context) => Fields,
): ShownFields<Context, Fields> {
  const read = (fields: AnyFields = NONE) => fields as Partial<Fields>
  return {
    show,
    of: (node) => read(node?.context),
    changedBy: (event) => read(event.type === 'node.context' ? event.changes : NONE),
    before: (node) => read(node?.before),
    changedAt: (node) => node?.changedAt ?? NONE,
    read,
    name: (field) => field,
  }
}
