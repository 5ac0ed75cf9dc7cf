// The setup and the measurements that the stories and the lesson's figures share.

import type { RunInstant } from '../../../../pattern-api/walkthrough.ts'
import type { Json } from '../../../../sim/json.ts'
import { clientFields } from '../../protocol/client.ts'
import { versionsOn } from '../../protocol/fields.ts'
import { NO_REPAIRS } from '../situations.ts'

/** Each client uses r2 as its first coordinator for x, then r3, then r1. */
export const THREE_REPLICAS = { ...NO_REPAIRS, replicas: 3 }

export function valueOn({ nodes }: RunInstant, node: string): Json {
  return versionsOn(nodes[node], 'x')[0]?.value ?? null
}

export const countCopies = (now: RunInstant, value: number) =>
  ['r1', 'r2', 'r3'].filter((node) => valueOn(now, node) === value).length

export const successesOf = ({ nodes }: RunInstant, client: string) => clientFields.of(nodes[client]).done ?? 0

/** The value that the latest successful read returned, or null if there was none. */
export function lastRead({ trace }: RunInstant): Json {
  let value: Json = null
  for (const event of trace) if (event.type === 'operation.completed' && event.value !== null) value = event.value
  return value
}
