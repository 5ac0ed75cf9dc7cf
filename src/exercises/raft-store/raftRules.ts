// The claims and scenes of `raft-log` that still apply under a store.
import type { Scene } from '../exercise.ts'
import { exercise as raftLog } from '../raft-log/exercise.ts'

/** Its rules on clients do not, because a read or a repeated write may now be answered without a new entry. */
export const raftClaimIds = raftLog.requirements.filter(({ id }) => id !== 'clients').flatMap(({ claims }) => claims)

export const raftClaims = raftLog.claims.filter(({ id }) => raftClaimIds.includes(id))

export const raftConsequences = (raftLog.consequences ?? []).filter((id) => raftClaimIds.includes(id))

/** The store's own scenes cover these. */
const COVERED_SCENES = ['replication', 'power-cut']

export const raftScenes: readonly Scene[] = raftLog.scenes
  .filter(({ id }) => !COVERED_SCENES.includes(id))
  .map((scene) => ({ ...scene, seeds: 1 }))
