// What walls promise: no service has more to do than it was given places for, and what is wrong with b harms nobody else.
import { type Claim, heldUnless, type Monitor } from '../../sim/claim.ts'
import type { Intervention } from '../../sim/intervention.ts'
import type { Settings } from '../../sim/run.ts'
import { longestTripMs } from '../common/topologies.ts'
import { hasWalls, roomOf, SERVICES } from './app.ts'

/** Counted where the work is done, not where the places are: by service, the calls that it has and has not answered. */
function neverMoreThanAllowed(settings: Settings, variant: string): Monitor<unknown> {
  const { most } = roomOf(settings, variant)
  return heldUnless<Readonly<Record<string, number>>>({ a: 0, b: 0 }, (before, event, id, broken) => {
    const counted = (service: string, change: number) => {
      const calls = { ...before, [service]: Number(before[service]) + change }
      const all = hasWalls(settings, variant) ? Number(calls[service]) : Number(calls.a) + Number(calls.b)
      if (all > most) broken(id)
      return calls
    }
    if (event.type === 'message.delivered' && event.from === 'app' && event.to in before) return counted(event.to, 1)
    if (event.type === 'message.sent' && event.from in before) return counted(event.from, -1)
    return event.type === 'node.crashed' && event.node in before ? { ...before, [event.node]: 0 } : before
  })
}

/** Every request for a is answered. */
const aUnharmed = heldUnless<readonly number[]>([], (open, event, id, broken) => {
  if (event.type === 'operation.invoked' && event.operation.to === 'a') return [...open, event.id]
  if (event.type !== 'operation.completed' || !open.includes(event.id)) return open
  if (event.outcome !== 'ok') broken(id)
  return open.filter((one) => one !== event.id)
})

/** How long (ms) a call keeps its place at most, where so many are under way and nothing is disturbed. */
function heldMs(settings: Settings, calls: number): number {
  const turns = Math.ceil(calls / Number(settings.workers))
  // Work takes up to 2.8 times its usual length (common/pace.ts).
  return 2 * longestTripMs(settings) + 2.8 * Number(settings.serviceTime) * turns
}

/** Whether calls to a never need more places than there are. */
function isEasyForA(settings: Settings, variant: string): boolean {
  if (!hasWalls(settings, variant) || settings.arrivals === 'poisson') return false
  // In earnest those that wait for b take the caller's threads, which a needs, too.
  if (variant === 'semaphore' && Number(settings.maxWaitDuration) > 0) return false
  const { places } = roomOf(settings, variant)
  const held = heldMs(settings, places)
  // Requests begin half an interval apart at least, and come closer together by what their trips differ.
  const apartMs = 500 / Math.max(1, Number(settings.requestRate))
  const underWay = 1 + Math.floor((held + 5 * Number(settings.jitter)) / apartMs)
  return Math.ceil((underWay * Number(settings.shareOfA)) / 100) <= places && held < Number(settings.callTimeout)
}

const onlyB = (interventions: readonly Intervention[]) =>
  interventions.every((one) => {
    if ('link' in one) return [one.link.a, one.link.b].every((end) => end === 'app' || end === 'b')
    return 'node' in one ? one.node === 'b' : one.kind === 'heal'
  })

export const claims: readonly Claim[] = [
  {
    id: 'a-unharmed',
    kind: 'safety',
    title: { en: 'a is unharmed', fr: 'a reste indemne' },
    sentence: {
      en: 'Whatever happens to b, every request that needs a is answered.',
      fr: 'Quoi qu’il arrive à b, toute requête qui a besoin de a reçoit sa réponse.',
    },
    assumes: {
      en: 'Each service has places of its own, those for a are enough for its requests, nobody waits for a place in the caller’s thread, and nothing but b is disturbed.',
      fr: 'Chaque service a ses propres places, celles de a suffisent à ses requêtes, personne n’attend de place dans le thread de l’appelant, et rien d’autre que b n’est perturbé.',
    },
    tolerates: ['crash', 'restart', 'pause', 'slow', 'cut', 'drop', 'duplicate', 'delay', 'reorder', 'fail', 'heal'],
    counterexample: 'one-hold',
    promised: (settings, variant, interventions) => isEasyForA(settings, variant) && onlyB(interventions),
    monitor: () => aUnharmed,
  },
  {
    id: 'never-more-than-allowed',
    kind: 'safety',
    title: { en: 'Never more calls than places', fr: 'Jamais plus d’appels que de places' },
    sentence: {
      en: 'A service never works on more calls than there are places for it.',
      fr: 'Un service ne traite jamais plus d’appels qu’il n’a de places.',
    },
    assumes: {
      en: 'No call is given up while its service still works on it: its place is free then, and the work goes on.',
      fr: 'Aucun appel n’est abandonné pendant que son service y travaille : sa place serait libre, et le travail continuerait.',
    },
    tolerates: ['partition', 'heal', 'cut', 'drop', 'skew', 'fail'],
    failure: {
      en: 'A service is working on more calls than the app has places for it.',
      fr: 'Un service traite plus d’appels que l’application n’a de places pour lui.',
    },
    counterexample: 'given-up-and-going-on',
    promised: (settings, variant) =>
      heldMs(settings, SERVICES.length * roomOf(settings, variant).most) < Number(settings.callTimeout),
    monitor: neverMoreThanAllowed,
  },
]
