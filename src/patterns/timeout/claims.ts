// What timeouts promise: whoever asks hears something in time, and with a deadline that nobody works for nothing.
import { ALL_BUT_DISK_LOSS, type Claim, HELD, heldUnless, type Monitor } from '../../sim/claim.ts'
import type { Moment } from '../../sim/interventions/disturbance.ts'
import { type Settings, US_PER_MS } from '../../sim/run.ts'
import { befalls } from '../common/promises.ts'
import { longestTripMs } from '../common/topologies.ts'
import { heldNow, SERVERS, type Work, workBefore } from './work.ts'

interface Abandoned {
  readonly work: Work
  /** By call that the client has given up: when. */
  readonly givenUp: Readonly<Record<number, Moment>>
}

/** A server lets go of a call as soon as a message from the client could have told it to. */
function nobodyWorksInVain(settings: Settings): Monitor<Abandoned> {
  const tripUs = longestTripMs(settings) * US_PER_MS
  return {
    start: { work: workBefore.start, givenUp: {} },
    next: ({ work, givenUp }, event, id) => {
      const isGivenUp = event.type === 'operation.completed' && event.outcome === 'unknown'
      return {
        work: workBefore.next(work, event, id),
        givenUp: isGivenUp ? { ...givenUp, [event.id]: { t: event.t, id } } : givenUp,
      }
    },
    judge: ({ work, givenUp }) => {
      const [first, ...others] = heldNow(work).flatMap(({ node, call }) => {
        const since = givenUp[call]
        const trips = SERVERS.indexOf(node) + 1
        return since ? [{ due: since.t + Math.ceil(trips * tripUs), evidence: [since.id] }] : []
      })
      if (!first) return HELD
      return { verdict: 'pending', ...others.reduce((one, other) => (other.due < one.due ? other : one), first) }
    },
  }
}

/** No request is under way for longer than the client waits: seen as soon as anything happens after that. */
const everyRequestEnds = ({ callTimeout }: Settings) =>
  heldUnless<readonly (Moment & { readonly call: number })[]>([], (open, event, id, broken) => {
    const [oldest] = open
    if (oldest && event.t > oldest.t + Number(callTimeout) * US_PER_MS) broken(oldest.id)
    if (event.type === 'operation.invoked') return [...open, { t: event.t, id, call: event.id }]
    return event.type === 'operation.completed' ? open.filter(({ call }) => call !== event.id) : open
  })

export const claims: readonly Claim[] = [
  {
    id: 'no-work-for-nobody',
    kind: 'safety',
    title: {
      en: 'Nobody works on once the client has left',
      fr: 'Plus personne ne travaille une fois le client parti',
    },
    sentence: {
      en: 'When the client has given up a call, each server lets go of it as soon as a message could have reached it.',
      fr: 'Quand le client a abandonné un appel, chaque serveur le lâche dès qu’un message aurait pu lui parvenir.',
    },
    assumes: {
      en: 'The time that is left travels with the call, messages take no longer than usual, and clocks run evenly.',
      fr: 'Le temps restant voyage avec l’appel, les messages ne mettent pas plus longtemps que d’habitude, et les horloges avancent au même pas.',
    },
    tolerates: ['crash', 'restart', 'slow', 'partition', 'heal', 'cut', 'drop', 'skew', 'fail'],
    counterexample: 'one-slow-answer',
    // Who is slow for one call hears in time that it is over; who is slow at everything does not.
    promised: (_, variant, interventions) =>
      variant === 'deadline' && !befalls(interventions, 'client') && !interventions.some(({ kind }) => kind === 'slow'),
    monitor: nobodyWorksInVain,
  },
  {
    id: 'every-request-ends',
    kind: 'safety',
    title: { en: 'Every request ends in time', fr: 'Toute requête se termine à temps' },
    sentence: {
      en: 'Whatever becomes of the servers, the client has an answer or gives up within its patience.',
      fr: 'Quoi qu’il arrive aux serveurs, le client a une réponse ou abandonne dans le délai fixé.',
    },
    assumes: {
      en: 'Timeouts are on, and the client itself is well.',
      fr: 'Les délais d’attente sont actifs, et le client lui-même va bien.',
    },
    tolerates: ALL_BUT_DISK_LOSS,
    failure: {
      en: 'The client has no answer, and is still waiting when it should have given up.',
      fr: 'Le client n’a pas de réponse, et attend toujours alors qu’il aurait dû abandonner.',
    },
    counterexample: 'waiting-for-ever',
    promised: ({ timeouts }, _, interventions) => timeouts === true && !befalls(interventions, 'client'),
    monitor: everyRequestEnds,
  },
]
