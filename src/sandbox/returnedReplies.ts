// Finds the handlers that return their answer to a client's request, instead of calling `node.reply`.
import type { Contract } from '../exercises/contract.ts'
import { findProgramPart } from './openWarnings.ts'
import { type Finding, type ParsedSource, propertyName, readAccess, type SyntaxNode } from './syntaxTree.ts'
import { returnedReply } from './warningTexts.ts'

/** Built-in methods that only compute a value. Any other call may be returned just to leave the handler. */
const PURE_METHODS = ['concat', 'filter', 'from', 'get', 'join', 'keys', 'map', 'reduce', 'slice', 'sort', 'values']

export function findReturnedReplies(parsed: ParsedSource, { isOpen, receives }: Contract): Finding[] {
  if (!isOpen) return []
  const properties = findProgramPart(parsed, 'on')?.getChild('ObjectExpression')?.getChildren('Property') ?? []
  return properties.flatMap((property): Finding[] => {
    const name = propertyName(parsed, property) ?? ''
    const handler = property.getChild('ArrowFunction') ?? property.getChild('FunctionExpression') ?? property
    if (!Object.hasOwn(receives, name) || mayReply(parsed, handler)) return []
    const node = listReturned(parsed, handler).find((value) => isPlainValue(parsed, value))
    return node ? [{ node, severity: 'warning', text: returnedReply(name) }] : []
  })
}

function listWithin({ nodes }: ParsedSource, { from, to }: SyntaxNode): SyntaxNode[] {
  return nodes.filter((node) => node.from >= from && node.to <= to)
}

/** A handler that keeps or passes on the whole request may have it answered elsewhere. */
function mayReply(parsed: ParsedSource, handler: SyntaxNode): boolean {
  const request = handler.getChild('ParamList')?.getChild('VariableDefinition', ',')
  const isWholeRequest = (node: SyntaxNode) =>
    request &&
    node.from > request.to &&
    parsed.textOf(node) === parsed.textOf(request) &&
    !['MemberExpression', 'VariableDeclaration'].includes(node.parent?.name ?? '')
  return listWithin(parsed, handler).some((node) => parsed.textOf(node) === 'reply' || isWholeRequest(node))
}

function listReturned(parsed: ParsedSource, handler: SyntaxNode): SyntaxNode[] {
  if (handler.name === 'ArrowFunction' && !handler.getChild('Block')) return handler.getChildren('Expression', 'Arrow')
  return listWithin(parsed, handler)
    .filter((node) => node.name === 'ReturnStatement' && enclosingFunction(node)?.from === handler.from)
    .flatMap((statement) => statement.getChildren('Expression'))
}

function enclosingFunction({ parent }: SyntaxNode): SyntaxNode | null {
  return !parent || parent.getChild('ParamList') ? parent : enclosingFunction(parent)
}

function isPlainValue(parsed: ParsedSource, value: SyntaxNode): boolean {
  const hasEffect = (node: SyntaxNode) =>
    node.name === 'CallExpression'
      ? !PURE_METHODS.includes(readAccess(parsed, node.firstChild)?.name ?? '')
      : node.name === 'AssignmentExpression'
  return parsed.textOf(value) !== 'undefined' && !listWithin(parsed, value).some(hasEffect)
}
