// A fold over the trace: which keys are stored, and how often the filter was right or wrong about absent keys.

import { withoutKey } from '../../../pattern-parts/node/records.ts'
import type { TraceFold } from '../../../sim/replay/traceFold.ts'
import type { MessageSent, TraceEvent } from '../../../sim/trace.ts'
import type { BloomSettings } from '../parameters.ts'
import { expectedFalsePositiveRate } from '../protocol/bits.ts'
import { initialKeys } from '../protocol/store.ts'
import type { BloomTrace } from '../protocol/trace.ts'

export interface Lookups {
  /** The initial keys and those whose addition was acknowledged, until the store removes them. */
  readonly names: readonly string[]
  /** By call, the keys that the store has added but whose acknowledgement has not reached the client. */
  readonly adding: Readonly<Record<string, string>>
  /** By call, the keys that are being removed. Either answer is right for them. */
  readonly removing: Readonly<Record<string, string>>
  readonly isLoading: boolean
  /** The lookups of absent keys that the filter stopped, and those that it let through. */
  readonly trueNegatives: number
  readonly falsePositives: number
}

export function lookupsFold(settings: BloomSettings): TraceFold<Lookups, BloomTrace> {
  return {
    start: {
      names: initialKeys(settings),
      adding: {},
      removing: {},
      isLoading: true,
      trueNegatives: 0,
      falsePositives: 0,
    },
    next,
  }
}

function next(before: Lookups, event: TraceEvent<BloomTrace>): Lookups {
  const { names, adding } = before
  switch (event.type) {
    case 'operation.completed': {
      const name = adding[event.id]
      if (name === undefined) return before
      const isNew = event.outcome === 'ok' && !names.includes(name)
      return { ...before, adding: withoutKey(adding, event.id), ...(isNew && { names: [...names, name] }) }
    }
    case 'node.state':
      return event.node === 'filter' ? { ...before, isLoading: event.state === 'reading' } : before
    case 'message.sent': {
      const verdict = verdictIn(event, before)
      if (!verdict) return afterChange(before, event)
      if (verdict.isStored) return before
      return verdict.isNegative
        ? { ...before, trueNegatives: before.trueNegatives + 1 }
        : { ...before, falsePositives: before.falsePositives + 1 }
    }
    default:
      return before
  }
}

const withoutValue = (byCall: Lookups['adding'], name: string) =>
  Object.fromEntries(Object.entries(byCall).filter(([, other]) => other !== name))

/** Follows additions and removals between the filter and the store. */
function afterChange(before: Lookups, { from, message }: MessageSent<BloomTrace>): Lookups {
  const { names, adding, removing } = before
  const { type, call } = message
  if (from === 'filter' && type === 'add') return { ...before, removing: withoutValue(removing, message.key) }
  if (from === 'filter' && type === 'remove') return { ...before, removing: { ...removing, [call]: message.key } }
  if (type === 'added') return { ...before, adding: { ...adding, [call]: message.key } }
  if (type === 'removed')
    return {
      ...before,
      names: names.filter((other) => other !== message.key),
      adding: withoutValue(adding, message.key),
      removing: withoutKey(removing, call),
    }
  const isFailedRemoval = from === 'store' && type === 'error' && call in removing
  return isFailedRemoval ? { ...before, removing: withoutKey(removing, call) } : before
}

/** The filter's verdict on a lookup and whether the key is stored, or null for any other event. */
export function verdictIn(event: TraceEvent<BloomTrace>, { names, removing, isLoading }: Lookups) {
  if (event.type !== 'message.sent' || event.from !== 'filter') return null
  const { message } = event
  const { type } = message
  if (type !== 'no' && type !== 'maybe' && (type !== 'get' || isLoading)) return null
  const name = message.key
  if (Object.values(removing).includes(name)) return null
  return { name, isNegative: type === 'no', isStored: names.includes(name) }
}

/** The measured and the theoretical false-positive rates, in percent. */
export function ratesOf({ trueNegatives, falsePositives, names }: Lookups, { bits, hashes }: BloomSettings) {
  return {
    measured: trueNegatives + falsePositives === 0 ? null : (100 * falsePositives) / (trueNegatives + falsePositives),
    expected: 100 * expectedFalsePositiveRate(bits, hashes, names.length),
  }
}
