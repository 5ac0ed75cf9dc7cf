// Decides which faults the tools and menus offer for a node. A fault line may still name any other.
import type { InterventionKind } from '../sim/intervention.ts'
import { SYNC_MS } from '../sim/interventions/slowdown.ts'
import type { Role } from './role.ts'

/** Why a fault is not offered for a role. */
export type Immunity =
  'neverCalled' | 'noErrors' | 'noWork' | 'noTimeOfDay' | 'noClock' | 'noDisk' | 'keepsDisk' | 'quickDisk'

/**
 * A challenge leaves out only the faults that change nothing, since its solution may need a slight one. The lab also
 * leaves out those that nobody would notice, or that the lesson does not explain.
 */
export function findImmunity(kind: InterventionKind, role: Role, isChallenge: boolean): Immunity | null {
  switch (kind) {
    // Nothing calls a client, so killing it is the same as a crash.
    case 'kill':
      return role.whenKilled && !role.client ? null : 'neverCalled'
    case 'fail':
      return role.answersErrors ? null : 'noErrors'
    // Without work, a factor adds a few ms to each event, and nothing on a high-volume node.
    case 'slow':
      return role.work || (isChallenge && !(role.highVolume && role.client)) ? null : 'noWork'
    case 'skew':
      return role.clock === 'timeOfDay' ? null : 'noTimeOfDay'
    case 'drift':
      return role.clock === 'none' ? 'noClock' : null
    case 'diskLose':
    case 'diskCorrupt':
      if (!role.usesDisk) return 'noDisk'
      return role.losesDisk || isChallenge ? null : 'keepsDisk'
    case 'diskFull':
      return role.usesDisk ? null : 'noDisk'
    case 'diskSlow':
      if (!role.usesDisk) return 'noDisk'
      return (role.syncMs ?? SYNC_MS) > (isChallenge ? 0 : QUICK_SYNC_MS) ? null : 'quickDisk'
    default:
      return null
  }
}

/** Ten times as long a sync is still lost in the network's latency. */
const QUICK_SYNC_MS = 2
