// The protocol's timers. Each belongs to one transaction, and is named after it: "voteTimeout t7".

import type { Effect } from '../../../pattern-parts/node/effects.ts'
import { type TimerName, timerReader } from '../../../pattern-parts/node/timers.ts'
import { type Signal, timerEvent } from '../../../sim/node.ts'
import type { NodeSnapshot } from '../../../sim/replay/nodeSnapshot.ts'

type TimerType = 'voteTimeout' | 'ackTimeout' | 'lockTimeout' | 'decisionTimeout'

export type Timeout<Type extends TimerType> = Signal<Type, { readonly tx: number }>

type NamedTimeout = { readonly type: TimerType; readonly about: `t${number}` }
export type TimeoutName = TimerName<NamedTimeout>

const nameOf = (type: TimerType, tx: number): TimeoutName => `${type} t${tx}`

export function startTimeout(delay: number, type: TimerType, tx: number): Effect {
  return { type: 'timer', id: nameOf(type, tx), delay, event: timerEvent(type, { tx }) }
}

export const cancelTimeout = (type: TimerType, tx: number): Effect => ({ type: 'cancel', id: nameOf(type, tx) })

export const runningTimeout = (node: NodeSnapshot | undefined, type: TimerType, tx: number) =>
  timerReader<NamedTimeout>().running(node, nameOf(type, tx))
