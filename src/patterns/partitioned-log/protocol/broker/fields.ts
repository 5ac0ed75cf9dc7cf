// The fields that a broker shows, and how to read them by partition.
import { shownFields } from '../../../../pattern-parts/node/shownFields.ts'
import type { PartitionState } from '../messages.ts'
import type { BrokerContext } from './context.ts'
import { type EpochStart, type Log, read } from './log.ts'
import type { Replica } from './replica.ts'

/** `tail` has the keys of the latest records. */
export type LeaderLog = {
  readonly start: number
  readonly end: number
  readonly hw: number
  readonly tail: readonly (string | null)[]
}
type ShownLog = LeaderLog | { readonly end: number }

type ReplicaState = Pick<PartitionState, 'leader' | 'epoch' | 'isr'>
/** `from` is the start offset of the leader's epoch, and `epochs` has those of the earlier ones. */
export type Leadership = ReplicaState & {
  readonly role: 'leader'
  readonly from: number
  readonly epochs: readonly EpochStart[]
}
type ShownRole = Leadership | (ReplicaState & { readonly role: 'follower' })

/** Each partition's log (`log0`), and the broker's role in it (`role0`). */
type BrokerFields = { [log: `log${number}`]: ShownLog; [role: `role${number}`]: ShownRole }

// An unchanged replica is shown as the same object, which makes comparing it cheap.
const shownAll = new WeakMap<BrokerContext['replicas'], BrokerFields>()
const shownLogs = new WeakMap<Replica, ShownLog>()
const shownRoles = new WeakMap<Log['epochs'], { readonly of: Replica; readonly role: ShownRole }>()

/** The number of recent keys that a leader shows. */
const TAIL = 16

export const brokerFields = shownFields(({ id, replicas }: BrokerContext): BrokerFields => {
  const known = shownAll.get(replicas)
  if (known) return known
  const shown: BrokerFields = {}
  for (const replica of Object.values(replicas)) {
    const isLeader = replica.leader === id
    shown[`log${replica.partition}`] = showLog(replica, isLeader)
    shown[`role${replica.partition}`] = showRole(replica, isLeader)
  }
  shownAll.set(replicas, shown)
  return shown
})

function showLog(replica: Replica, isLeader: boolean): ShownLog {
  const known = shownLogs.get(replica)
  if (known !== undefined) return known
  const { start, end } = replica.log
  const tail = isLeader ? read(replica.log, Math.max(start, end - TAIL), end, TAIL).map(({ key }) => key) : []
  const log: ShownLog = isLeader ? { start, end, hw: replica.hw, tail } : { end }
  shownLogs.set(replica, log)
  return log
}

function showRole(replica: Replica, isLeader: boolean): ShownRole {
  const { leader, epoch, isr, epochStart, log } = replica
  const known = shownRoles.get(log.epochs)
  if (known?.of.epoch === epoch && known.of.leader === leader && known.of.isr === isr) return known.role
  const role: ShownRole = isLeader
    ? { role: 'leader', leader, epoch, from: epochStart, isr, epochs: log.epochs }
    : { role: 'follower', leader, epoch, isr }
  shownRoles.set(log.epochs, { of: replica, role })
  return role
}

type Shown = Partial<BrokerFields>
type ByPartition<Value> = readonly (readonly [partition: string, value: Value])[]

/** Undefined if the broker is a follower. */
export function leaderLogIn(shown: Shown, partition: number): LeaderLog | undefined {
  const log = shown[`log${partition}`]
  return log && 'hw' in log ? log : undefined
}

/** Undefined if the broker is a follower. */
export function leadershipIn(shown: Shown, partition: number): Leadership | undefined {
  const role = shown[`role${partition}`]
  return role?.role === 'leader' ? role : undefined
}

const NONE: never[] = []

/** Monitors call this for every change to a node's fields, so it allocates a list only if it finds something. */
function readEach<Value>(
  shown: Shown,
  prefix: 'log' | 'role',
  readOne: (shown: Shown, partition: number) => Value | undefined,
): ByPartition<Value> {
  let found: (readonly [string, Value])[] = NONE
  for (const field of Object.keys(shown)) {
    if (!field.startsWith(prefix)) continue
    const partition = field.slice(prefix.length)
    const value = readOne(shown, Number(partition))
    if (value === undefined) continue
    if (found === NONE) found = []
    found.push([partition, value])
  }
  return found
}

export const logsIn = (shown: Shown) => readEach(shown, 'log', (all, partition) => all[`log${partition}`])
export const leaderLogsIn = (shown: Shown) => readEach(shown, 'log', leaderLogIn)
export const leadershipsIn = (shown: Shown) => readEach(shown, 'role', leadershipIn)
