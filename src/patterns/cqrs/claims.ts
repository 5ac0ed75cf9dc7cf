// What is promised of decisions, and of those who count what was decided.
import { ALL_BUT_DISK_LOSS, type Claim, heldUnless } from '../../sim/claim.ts'
import type { Moment } from '../../sim/interventions/disturbance.ts'
import { EMPTY, lookUp, type PersistentMap, put } from '../../sim/persistentMap.ts'
import type { TraceEvent } from '../../sim/trace.ts'
import { busyShare } from '../common/pace.ts'
import { endsInTime } from '../common/promises.ts'
import { countedTwice, reachOf, type Stretch } from './page.ts'
import { WITH_EVENTS, waitMs } from './parameters.ts'
import { type Event, NOTHING, replay, type State } from './stream.ts'

/** What the store writes: an event or the row, and which version that makes. */
function written(event: TraceEvent): (Event & { readonly version: number }) | null {
  if (event.type !== 'disk.written' || event.node !== 'store') return null
  const value = event.value as unknown as Event & { readonly at?: number }
  return value.seen === undefined ? null : { ...value, version: value.at ?? Number(event.key) }
}

const noneLost = heldUnless<number>(0, (last, event, id, broken) => {
  const one = written(event)
  if (!one) return last
  if (one.seen !== one.version - 1) broken(last, id)
  return id
})

interface Truth extends State {
  readonly events: PersistentMap<Event>
  readonly last: number
}

const replayed = heldUnless<Truth>({ ...NOTHING, events: EMPTY, last: 0 }, (truth, event, id, broken) => {
  const one = written(event)
  if (one) {
    const { orders = 0, pieces = 0 } = lookUp(truth.events, String(one.version)) ?? {}
    return {
      at: Math.max(truth.at, one.version),
      orders: truth.orders + one.orders - orders,
      pieces: truth.pieces + one.pieces - pieces,
      events: put(truth.events, String(one.version), one),
      last: id,
    }
  }
  if (event.type !== 'message.sent' || event.message.type !== 'stream') return truth
  const { base, events } = event.message as unknown as { base: State; events: readonly Event[] }
  const state = replay(base, events)
  if (state.at === truth.at && (state.orders !== truth.orders || state.pieces !== truth.pieces)) broken(truth.last, id)
  return truth
})

/** What somebody who counts has counted, where that has just changed. */
function countedIn(event: TraceEvent): { readonly node: string; readonly counted: readonly Stretch[] } | null {
  if (event.type !== 'node.context' || event.changes.counted === undefined) return null
  return { node: event.node, counted: event.changes.counted as unknown as readonly Stretch[] }
}

const once = heldUnless<Readonly<Record<string, number>>>({}, (last, event, id, broken) => {
  const one = countedIn(event)
  if (!one) return last
  if (countedTwice(one.counted)) broken(last[one.node] ?? id, id)
  return { ...last, [one.node]: id }
})

/** By who counts: up to which event, and since when the next one waits for it. */
interface Counting {
  readonly version: number
  readonly places: Readonly<Record<string, { readonly reach: number; readonly since: Moment | null }>>
}

function nextCounting(before: Counting, event: TraceEvent, id: number): Counting {
  const now = { t: event.t, id }
  const one = countedIn(event)
  if (one) {
    const reach = reachOf(one.counted)
    // Counting beyond a hole is no progress: the missing event goes on waiting.
    if (reach === before.places[one.node]?.reach) return before
    return {
      ...before,
      places: { ...before.places, [one.node]: { reach, since: reach < before.version ? now : null } },
    }
  }
  if (event.type !== 'node.context' || event.node !== 'store' || event.changes.at === undefined) return before
  const version = Number(event.changes.at)
  const places = Object.entries(before.places).map(([node, { reach, since }]) => [
    node,
    { reach, since: reach < version ? (since ?? now) : null },
  ])
  return { version, places: Object.fromEntries(places) }
}

export const claims: readonly Claim[] = [
  {
    id: 'no-lost-update',
    kind: 'safety',
    title: { en: 'No lost update', fr: 'Pas de mise à jour perdue' },
    sentence: {
      en: 'Whatever is added was decided in the knowledge of all that came before it.',
      fr: 'Tout ce qui est ajouté a été décidé en connaissance de tout ce qui précède.',
    },
    assumes: {
      en: 'Whoever adds something names the version seen.',
      fr: 'Qui ajoute quelque chose nomme la version vue.',
    },
    failure: {
      en: 'A change was decided on an outdated version, and the store accepts it all the same.',
      fr: 'Un changement a été décidé sur une version périmée, et il est enregistré quand même.',
    },
    tolerates: ALL_BUT_DISK_LOSS,
    counterexample: 'two-at-once',
    promised: ({ expectedVersion }) => expectedVersion === true,
    monitor: () => noneLost,
  },
  {
    id: 'state-equals-replay',
    kind: 'safety',
    title: { en: 'The state is what the events say', fr: 'L’état est ce que disent les événements' },
    sentence: {
      en: 'Snapshot and later events give the same state as all events from the first one on.',
      fr: 'L’instantané et les événements suivants donnent le même état que tous les événements depuis le premier.',
    },
    assumes: { en: 'Events are only ever added.', fr: 'On ne fait qu’ajouter des événements.' },
    failure: {
      en: 'The events are no longer those from which the snapshot was made.',
      fr: 'Les événements ne sont plus ceux dont l’instantané a été tiré.',
    },
    tolerates: ALL_BUT_DISK_LOSS,
    counterexample: 'overwritten',
    variants: WITH_EVENTS,
    promised: ({ appendOnly }) => appendOnly === true,
    monitor: () => replayed,
  },
  {
    id: 'projection-counts-once',
    kind: 'safety',
    title: { en: 'Every event counts once', fr: 'Chaque événement compte une fois' },
    sentence: {
      en: 'No projection counts an event twice, whoever crashes and whatever arrives again.',
      fr: 'Aucune projection ne compte un événement deux fois, qui que ce soit qui tombe et quoi qu’il revienne.',
    },
    assumes: { en: 'Place and count are saved together.', fr: 'Place et compte sont enregistrés ensemble.' },
    tolerates: ALL_BUT_DISK_LOSS,
    counterexample: 'counted-twice',
    variants: WITH_EVENTS,
    promised: ({ placeWithCount }) => placeWithCount === true,
    monitor: () => once,
  },
  {
    id: 'projection-catches-up',
    kind: 'liveness',
    title: { en: 'Projections catch up', fr: 'Les projections rattrapent leur retard' },
    sentence: {
      en: 'Once nothing disturbs the nodes any more, every projection counts the next event that it lacks within seconds, and leaves none out.',
      fr: 'Dès que plus rien ne perturbe les nœuds, chaque projection compte en quelques secondes le prochain événement qui lui manque, et n’en saute aucun.',
    },
    assumes: {
      en: 'They go on from where they were, and events come more slowly than they can be counted.',
      fr: 'Elles reprennent là où elles en étaient, et les événements arrivent moins vite qu’on ne peut les compter.',
    },
    failure: {
      en: 'Nothing disturbs the nodes, yet a projection still lacks an event that was stored.',
      fr: 'Rien ne perturbe les nœuds, mais il manque toujours à une projection un événement enregistré.',
    },
    tolerates: ALL_BUT_DISK_LOSS,
    counterexample: 'missed-for-good',
    promised: (settings) => settings.catchUp === true && busyShare(settings) < 0.5,
    monitor: (settings) =>
      endsInTime<Counting>({
        start: { version: 0, places: {} },
        next: nextCounting,
        underWay: ({ places }) => Object.values(places).flatMap(({ since }) => since ?? []),
        withinMs: 3 * waitMs(settings),
        indifferentTo: { harmless: ['do', 'skew'], onlookers: ['client', 'commands'] },
      }),
  },
]
