// The account of two replicas that still differ when they should have converged.
import type { Json } from '../../sim/json.ts'
import type { TraceEvent, TraceTypes } from '../../sim/trace.ts'
import type { Account, AccountStep, Violation } from '../../sim/violation.ts'
import { formatClockSeconds } from '../../text/durations.ts'
import type { LocalizedText } from '../../text/localizedText.ts'
import { deadlineAt } from './diagrams.ts'
import { entryLabel, formatEntry, formatTyped } from './typedValues.ts'

export interface DivergentCopy {
  readonly node: string
  readonly values: readonly Json[]
  /** The event at which the node stored these values, if any. */
  readonly stored: TraceEvent<TraceTypes> | undefined
}

/** The first copy is the one that is marked as wrong. `cause` shows why it was not brought up to date. */
export function explainDivergence(
  { event }: Violation,
  key: string,
  copies: readonly [DivergentCopy, DivergentCopy],
  cause: AccountStep | undefined,
): Account {
  const at = formatClockSeconds(event.t)
  const difference = describeDifference(key, copies)
  const marks = copies.map(({ node, values }, index) => ({
    node,
    label: entryLabel(key, values),
    isWrong: index === 0,
  }))
  const stores = copies.flatMap(({ node, values, stored }) => {
    const entry = formatEntry(key, values)
    return stored && values.length > 0
      ? { event: stored, says: { en: `@${node} stores ${entry}.`, fr: `@${node} enregistre ${entry}.` } }
      : []
  })
  const [{ node: first }, { node: second }] = copies
  const says = {
    en: `At the deadline, @${first} still differs from @${second}.`,
    fr: `À l’échéance, @${first} diffère toujours de @${second}.`,
  }
  return {
    what: {
      en: `The replicas had to converge by ${at.en}, but ${difference.en}.`,
      fr: `Les réplicas devaient converger avant ${at.fr}, mais ${difference.fr}.`,
    },
    marks,
    steps: [...stores, ...(cause ? [cause] : []), { event, says }],
    diagram: {
      kind: 'lanes',
      bars: marks.map((mark, index) => ({ ...mark, from: copies[index]?.stored?.t ?? 0, to: null })),
      line: deadlineAt(event.t),
    },
  }
}

function describeDifference(key: string, [a, b]: readonly [DivergentCopy, DivergentCopy]): LocalizedText {
  const name = formatTyped(key)
  if (formatEntry(key, a.values) === formatEntry(key, b.values))
    return {
      en: `@${a.node} and @${b.node} still had different versions of ${name}`,
      fr: `@${a.node} et @${b.node} avaient encore des versions différentes de ${name}`,
    }
  const describe = ({ values }: DivergentCopy) => {
    const entry = formatEntry(key, values)
    return values.length > 0
      ? { en: entry, fr: `avait ${entry}` }
      : { en: `no value for ${name}`, fr: `n’avait aucune valeur pour ${name}` }
  }
  const [first, second] = [describe(a), describe(b)]
  return {
    en: `@${a.node} had ${first.en} while @${b.node} had ${second.en}`,
    fr: `@${a.node} ${first.fr} alors que @${b.node} ${second.fr}`,
  }
}
