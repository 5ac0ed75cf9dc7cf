// Finds the parts of the object that a program exports, without running it, so the page may import this file.
import { nameOf, type ParsedSource, parseSource, type SyntaxNode } from './syntaxTree.ts'

/** The nodes that may stand between a statement and its object, as in `({ … }) satisfies Program`. */
const WRAPPERS = ['ParenthesizedExpression', 'BinaryExpression', 'ArgList', 'CallExpression']

/** Returns the property with this name. The object may also be in a constant that the export mentions. */
export function findProgramPart(parsed: ParsedSource, name: string): SyntaxNode | undefined {
  return parsed.nodes.find(
    (node) => node.name === 'Property' && keyOf(parsed, node) === name && isExported(parsed, node.parent),
  )
}

/** Returns undefined for a spread or a computed key. */
export function keyOf(parsed: ParsedSource, property: SyntaxNode): string | undefined {
  const { firstChild } = property
  const key = firstChild?.name === 'String' ? firstChild : property.getChild('PropertyDefinition')
  return key ? nameOf(parsed, key) : undefined
}

function isExported({ nodes, textOf }: ParsedSource, object: SyntaxNode | null): boolean {
  const statement = statementOf(object)
  if (statement?.name !== 'VariableDeclaration') return statement?.name === 'ExportDeclaration'
  const variable = textOf(statement.getChild('VariableDefinition'))
  return nodes.some(
    (node) =>
      node.name === 'VariableName' && textOf(node) === variable && statementOf(node)?.name === 'ExportDeclaration',
  )
}

function statementOf(expression: SyntaxNode | null): SyntaxNode | null | undefined {
  let parent = expression?.parent
  while (parent && WRAPPERS.includes(parent.name)) parent = parent.parent
  return parent
}

/** The page asks about the open program on every edit of its run. */
let latest = { source: '', hasInvariant: false }

export function declaresInvariant(source: string): boolean {
  if (!source.includes('invariant')) return false
  if (source !== latest.source)
    latest = { source, hasInvariant: findProgramPart(parseSource(source), 'invariant') !== undefined }
  return latest.hasInvariant
}
