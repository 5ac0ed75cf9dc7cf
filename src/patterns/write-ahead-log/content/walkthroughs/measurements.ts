// The values that the story reads from its runs.

import type { RunInstant } from '../../../../pattern-api/walkthrough.ts'
import { clientFields } from '../../../../pattern-parts/roles/client.ts'
import { storeFields } from '../../protocol/store.ts'
import type { WalTrace } from '../../protocol/trace.ts'

export const saved = ({ metrics }: RunInstant) => Number(metrics.saved)
export const atRisk = ({ metrics }: RunInstant) => Number(metrics.atRisk)
export const forcedWrites = ({ metrics }: RunInstant) => Number(metrics.forcedWrites)
export const unanswered = ({ nodes }: RunInstant) => Number(clientFields.of(nodes.client).open)

/** The value of a key in the database's table, if it has one. */
export function valueIn({ nodes }: RunInstant, key: string): string | undefined {
  const { table = [] } = storeFields.of(nodes.store)
  return table.find((entry) => entry.startsWith(`${key}=`))?.slice(key.length + 1)
}

/** The last value written to a key before the crash. */
export function lastSaved({ trace }: RunInstant<WalTrace>, key: string): string {
  let last = ''
  for (const event of trace) {
    if (event.type === 'node.crashed') break
    if (event.type === 'message.sent' && event.message.type === 'write' && event.message.change.startsWith(`${key}=`))
      last = event.message.change.slice(key.length + 1)
  }
  return last
}
