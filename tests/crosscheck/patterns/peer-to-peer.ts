import { type CrossCheck, eventsOf, faultPeriods, isFaultFree } from '../naiveCheck.ts'

export const crossCheck: CrossCheck = {
  derived: {
    // The nodes that lack the newest update that any node has had, their number, and its author.
    'everyone-hears': ({ all, nodes }) => {
      const updates = Object.values(nodes()).map(({ id, context }) => ({ id, name: `${context.news} ${context.by}` }))
      const writes = all('disk.written').map(({ value }) => value as { news: number; by: string })
      const [newest] = writes.toSorted((a, b) => b.news - a.news || (a.by < b.by ? 1 : -1))
      const missing = updates.filter(({ name }) => name !== `${newest?.news} ${newest?.by}`).map(({ id }) => id)
      return [missing.length, ...missing, newest?.by ?? '']
    },
  },
  claims: {
    'everyone-hears': (finished) => {
      const { run, settings, trace } = finished
      // Newer news has a higher number, and the name of its author breaks ties.
      const rank = (value: unknown) => {
        const { news, by } = value as { news: number; by: string }
        return `${String(news).padStart(6, '0')} ${by}`
      }
      const crashes = eventsOf(trace, 'node.crashed')
      const syncs = eventsOf(trace, 'disk.synced')
      const stored = eventsOf(trace, 'disk.written').flatMap(({ node, t, value }) => {
        const sync = syncs.find((one) => one.node === node && one.t > t)
        const isLost = !sync || crashes.some((one) => one.node === node && one.t >= t && one.t < sync.t)
        return isLost ? [] : [{ node, t: sync.t, rank: rank(value) }]
      })
      if (stored.length === 0) return 'untested'
      const faults = faultPeriods(finished).filter(({ fault }) => !['do', 'skew', 'traffic'].includes(fault.kind))
      const boundUs =
        1000 * (40 * Number(settings.interval) + 2 * (Number(settings.latency) + 4 * Number(settings.jitter)))
      const isIgnoredAfter = (waitUs: number) =>
        stored.some((first, index) => {
          if (stored.slice(0, index).some((one) => one.rank >= first.rank)) return false
          return [first.t, ...faults.map(({ to }) => to).filter((to) => to > first.t)].some((from) => {
            const by = stored.filter(({ t }) => t <= from + waitUs)
            if (from + waitUs > run.until || !isFaultFree(faults, from + 1, from + waitUs)) return false
            const informed = new Set(by.filter((one) => one.rank === first.rank).map(({ node }) => node))
            return by.every((one) => one.rank <= first.rank) && informed.size < Number(settings.nodes)
          })
        })
      if (isIgnoredAfter(boundUs + 3_000_000)) return 'violated'
      const mayHaveForgotten = trace.some(({ type }) => type === 'disk.lost' || type === 'disk.corrupted')
      return isIgnoredAfter(boundUs) || (mayHaveForgotten && run.until > boundUs) ? 'borderline' : 'held'
    },
  },
}
