// Checks what a claim says about a violation against the trace, so that it is right in runs that nobody prepared.
import type { Pattern } from '../../src/pattern-api/definePattern.ts'
import { violationAtEnd, withNames } from '../../src/runs/why/account.ts'
import type { Run } from '../../src/sim/run.ts'
import { US_PER_MS } from '../../src/sim/time.ts'
import type { TraceEvent } from '../../src/sim/trace.ts'
import { type Account, type Diagram, MAX_ACCOUNT_STEPS, type Violation } from '../../src/sim/violation.ts'
import type { LocalizedText } from '../../src/text/localizedText.ts'
import { findGrammarFaults } from '../patterns/grammar.ts'
import type { CrossCheck } from './naiveCheck.ts'

/** The headline has room for two lines. */
const MAX_SENTENCE_LENGTH = { en: 150, fr: 180 }
const MAX_LABEL_LENGTH = 26
const MAX_DIAGRAM_ITEMS = 8
const MAX_LANES = 5

const MENTION = /@\[?([a-z]\w*(?:-\w+)*)/g
const DURATION = /(\d+(?:\.\d+)?)\s(ms|s)\b/g
const NUMBER = /\d+(?:\.\d+)?/g

export function findAccountProblems(
  pattern: Pattern,
  { derived }: Pick<CrossCheck, 'derived'>,
  run: Run,
  trace: readonly TraceEvent[],
): string[] {
  return trace.flatMap((event, id) => {
    if (event.type !== 'claim.violated') return []
    const violation = violationAtEnd(run, pattern, trace.slice(0, id + 1))
    try {
      const account = pattern.claims.find((claim) => claim.id === event.claim)?.explain?.(violation)
      if (!account) return [`${event.claim}: it has no \`explain\``]
      const recomputed = derived?.[event.claim]?.(violation) ?? []
      const problems = [...findUnsupported(account, violation, recomputed), ...findFormProblems(account, violation)]
      return problems.map((problem) => `${event.claim}: ${problem}, in “${account.what.en}”`)
    } catch (error) {
      return [`${event.claim}: \`explain\` throws ${error instanceof Error ? error.stack : error}`]
    }
  })
}

/**
 * The nodes and numbers of the sentence must come from the evidence, from the events of the steps, from the settings or
 * from `derived`. A duration can also be the time between two of those events.
 */
function findUnsupported({ what, steps }: Account, violation: Violation, derived: readonly (number | string)[]) {
  const cited = [...violation.evidence, ...steps.map(({ event }) => event)]
  const invocations = violation
    .all('operation.invoked')
    .filter(({ id }) => cited.some((event) => event.type === 'operation.completed' && event.id === id))
  const events = [...cited, ...invocations]
  const facts = JSON.stringify([
    events.map((event) => ({ ...event, t: null, due: null, cause: null, untested: null, evidence: null })),
    violation.settings,
    derived,
  ])
  const numbers = (facts.match(NUMBER) ?? []).map(Number)
  const timesMs = [0, violation.event.t, ...events.map(({ t }) => t)].map((t) => t / US_PER_MS)
  const durationsMs = [...numbers, ...timesMs.flatMap((a) => timesMs.map((b) => a - b))]
  const isSupported = ([, digits = '', unit]: RegExpMatchArray) => {
    const scale = unit === 's' ? 1000 : 1
    const precision = scale / 10 ** (digits.split('.')[1]?.length ?? (unit === 's' ? 1 : 0))
    return durationsMs.some((ms) => Math.abs(ms - Number(digits) * scale) <= precision)
  }
  const prose = what.en
    .replace(MENTION, '')
    .replace(DURATION, '')
    .replace(/(?<=\d),(?=\d{3})/g, '')
  return [
    ...mentionsIn(what.en).filter((node) => !facts.includes(`"${node}"`)),
    ...[...what.en.matchAll(DURATION)].filter((match) => !isSupported(match)).map(([text]) => text),
    ...(prose.match(NUMBER) ?? []).filter((number) => !numbers.includes(Number(number))),
  ].map((fact) => `${fact} is not in the evidence or the steps’ events`)
}

const mentionsIn = (text: string) => [...new Set([...text.matchAll(MENTION)].map(([, id]) => id ?? ''))].sort()

function findFormProblems(account: Account, violation: Violation): string[] {
  const { what, steps, marks, diagram } = withNames(account, violation)
  const nodes = violation.topology.nodes.map(({ id }) => id)
  const sentences = [account.what, ...account.steps.map(({ says }) => says)]
  const lanes = diagram ? lanesOf(diagram) : []
  const labels = [...marks, ...(diagram ? itemsOf(diagram) : [])].map(({ label }) => toText(label))
  const texts = [what, ...steps.map(({ says }) => says), ...labels]
  const rules: Readonly<Record<string, boolean>> = {
    'the sentence is too long': what.en.length > MAX_SENTENCE_LENGTH.en || what.fr.length > MAX_SENTENCE_LENGTH.fr,
    [`it needs 1 to ${MAX_ACCOUNT_STEPS} steps`]: steps.length === 0 || steps.length > MAX_ACCOUNT_STEPS,
    'a step’s event is not in the trace': steps.some(({ event }) => !violation.trace.includes(event)),
    'the first mark must be red': marks[0]?.isWrong !== true,
    'a node has two marks': new Set(marks.map(({ node }) => node)).size < marks.length,
    'it names an unknown node': [
      ...marks.map(({ node }) => node),
      ...lanes,
      ...sentences.flatMap(({ en }) => mentionsIn(en)),
    ].some((node) => !nodes.includes(node)),
    'the two languages name different nodes': sentences.some(
      ({ en, fr }) => `${mentionsIn(en)}` !== `${mentionsIn(fr)}`,
    ),
    'a text has a missing value': texts.some(({ en, fr }) => /undefined|NaN|Infinity|\[object|\bnull\b/.test(en + fr)),
    'a text has a fault of grammar': findGrammarFaults(texts).length > 0,
    'a label is too long': labels.some(({ en, fr }) => Math.max(en.length, fr.length) > MAX_LABEL_LENGTH),
    'the diagram is too large': new Set(lanes).size > MAX_LANES || labels.length - marks.length > MAX_DIAGRAM_ITEMS,
  }
  return Object.keys(rules).filter((rule) => rules[rule])
}

const toText = (label: LocalizedText | string) => (typeof label === 'string' ? { en: label, fr: label } : label)

function itemsOf(diagram: Diagram) {
  return diagram.kind === 'lanes' ? [...(diagram.bars ?? []), ...(diagram.arrows ?? []), ...(diagram.points ?? [])] : []
}

function lanesOf(diagram: Diagram): string[] {
  return itemsOf(diagram).flatMap((item) => ('node' in item ? [item.node] : [item.from, item.to]))
}
