// The number that says how strong a fault is, in the unit in which the user enters it.
import type { Intervention } from '../../../../sim/intervention.ts'
import { FACTOR, OFFSET, PERCENT, RATE, type Range, TIME } from '../../../../sim/interventions/ranges.ts'
import { US_PER_MS } from '../../../../sim/time.ts'

export interface Quantity {
  readonly unit: string
  readonly range: Pick<Range, 'low' | 'high'>
  /** The line stores the number multiplied by this. `range` is in stored units too. */
  readonly scale: number
}

export interface Amount extends Quantity {
  readonly name: 'share' | 'slowdown' | 'traffic' | 'delay' | 'offset' | 'rate'
  /** The line's property, and its stored value. */
  readonly key: 'percent' | 'factor' | 'byUs' | 'rate'
  readonly value: number
}

export function amountOf(line: Intervention): Amount | null {
  if ('percent' in line)
    return { name: 'share', key: 'percent', value: line.percent, unit: '%', range: PERCENT, scale: 1 }
  if ('rate' in line) return { name: 'rate', key: 'rate', value: line.rate, unit: '×', range: RATE, scale: 1 }
  if ('factor' in line) {
    const name = line.kind === 'traffic' ? 'traffic' : 'slowdown'
    return { name, key: 'factor', value: line.factor, unit: '×', range: FACTOR, scale: 1 }
  }
  if (!('byUs' in line)) return null
  const time = { key: 'byUs', value: line.byUs, unit: 'ms', scale: US_PER_MS } as const
  return line.kind === 'skew' ? { ...time, name: 'offset', range: OFFSET } : { ...time, name: 'delay', range: TIME }
}
