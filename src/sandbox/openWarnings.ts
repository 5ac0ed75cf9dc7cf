// Finds the mistakes in a program's own messages, `show` and `invariant` that can be seen without running it.
import type { Contract } from '../exercises/contract.ts'
import { findTypeProblem } from './names.ts'
import * as texts from './openTexts.ts'
import { type Finding, findSentTypes, nameOf, type ParsedSource, propertyName, type SyntaxNode } from './syntaxTree.ts'

export function findOpenMessageMistakes(parsed: ParsedSource, { sends }: Contract): Finding[] {
  const handlers = listHandlers(parsed)
  return findSentTypes(parsed).flatMap((node): Finding[] => {
    const type = nameOf(parsed, node)
    if (type === '' || Object.hasOwn(sends, type)) return []
    const isUnhandled = handlers && !handlers.includes(type)
    const text = findTypeProblem(type) ?? (isUnhandled && texts.messageWithoutHandler(type))
    return text ? [{ node, severity: 'error', text }] : findLostFields(parsed, node.nextSibling?.nextSibling)
  })
}

/** Returns a property of the object that directly follows `export default`. */
export function findProgramPart(parsed: ParsedSource, name: string): SyntaxNode | undefined {
  return parsed.nodes.find(
    (node) =>
      node.name === 'Property' &&
      node.parent?.parent?.name === 'ExportDeclaration' &&
      propertyName(parsed, node) === name,
  )
}

/** Returns undefined unless the source spells out the name of every handler. */
export function listHandlers(parsed: ParsedSource): readonly string[] | undefined {
  const properties = findProgramPart(parsed, 'on')?.getChild('ObjectExpression')?.getChildren('Property')
  const names = properties?.map((property) => propertyName(parsed, property))
  return names?.every((name) => name !== undefined) ? names : undefined
}

function findLostFields(parsed: ParsedSource, fields: SyntaxNode | null | undefined): Finding[] {
  return (fields?.getChildren('Property') ?? []).flatMap((property): Finding[] => {
    const key = propertyName(parsed, property)
    const node = property.firstChild ?? property
    if (key === 'type') return [{ node, severity: 'error', text: texts.reservedField(key) }]
    const isLost = key === 'from' && parsed.textOf(property.lastChild) !== 'node.id'
    return isLost ? [{ node, severity: 'warning', text: texts.fromReplaced }] : []
  })
}

/** Returns the strings in `show`. */
export function findShownNames(parsed: ParsedSource): SyntaxNode[] {
  return findProgramPart(parsed, 'show')?.getChild('ArrayExpression')?.getChildren('String') ?? []
}

/** For a program that exports none. Inside `on`, for example, an invariant would be taken for the handler of a timer that never fires. */
export function findUncheckedInvariant(parsed: ParsedSource): Finding[] {
  const isDefinition = ({ name, parent }: SyntaxNode) =>
    name === 'PropertyDefinition' || (name === 'PropertyName' && parsed.textOf(parent?.nextSibling) === '=')
  return parsed.nodes
    .filter((node) => parsed.textOf(node) === 'invariant' && isDefinition(node))
    .map((node) => ({ node, severity: 'warning', text: texts.misplacedInvariant }))
}
