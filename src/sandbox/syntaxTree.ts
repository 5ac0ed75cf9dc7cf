// Parses a learner's source code without running it. The parser recovers from errors, so unfinished code has a tree too.
import { parser } from '@lezer/javascript'
import type { LocalizedText } from '../text/localizedText.ts'

export type SyntaxNode = ReturnType<typeof parser.parse>['topNode']

export interface ParsedSource {
  /** Every node of the tree, in the order of the source. */
  readonly nodes: readonly SyntaxNode[]
  textOf(node: SyntaxNode | null | undefined): string
  /** Counted from 1. */
  lineOf(node: SyntaxNode): number
}

/** A place where the code reads a property whose name it spells out. */
export interface PropertyAccess {
  readonly object: SyntaxNode
  /** A name, or a string with its quotes. */
  readonly property: SyntaxNode
  readonly name: string
}

/** A mistake at one node of the tree. */
export interface Finding {
  readonly node: SyntaxNode
  readonly severity: 'warning' | 'error'
  readonly text: LocalizedText
}

const typeScriptParser = parser.configure({ dialect: 'ts' })

export function parseSource(source: string): ParsedSource {
  const nodes: SyntaxNode[] = []
  const cursor = typeScriptParser.parse(source).cursor()
  while (cursor.next()) nodes.push(cursor.node)
  return {
    nodes,
    textOf: (node) => (node ? source.slice(node.from, node.to) : ''),
    lineOf: ({ from }) => source.slice(0, from).split(/\r\n?|\n/).length,
  }
}

/** Returns a name as it is written, or a string without its quotes. */
export function nameOf({ textOf }: ParsedSource, node: SyntaxNode): string {
  return node.name === 'String' ? textOf(node).slice(1, -1) : textOf(node)
}

/** Reads `object.name`, `object?.name` and `object['name']`. Returns null for anything else. */
export function readAccess(parsed: ParsedSource, node: SyntaxNode | null): PropertyAccess | null {
  const object = node?.name === 'MemberExpression' ? node.firstChild : null
  const property = node?.getChild('PropertyName') ?? node?.getChild('String', '[')
  return object && property ? { object, property, name: nameOf(parsed, property) } : null
}

/** Returns the name of the member of `node` that this expression reads, if it reads one. */
export function readNodeMember(parsed: ParsedSource, expression: SyntaxNode | null): string | undefined {
  const access = readAccess(parsed, expression)
  return access && parsed.textOf(access.object) === 'node' ? access.name : undefined
}

/** Returns the message types that the calls of `node.send` spell out. */
export function findSentTypes(parsed: ParsedSource): SyntaxNode[] {
  return parsed.nodes
    .filter((node) => node.name === 'CallExpression' && readNodeMember(parsed, node.firstChild) === 'send')
    .flatMap((call) => call.getChild('ArgList')?.getChild(',')?.nextSibling ?? [])
    .filter((node) => node.name === 'String')
}

/** Returns undefined for a spread or a computed key. */
export function propertyName(parsed: ParsedSource, property: SyntaxNode): string | undefined {
  const { firstChild } = property
  const key = firstChild?.name === 'String' ? firstChild : property.getChild('PropertyDefinition')
  return key ? nameOf(parsed, key) : undefined
}
