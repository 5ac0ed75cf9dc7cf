// Log compaction (§7): taking a snapshot, sending it to a follower that lags behind, and the InstallSnapshot RPC of
// figure 13.
// Simplified: taking a snapshot takes no time, and the leader sends it in one piece, with every heartbeat until it
// arrives.
import type { Received } from '../../sim/node.ts'
import { type Effect, erase } from '../node/effects.ts'
import type { HandlerResult } from '../node/reducerMachine.ts'
import { logPrefix, withEntries } from './log.ts'
import type { InstallSnapshot } from './messages.ts'
import { entriesAfter, entryKey, membersIn, persist, type Server, type Snapshot } from './state.ts'
import { send } from './trace.ts'

type Result = HandlerResult<Server>

/**
 * Each server takes its own snapshots, of the entries that it has applied. It discards entries only up to its previous
 * snapshot, so that a follower that lags slightly can still catch up from the log.
 */
export function takeSnapshotIfDue(server: Server): Result {
  const { commitIndex, store, commands, compacted, snapshot: previous } = server
  if (commitIndex - previous.index < server.settings.snapshotEvery) return {}
  const members = membersIn(commands.slice(0, commitIndex - compacted), previous)
  return saveSnapshot(server, { index: commitIndex, store, members }, previous.index)
}

/** The leader sends its snapshot when it has discarded the next entry that a follower needs. */
export function sendSnapshot(
  { id, currentTerm, log, snapshot, round }: Server,
  to: string | readonly string[],
): Effect {
  const request: InstallSnapshot = {
    type: 'InstallSnapshot',
    term: currentTerm,
    leaderId: id,
    prevLogIndex: 0,
    prevLogTerm: 0,
    entries: logPrefix(log, snapshot.index),
    snapshot,
    round,
  }
  return send(to, request)
}

/** The receiver implementation. Step 1 is in `onInstallSnapshot`, and steps 2 to 4 only assemble the pieces. */
export function installSnapshot(follower: Server, { message }: Received<InstallSnapshot>): Result {
  const { snapshot } = message
  // A snapshot of entries that are already applied brings nothing new.
  if (snapshot.index <= follower.commitIndex) return {}
  // 6 and 7. If the log has the snapshot's last entry, keep the entries after it. Otherwise discard the whole log.
  const log = withEntries(follower.log, message)
  const commands = log === follower.log ? follower.commands : []
  // 5. Save the snapshot in place of the previous one.
  const saved = saveSnapshot({ ...follower, log, commands }, snapshot, snapshot.index)
  // 8. Load the state machine and the configuration from the snapshot.
  const members = membersIn(saved.update?.commands ?? [], snapshot)
  return { ...saved, update: { ...saved.update, log, store: snapshot.store, commitIndex: snapshot.index, members } }
}

/**
 * Persists the snapshot and the log in one sync, and only then erases the entries up to `compacted`. With two syncs, a
 * crash between them would let the server vote on the basis of entries that it does not have.
 */
function saveSnapshot(server: Server, snapshot: Snapshot, compacted: number): Result {
  const effects = [...persist(server, { log: server.log, snapshot: { ...snapshot, compacted } })]
  for (let index = server.compacted + 1; index <= compacted; index++) effects.push(erase(entryKey(index)))
  return { update: { snapshot, compacted, commands: entriesAfter(server, compacted) }, effects }
}
