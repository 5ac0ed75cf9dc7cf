// QuickJS reports "not a function" without a name, and suggests nothing. This file finds the name on the line that
// failed, and the one that was probably meant. It only reads tokens, so the page may use it on any source.
import type { Contract } from '../exercises/contract.ts'
import { findNearestWord } from '../sim/interventions/syntax/nearestWord.ts'
import type { ProgramProblem } from '../sim/programError.ts'
import type { LocalizedText } from '../text/localizedText.ts'
import { joinSentences } from '../text/sentences.ts'
import * as texts from './mistakeTexts.ts'
import { listNodeMembers } from './nodeMembers.ts'
import { notAnObject, notCallable, propertyOfNothing, undeclared } from './problemTexts.ts'
import { tokensOf } from './tokens.ts'

/** The built-in methods that may be suggested. */
const COMMON_METHODS =
  `abs add assign at ceil clear concat delete endsWith entries every fill filter find findIndex findLast
  findLastIndex flat flatMap floor forEach from fromEntries get has hasOwn includes indexOf isArray isInteger join keys
  lastIndexOf log map max min parse pop pow push random reduce replace reverse round set shift sign slice some sort splice split
  sqrt startsWith stringify toFixed toReversed toSorted toString trim trunc unshift values`.split(/\s+/)

const GLOBALS = ['Array', 'Infinity', 'JSON', 'Map', 'Math', 'Number', 'Object', 'Set', 'String', 'console']

/** These words are never suggested, and parentheses after them are not a call. */
const KEYWORDS =
  `async await break case catch class const continue default delete do else export extends finally for function if import
  in instanceof let new of return static switch throw try typeof var void while yield`.split(/\s+/)

/** The rest of a very long line is not read. */
const LINE_TOKENS_MAX = 200

/** One use of a name on the line that failed. */
interface Use {
  readonly name: string
  /** The code before its dot, such as `node.queue`. It is `…` unless it is a chain of names, and empty without a dot. */
  readonly owner: string
  readonly isCalled: boolean
}

interface Context {
  readonly uses: readonly Use[]
  readonly methods: readonly string[]
  /** The other members of `node`, with the fields that the program seems to define. */
  readonly values: readonly string[]
  readonly variables: readonly string[]
}

/** Returns the same problem if the source has nothing to add. */
export function explainProblem(problem: ProgramProblem, source: string, contract: Contract): ProgramProblem {
  if (problem.kind !== 'exception' || problem.line === undefined) return problem
  const tokens = tokensOf(source)
  const { methods, values } = listNodeMembers(contract)
  const context = {
    uses: findUses(tokensOf(source.split(/\r\n?|\n/)[problem.line - 1] ?? '').slice(0, LINE_TOKENS_MAX)),
    methods,
    values: [...values, ...findMemoryKeys(tokens), ...findAssignedFields(tokens)],
    variables: tokens.filter((token, index) => isName(token) && tokens[index - 1] !== '.' && !isKey(tokens, index)),
  }
  const text = explain(problem.text, context)
  return text ? { ...problem, text } : problem
}

function explain({ en: reported }: LocalizedText, context: Context): LocalizedText | undefined {
  const { uses } = context
  if (reported === notCallable.en) return explainCall(context)
  if (reported === notAnObject.en) return explainMisspeltField(uses, context)
  const variable = uses.find(({ name }) => name !== 'node' && reported === undeclared(name).en)
  if (variable) return explainVariable(variable, context)
  const value = ['undefined', 'null'].find((nothing) => reported.includes(`is \`${nothing}\``)) ?? ''
  const [read, ...others] = uses.filter(({ name, owner }) => owner && reported === propertyOfNothing(name, value).en)
  if (!read || read.owner.includes('…') || others.some(({ owner }) => owner !== read.owner)) return undefined
  const ownerUses = uses.filter((use) => codeOf(use) === read.owner)
  return explainMisspeltField(ownerUses, context) ?? texts.missingValue(read.owner, value, read.name)
}

function explainCall({ uses, methods, values }: Context): LocalizedText | undefined {
  const calls = uses.filter(({ isCalled }) => isCalled)
  const onNode = calls.find(({ owner, name }) => owner === 'node' && !methods.includes(name))
  if (onNode && !values.includes(onNode.name)) return texts.unknownMethod(onNode.name, methods)
  const value = onNode ?? calls.find(({ owner, name }) => owner && ['length', 'size'].includes(name))
  if (value) return texts.calledValue(codeOf(value))
  if (calls.length === 0) return undefined
  const [suggestion] = calls
    .filter(({ owner, name }) => owner && owner !== 'node' && !COMMON_METHODS.includes(name))
    .flatMap(({ owner, name }) => {
      const nearest = findNearestWord(name, COMMON_METHODS)
      return nearest ? texts.didYouMean(codeOf({ owner, name: nearest })) : []
    })
  return joinSentences([texts.failedCall([...new Set(calls.map(codeOf))]), suggestion ?? texts.CHECK_CALL])
}

function explainVariable({ name, isCalled }: Use, { methods, values, variables }: Context): LocalizedText | undefined {
  const members = isCalled ? methods : values
  // A name that is spelt like a field of `node` already gets the right advice.
  if (!isCalled && members.includes(name)) return undefined
  const others = variables.filter((other) => other !== name && !KEYWORDS.includes(other))
  const nearest = findNearestWord(name, [...members, ...GLOBALS, ...others])
  // Any two short names are alike.
  if (!nearest || name.length < 3) return undefined
  return joinSentences([
    texts.notDefined(name),
    texts.didYouMean(members.includes(nearest) ? `node.${nearest}` : nearest),
  ])
}

function explainMisspeltField(uses: readonly Use[], { methods, values }: Context): LocalizedText | undefined {
  const field = uses.find(({ owner, name }) => owner === 'node' && !values.includes(name) && !methods.includes(name))
  const nearest = field && findNearestWord(field.name, values)
  return nearest ? joinSentences([texts.missingField(field.name), texts.didYouMean(`node.${nearest}`)]) : undefined
}

const isName = (token = '') => /^[a-z_$][\w$]*$/i.test(token)

const codeOf = ({ owner, name }: Pick<Use, 'owner' | 'name'>) => (owner ? `${owner}.${name}` : name)

function findUses(line: readonly string[]): Use[] {
  const tokens = line.filter((token, index) => token !== '?' || line[index + 1] !== '.')
  const ownerAt = (index: number): string => {
    const [before = '', dot] = [tokens[index - 2], tokens[index - 1]]
    // Three dots spread a value.
    if (dot !== '.' || before === '.') return ''
    return isName(before) ? codeOf({ name: before, owner: ownerAt(index - 2) }) : '…'
  }
  return tokens.flatMap((name, index) => {
    const owner = ownerAt(index)
    if (!isName(name) || (!owner && KEYWORDS.includes(name))) return []
    return { name, owner, isCalled: tokens[index + 1] === '(' && !opensMethod(tokens, index + 1) }
  })
}

/** True for the parenthesis of a definition, such as `request(node) {`. */
function opensMethod(tokens: readonly string[], index: number): boolean {
  let depth = 0
  for (let at = index; at < tokens.length; at++) {
    if (tokens[at] === '(') depth += 1
    if (tokens[at] === ')') depth -= 1
    if (depth === 0) return tokens[at + 1] === '{'
  }
  return false
}

const startsEntry = (tokens: readonly string[], index: number) => ['{', ','].includes(tokens[index - 1] ?? '')
const isKey = (tokens: readonly string[], index: number) => startsEntry(tokens, index) && tokens[index + 1] === ':'

/** The keys of the `memory` object, without those of the objects inside it. */
function findMemoryKeys(tokens: readonly string[]): string[] {
  const start = tokens.findIndex(
    (token, index) => token === 'memory' && [':', '='].includes(tokens[index + 1] ?? '') && tokens[index + 2] === '{',
  )
  if (start < 0) return []
  const keys: string[] = []
  for (let index = start + 3, depth = 1; index < tokens.length && depth > 0; index++) {
    const token = tokens[index] ?? ''
    if (depth === 1 && isName(token) && startsEntry(tokens, index)) keys.push(token)
    if (['{', '(', '['].includes(token)) depth += 1
    if (['}', ')', ']'].includes(token)) depth -= 1
  }
  return keys
}

/** The names that are assigned after `node.`. */
function findAssignedFields(tokens: readonly string[]): string[] {
  return tokens.filter((token, index) => {
    const [owner, dot, after, next] = [-2, -1, 1, 2].map((offset) => tokens[index + offset])
    const isAssigned = after === '=' ? next !== '=' : after === '?' && next === '?'
    return isName(token) && owner === 'node' && dot === '.' && isAssigned
  })
}
