import type { SagaSettings } from '../../../src/patterns/saga/parameters.ts'
import type { Entry } from '../../../src/patterns/saga/protocol/ledger.ts'
import { servicesOf } from '../../../src/patterns/saga/protocol/steps.ts'
import { pick } from '../../../src/sim/random.ts'
import { type CrossCheck, eventsOf, type FinishedRun, faultPeriods, isFaultFree, verdictOver } from '../naiveCheck.ts'

/** A change to how often a service's step of a saga is in effect. `index` is the position in the trace. */
interface Effect {
  readonly index: number
  readonly node: string
  readonly key: string
  readonly kind: 'applied' | 'undone' | 'erased'
  readonly by: number
}

const servicesIn = ({ settings }: Pick<FinishedRun, 'settings'>) => servicesOf(settings as SagaSettings)

/** Replays the services' disks. */
function effects(finished: FinishedRun): Effect[] {
  const { trace } = finished
  return servicesIn(finished).flatMap((node) => {
    const found: Effect[] = []
    const buffer = new Map<string, Entry>()
    const known = new Map<string, Entry>()
    const damaged = new Set<string>()
    let isDown = false
    for (const [index, event] of trace.entries()) {
      if (!('node' in event) || event.node !== node) continue
      if (event.type === 'disk.written') buffer.set(event.key, event.value as Entry)
      if (event.type === 'disk.lost' || event.type === 'disk.corrupted') for (const key of event.keys) damaged.add(key)
      if (event.type === 'node.crashed' || event.type === 'node.restarted') isDown = event.type === 'node.crashed'
      for (const [key, entry] of event.type === 'disk.synced' ? buffer : []) {
        if (entry.applied > (known.get(key)?.applied ?? 0)) found.push({ index, node, key, kind: 'applied', by: 1 })
        if (entry.undone > (known.get(key)?.undone ?? 0)) found.push({ index, node, key, kind: 'undone', by: -1 })
        known.set(key, entry)
        damaged.delete(key)
      }
      if (event.type === 'disk.synced' || isDown) buffer.clear()
      for (const key of isDown ? damaged : []) {
        const { applied = 0, undone = 0 } = known.get(key) ?? {}
        found.push({ index, node, key, kind: 'erased', by: undone - applied })
        known.delete(key)
        damaged.delete(key)
      }
    }
    return found
  })
}

const inEffect = (all: readonly Effect[], key: string, node: string, index: number) =>
  all.filter((one) => one.key === key && one.node === node && one.index <= index).reduce((sum, { by }) => sum + by, 0)

export const crossCheck: CrossCheck = {
  claims: {
    'all-or-compensated': (finished) => {
      const all = effects(finished)
      const results = finished.trace.flatMap((event, index) =>
        event.type === 'message.sent' && event.message.type === 'result' ? [{ index, message: event.message }] : [],
      )
      return verdictOver(results, ({ index, message: { saga, outcome } }) => {
        const own = all.filter(({ key }) => key === `saga ${saga}`)
        return [index, ...own.map((one) => one.index).filter((later) => later > index)].some((moment) =>
          servicesIn(finished).some(
            (id) => inEffect(own, `saga ${saga}`, id, moment) !== (outcome === 'completed' ? 1 : 0),
          ),
        )
      })
    },

    'compensations-in-reverse': (finished) => {
      const all = effects(finished)
      const services = servicesIn(finished)
      return verdictOver(
        all.filter(({ kind }) => kind === 'undone'),
        ({ key, node, index }) =>
          services.slice(services.indexOf(node) + 1).some((later) => inEffect(all, key, later, index) > 0),
      )
    },

    'no-double-effect': (finished) => {
      const names = effects(finished).flatMap(({ node, key, kind }) =>
        kind === 'erased' ? [] : [`${node} ${key} ${kind}`],
      )
      return verdictOver(names, (name) => names.indexOf(name) !== names.lastIndexOf(name))
    },

    'saga-ends': (finished) => {
      const { run, settings, trace } = finished
      const sent = eventsOf(trace, 'message.sent').filter(({ to }) => to === 'client')
      const begun = sent.filter(({ message }) => message.type === 'accepted')
      if (begun.length === 0) return 'untested'
      const ms = (id: string) => Number(settings[id])
      const stepMs = 2 * (ms('latency') + 4 * ms('jitter')) + ms('serviceTime')
      const leastUs = 1000 * (7 * stepMs + 2 * ms('retryDelay') + 1500)
      const retriesMs = ms('errorRate') > 0 ? ms('attempts') * (ms('retryDelay') + stepMs + 5) : 0
      const mostUs = 1000 * (9 * (2 * stepMs + retriesMs + 35) + 2 * ms('retryDelay') + 1500)
      const faults = faultPeriods(finished).filter(({ fault }) => fault.kind !== 'do')
      const marginUs = faults.some(({ fault }) => /delay|reorder|slow/i.test(fault.kind)) ? 3_000_000 : 0
      const calls = eventsOf(trace, 'node.context').flatMap(
        ({ changes }) => (changes.needsHuman as number[] | undefined) ?? [],
      )
      let verdict: 'held' | 'borderline' = 'held'
      for (const { t, message } of begun) {
        const end =
          sent.find((one) => one.message.type === 'result' && one.message.saga === message.saga)?.t ?? run.until
        if (end - t < leastUs) continue
        const isOverdue = (from: number) =>
          from + mostUs + marginUs < end && isFaultFree(faults, from + 1, from + mostUs + marginUs)
        const starts = [t, ...faults.map(({ to }) => to).filter((to) => to > t)]
        if (!calls.includes(Number(message.saga)) && starts.some(isOverdue)) return 'violated'
        verdict = 'borderline'
      }
      return verdict
    },
  },
  derived: {
    // The services that have never run their step of the saga.
    'all-or-compensated': (violation) => {
      const key = `saga ${violation.cited('message.sent')[0]?.message.saga}`
      const writes = violation.all('disk.written').filter((write) => write.key === key)
      return servicesIn(violation).filter((id) => !writes.some(({ node }) => node === id))
    },
  },
  typedRequest: (random) =>
    pick(random, ['ask client order', 'ask client product', 'ask reader read', 'ask reader order']),
}
