// A full disk, in a pattern whose nodes crash at the first write that fails.

import { describeFault } from '../../pattern-api/faultClauses.ts'
import { explain } from '../../pattern-api/say.ts'
import type { Present, Ruling } from '../../pattern-api/status.ts'
import { toSentence } from '../../text/sentences.ts'

/** Amends a ruling that ignores full disks. The `rareWriters` write nothing while the system is working. */
export function withFullDisk(present: Present, ruling: Ruling, rareWriters: readonly string[] = []): Ruling {
  const isWorking = ruling.level === 'working'
  const node = present.faults.diskFull.find((id) => !isWorking || !rareWriters.includes(id))
  if (!node) return ruling
  const cause = describeFault({ kind: 'diskFull', node, from: 0 })
  if (!present.isRunning(node)) return { ...ruling, mechanism: toSentence(cause) }
  if (!isWorking) return ruling.level === 'stopped' ? ruling : { level: null, says: ruling.says }
  const effect = { en: 'its next write will crash that node', fr: 'ce nœud plantera à sa prochaine écriture' }
  return explain({ level: null, cause, effect })
}
