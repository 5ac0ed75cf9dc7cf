import type { Entries, Version } from '../../../src/patterns/data-sync/protocol/versions.ts'
import { pick } from '../../../src/sim/random.ts'
import { type CrossCheck, eventsOf, type FinishedRun, faultPeriods, isFaultFree } from '../naiveCheck.ts'

const DEVICES = ['laptop', 'tablet', 'phone']

/** A list that a node displayed, with a name for each version. `index` is the position in the trace. */
interface Snapshot {
  readonly node: string
  readonly t: number
  readonly index: number
  readonly versions: readonly { readonly key: string; readonly name: string; readonly value: Version['value'] }[]
}

/** A version, and the names of all versions of its key that its writer had seen, directly or not. */
interface Write {
  readonly first: Snapshot
  readonly name: string
  readonly key: string
  readonly isDeletion: boolean
  readonly past: ReadonlySet<string>
}

function history({ trace }: FinishedRun) {
  const snapshots = trace.flatMap((event, index): Snapshot[] => {
    if (event.type !== 'node.context' || !event.changes.entries) return []
    const versions = Object.entries(event.changes.entries as Entries).flatMap(([key, all]) =>
      all.map(({ value, at, knew }) => ({ key, value, name: JSON.stringify([key, value, at, knew]) })),
    )
    return [{ node: event.node, t: event.t, index, versions }]
  })
  const writes = new Map<string, Write>()
  const seen = new Map([...DEVICES, 'server'].map((node) => [node, new Set<string>()]))
  for (const first of snapshots) {
    const known = seen.get(first.node) as Set<string>
    for (const { key, name, value } of first.versions.filter((one) => !known.has(one.name))) {
      const past = new Set([...known].filter((other) => writes.get(other)?.key === key))
      if (!writes.has(name)) writes.set(name, { first, name, key, isDeletion: value === null, past })
      for (const other of [name, ...(writes.get(name) as Write).past]) known.add(other)
    }
  }
  const lastBefore = (node: string, index: number) =>
    snapshots.findLast((one) => one.node === node && one.index < index)
  return { snapshots, writes, lastBefore }
}

const holds = (snapshot: Snapshot | undefined, name: string) => snapshot?.versions.some((one) => one.name === name)

export const crossCheck: CrossCheck = {
  claims: {
    'no-lost-delete': (finished) => {
      const { snapshots, writes } = history(finished)
      const deletions = [...writes.values()].filter((write) => write.isDeletion)
      if (deletions.length === 0) return 'untested'
      const sentAt = new Map(
        finished.trace.flatMap((event) =>
          'due' in event && 'from' in event && event.type !== 'message.delayed' ? [[event.id, event.t]] : [],
        ),
      )
      const responses = eventsOf(finished.trace, 'message.delivered').filter(({ from }) => from === 'server')
      const faults = faultPeriods(finished).filter(({ fault }) => 'node' in fault)
      let verdict: 'held' | 'borderline' = 'held'
      for (const { first, name, key, past } of deletions) {
        const isBack = (snapshot?: Snapshot) =>
          snapshot?.versions.some((one) => one.key === key && one.value !== null && past.has(one.name))
        const backAfter = (node: string, t: number) =>
          snapshots.some((one) => one.node === node && one.t > t && isBack(one))
        if (backAfter(first.node, first.t)) return 'violated'
        const onServer = snapshots.find((one) => one.node === 'server' && holds(one, name))
        if (!onServer) continue
        if (isBack(onServer) || backAfter('server', onServer.t)) return 'violated'
        for (const device of DEVICES) {
          const response = responses.find(({ to, id }) => to === device && (sentAt.get(id) as number) >= onServer.t)
          if (!response) continue
          // A healthy device has stored a response 10 ms after its delivery.
          const handled = response.t + 10_000
          const then = snapshots.findLast((one) => one.node === device && one.t <= handled)
          if (!isBack(then) && !backAfter(device, handled)) continue
          if (handled < finished.run.until && isFaultFree(faults, response.t - 500_000, handled)) return 'violated'
          verdict = 'borderline'
        }
      }
      return verdict
    },

    'conflict-reported': (finished) => {
      const { snapshots, writes, lastBefore } = history(finished)
      const restarts = eventsOf(finished.trace, 'node.restarted')
      const replaces = (name: string, old: string) => name === old || writes.get(name)?.past.has(old)
      const purged: string[] = []
      for (const { node, t, index, versions } of snapshots) {
        if (restarts.some((restart) => restart.node === node && restart.t === t)) continue
        for (const { key, name, value } of lastBefore(node, index)?.versions ?? []) {
          const isPurge = value === null && versions.every((one) => one.key !== key)
          if (isPurge && node === 'server') purged.push(name)
          if (!isPurge && ![...versions.map((one) => one.name), ...purged].some((one) => replaces(one, name)))
            return 'violated'
        }
      }
      const hasConflict = ({ versions }: Snapshot) => new Set(versions.map(({ key }) => key)).size < versions.length
      return snapshots.some(hasConflict) ? 'held' : 'untested'
    },

    'sides-equal': (finished) => {
      const { snapshots, writes } = history(finished)
      if (writes.size === 0) return 'untested'
      const { run, settings } = finished
      const faults = faultPeriods(finished).filter(({ fault }) => fault.kind !== 'skew')
      const roundUs =
        1000 * (Number(settings.syncInterval) + 4 * (Number(settings.latency) + 4 * Number(settings.jitter)))
      const shown = (node: string, key: string, t: number) => {
        const { versions = [] } = snapshots.findLast((one) => one.node === node && one.t <= t) ?? {}
        const values = versions.filter((one) => one.key === key).map(({ value }) => JSON.stringify(value))
        return values.every((value) => value === 'null') ? '' : [...new Set(values)].sort().join()
      }
      const differsAfter = (quietUs: number) =>
        [...writes.values()].some(({ key, first }) =>
          [first.t, ...faults.map(({ to }) => to).filter((to) => to > first.t)].some((from) => {
            const t = from + quietUs
            const isWritten = [...writes.values()].some(
              (one) => one.key === key && one.first.t > from && one.first.t <= t,
            )
            if (t > run.until || isWritten || !isFaultFree(faults, from + 1, t)) return false
            return DEVICES.some((device) => shown(device, key, t) !== shown('server', key, t))
          }),
        )
      if (differsAfter(3 * roundUs + 3_000_000)) return 'violated'
      return differsAfter(3 * roundUs) ? 'borderline' : 'held'
    },
  },
  derived: {
    // The server, if a tombstone has ever reached it.
    'no-lost-delete': ({ all }) =>
      all('disk.written').some(({ node, value }) => node === 'server' && JSON.stringify(value).includes('"value":null'))
        ? ['server']
        : [],
    // The devices whose lists differ from the server's, and the server.
    'sides-equal': ({ nodes }) => {
      const listOf = (node: string) => JSON.stringify(nodes()[node]?.context.entries)
      return ['server', ...DEVICES.filter((device) => listOf(device) !== listOf('server'))]
    },
  },
  typedRequest: (random) => {
    const key = pick(random, ['oranges', 'oranges', 'tea'])
    const request = pick(random, [
      `put ${key}=${random.int(1, 3)}`,
      `put ${key}=many`,
      `delete key=${key}`,
      `get key=${key}`,
    ])
    return `ask ${pick(random, DEVICES)} ${request}`
  },
}
