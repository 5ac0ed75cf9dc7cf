// The language, names and titles with which the interventions and requests of one run are described.
import type { Language } from '../../../text/localizedText.ts'
import { type NameOf, nodeNamer, sentenceNamer } from '../../../text/nodeNames.ts'
import type { Intervention } from '../../intervention.ts'
import type { Model, NodeSpec, OperationForm, Role, Topology } from '../../model.ts'
import { actionsOf } from '../../operatorActions.ts'

/** The part of a pattern that declares its operations and operator actions. */
interface Declarations {
  readonly operations?: Model['operations']
  readonly roles?: Readonly<Record<string, Pick<Role, 'actions'>>>
}

export interface Wording extends Required<Declarations> {
  readonly lang: Language
  readonly nodes: readonly NodeSpec[]
  /** A node's label, and its name in a sentence. */
  readonly nameOf: NameOf
  readonly sentenceNameOf: NameOf
  /** True to write a request's arguments as `name=value` and to list every node, for a line that the user will edit. */
  readonly hasRawArguments?: boolean
}

export function createWording(
  { operations = {}, roles = {} }: Declarations,
  topology: Pick<Topology, 'nodes'> | null,
  lang: Language,
): Wording {
  const nodes = topology?.nodes ?? []
  return {
    lang,
    operations,
    roles,
    nodes,
    nameOf: nodeNamer({ nodes }, lang),
    sentenceNameOf: sentenceNamer({ nodes }, lang),
  }
}

/** Returns the title of an operation, such as "Write a key" for `put`, or its id if the pattern does not declare it. */
export function operationTitle(operation: string, { operations, lang }: Wording): string {
  return formOf(operation, operations)?.title[lang] ?? operation
}

/** Returns the title of an operator action, or its id if the node has no such action. */
export function actionTitle(node: string, action: string, { nodes, roles, lang }: Wording): string {
  const spec = nodes.find(({ id }) => id === node)
  return (spec && actionsOf(spec, roles[spec.role])[action]?.[lang]) ?? action
}

/** Returns the title of a request or an operator action. A fault has none. */
export function interventionTitle(intervention: Intervention, wording: Wording): string | undefined {
  if (intervention.kind === 'ask') return operationTitle(intervention.operation, wording)
  return intervention.kind === 'do' ? actionTitle(intervention.node, intervention.action, wording) : undefined
}

export function formOf(operation: string, operations: Model['operations']): OperationForm | undefined {
  return Object.hasOwn(operations, operation) ? operations[operation] : undefined
}
