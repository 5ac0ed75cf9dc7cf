// Describes a client's request, such as "Transfer money, to Bank C, amount 20". Users can type this description, so
// typed/readArguments.ts must be able to read it back.
import type { AskArgument } from '../../intervention.ts'
import type { ArgumentLabels } from '../../model.ts'
import { printArgument } from '../syntax/print.ts'
import { printValue } from '../syntax/values.ts'
import { findLabel, labelsOf, splitLabel } from './argumentLabels.ts'
import { formOf, operationTitle, type Wording } from './wording.ts'

export function describeRequest(operation: string, args: readonly AskArgument[], wording: Wording): string {
  const labels = wording.hasRawArguments ? {} : labelsOf(formOf(operation, wording.operations))
  const descriptions = args.map((argument) => describeArgument(argument, labels, wording))
  return [operationTitle(operation, wording), ...descriptions].join(', ')
}

/** An argument keeps the form `name=value` if it has no label, or if it should name a node and does not. */
function describeArgument(
  argument: AskArgument,
  labels: ArgumentLabels,
  { lang, nodes, sentenceNameOf }: Wording,
): string {
  const label = findLabel(argument, labels)?.[lang]
  if (label === undefined) return printArgument(argument)
  const { before, placeholder, after } = splitLabel(label)
  if (placeholder === undefined) return label
  if (placeholder === 'value') return before + printValue(argument[1]) + after
  const node = nodes.find(({ id }) => id === argument[1])
  return node ? before + sentenceNameOf(node.id) + after : printArgument(argument)
}
