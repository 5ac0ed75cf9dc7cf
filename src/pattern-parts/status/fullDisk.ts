// A full disk, in a pattern whose nodes crash at the first write that fails.

import { describeFault } from '../../pattern-api/faultClauses.ts'
import { explain } from '../../pattern-api/say.ts'
import type { Present, Ruling } from '../../pattern-api/status.ts'
import type { InterventionKind } from '../../sim/intervention.ts'
import type { LocalizedText } from '../../text/localizedText.ts'
import type { Reasons } from './absorbed.ts'

const describeFullDisk = (node: string) => describeFault({ kind: 'diskFull', node, from: 0 })

/** For the nodes that write to their disk in order to serve a request. */
export function findFullDisk({ faults, isRunning }: Present, writers: readonly string[]): Ruling | undefined {
  const node = writers.find((id) => faults.diskFull.includes(id) && isRunning(id))
  const effect = { en: 'its next write will crash that node', fr: 'ce nœud plantera à sa prochaine écriture' }
  return node ? explain({ level: null, cause: describeFullDisk(node), effect }) : undefined
}

/** Amends a ruling that ignores full disks. The `rareWriters` write nothing while the system is working. */
export function withFullDisk(present: Present, ruling: Ruling, rareWriters: readonly string[] = []): Ruling {
  const isWorking = ruling.level === 'working'
  const node = present.faults.diskFull.find((id) => !isWorking || !rareWriters.includes(id))
  if (!node || !present.isRunning(node) || ruling.level === 'stopped') return ruling
  return (isWorking && findFullDisk(present, [node])) || { level: null, says: ruling.says }
}

const NOTHING_TO_WRITE = { en: 'it has nothing to write for now', fr: 'ce nœud n’a rien à écrire pour l’instant' }

/** Like `absorbing`, and says why the `idle` nodes, which write nothing, stay up. */
export function absorbingWithDisks(reasons: Reasons, idle: readonly string[] = []) {
  return (kind: InterventionKind, node: string | undefined, { isRunning }: Present): LocalizedText | undefined => {
    if (kind !== 'diskFull') return reasons[kind]
    return node && (idle.includes(node) || !isRunning(node)) ? NOTHING_TO_WRITE : undefined
  }
}
