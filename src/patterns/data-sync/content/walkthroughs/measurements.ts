// What the story and the lesson's figures measure in a run.

import type { RunInstant } from '../../../../pattern-api/walkthrough.ts'
import { DEVICES } from '../../claims/replicas.ts'
import { historyFold } from '../../picture/history.ts'
import { listFields } from '../../protocol/storedList.ts'
import type { SyncTrace } from '../../protocol/trace.ts'
import { isDeleted, valuesOf } from '../../protocol/versions.ts'

const versionsOn = ({ nodes }: RunInstant, node: string, key: string) => listFields.of(nodes[node]).entries?.[key] ?? []

export const valuesOn = (now: RunInstant, node: string, key = 'oranges') => valuesOf(versionsOn(now, node, key))

/** With no values, the item is on no device's list. With two, it is in conflict. */
export const everyDeviceHas =
  (key: string, ...values: number[]) =>
  (now: RunInstant) =>
    DEVICES.every((node) => valuesOn(now, node, key).join() === values.join())

export const onlyPhoneHasOranges = (now: RunInstant) =>
  DEVICES.every((node) => valuesOn(now, node).length === (node === 'phone' ? 1 : 0))

/** What a node stores for the oranges. */
export function recordOn(now: RunInstant, node: string): 'nothing' | 'tombstone' | 'value' {
  const versions = versionsOn(now, node, 'oranges')
  if (versions.length === 0) return 'nothing'
  return isDeleted(versions) ? 'tombstone' : 'value'
}

/** True if the oranges have come back to the server, at a time when no node had their tombstone any more. */
export function returnsAfterEveryPurge({ trace }: RunInstant<SyncTrace>): boolean {
  let history = historyFold.start
  for (const [id, event] of [...trace].entries()) {
    history = historyFold.next(history, event, id)
    const copies = history.items.oranges ?? {}
    if (copies.server?.isZombie) return Object.values(copies).every(({ kind }) => kind !== 'tombstone')
  }
  return false
}
