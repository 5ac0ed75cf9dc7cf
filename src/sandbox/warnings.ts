// Finds the mistakes that can be seen in a program without running it. The editor and the grader both report them. This
// file does not load QuickJS, so the page may import it.
import type { Contract } from '../exercises/contract.ts'
import { findNearestWord } from '../sim/interventions/syntax/nearestWord.ts'
import type { LocalizedText } from '../text/localizedText.ts'
import { declaresInvariant } from './declaresInvariant.ts'
import { unknownMethod } from './mistakeTexts.ts'
import { listNodeMembers } from './nodeMembers.ts'
import { findOpenMessageMistakes, findShownNames, findUncheckedInvariant } from './openWarnings.ts'
import { findReturnedReplies } from './returnedReplies.ts'
import { findSettingReads } from './settingReads.ts'
import {
  type Finding,
  findSentTypes,
  nameOf,
  type ParsedSource,
  parseSource,
  readNodeMember,
  type SyntaxNode,
} from './syntaxTree.ts'
import * as texts from './warningTexts.ts'

export interface Warning {
  /** Counted from 1. */
  readonly line: number
  /** The offsets in the source of the name that the warning is about. */
  readonly from: number
  readonly to: number
  readonly severity: 'warning' | 'error'
  readonly text: LocalizedText
}

/** Returns the warnings in the order of the source. */
export function findWarnings(source: string, contract: Contract): readonly Warning[] {
  const parsed = parseSource(source)
  const findings = [
    ...findModuleVariables(parsed),
    ...findUnknownSettings(parsed, contract),
    ...(contract.isOpen ? findOpenMessageMistakes : findUnknownMessages)(parsed, contract),
    ...(declaresInvariant(source) ? [] : findUncheckedInvariant(parsed)),
    ...findReturnedReplies(parsed, contract),
    ...findUnsetFields(parsed, contract),
  ]
  return findings
    .map(({ node, severity, text }) => {
      const quoteLength = node.name === 'String' ? 1 : 0
      return { line: parsed.lineOf(node), from: node.from + quoteLength, to: node.to - quoteLength, severity, text }
    })
    .sort((a, b) => a.from - b.from)
}

/** A constant that starts as an empty collection is only useful if the program adds to it. */
const EMPTY_COLLECTION = /=\s*(\[\s*\]|\{\s*\}|new (Map|Set)(<.*>)?\(\))\s*;?$/

function findModuleVariables({ nodes, textOf }: ParsedSource): Finding[] {
  return nodes
    .filter((node) => node.name === 'VariableDeclaration' && node.parent?.name === 'Script')
    .filter((node) => node.firstChild?.name !== 'const' || EMPTY_COLLECTION.test(textOf(node)))
    .flatMap((node) => node.getChildren('VariableDefinition'))
    .map((node) => ({ node, severity: 'warning', text: texts.moduleVariable(textOf(node)) }))
}

function findUnknownSettings(parsed: ParsedSource, { settings }: Contract): Finding[] {
  const known = Object.keys(settings)
  return findSettingReads(parsed)
    .filter(({ name }) => !(name in settings))
    .map(({ name, node, hasFallback }) => ({
      node,
      severity: hasFallback ? 'warning' : 'error',
      text: texts.unknownName(name, known),
    }))
}

function findUnknownMessages(parsed: ParsedSource, { sends }: Contract): Finding[] {
  const known = Object.keys(sends)
  return findSentTypes(parsed)
    .filter((node) => !['', ...known].includes(nameOf(parsed, node)))
    .map((node) => ({ node, severity: 'error', text: texts.unknownName(nameOf(parsed, node), known) }))
}

/** Operators such as `+=` are left out, since they need a previous value. */
const ASSIGNMENTS = ['=', '??=', '||=']

/** Finds the fields of `node` that are neither provided, nor assigned, nor a key of an object such as `memory`. */
function findUnsetFields(parsed: ParsedSource, contract: Contract): Finding[] {
  const { nodes, textOf } = parsed
  const { methods, values } = listNodeMembers(contract)
  const provided = [...methods, ...values]
  const isDefinition = (node: SyntaxNode) =>
    node.name === 'PropertyDefinition' ||
    (node.name === 'PropertyName' && ASSIGNMENTS.includes(textOf(node.parent?.nextSibling)))
  const defined = new Set([...provided, ...nodes.filter(isDefinition).map(textOf)])
  const members = nodes.filter((node) => node.name === 'PropertyName' && readNodeMember(parsed, node.parent))
  return [...members, ...findShownNames(parsed)]
    .filter((node) => !defined.has(nameOf(parsed, node)))
    .map((node) => {
      const name = nameOf(parsed, node)
      const isCalled = node.parent?.nextSibling?.name === 'ArgList'
      const text = isCalled ? unknownMethod(name, methods) : texts.unsetField(name, findNearestWord(name, [...defined]))
      return { node, severity: 'warning', text }
    })
}
