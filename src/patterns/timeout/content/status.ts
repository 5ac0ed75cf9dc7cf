// The status: whether a call gets through the chain in time, and how long the servers hold on to one that does not.
import type { Present, Status, StatusRules } from '../../../pattern-api/status.ts'
import { timesOf, trafficOf } from '../../../pattern-parts/status/routes.ts'
import { explain, explainWith, formatMs, say } from '../../../pattern-parts/status/say.ts'
import { findTrouble, isFatal, NEAR_CAPACITY, queuedAt, ROUTE_FAULTS } from '../../../pattern-parts/status/trouble.ts'
import type { LocalizedText } from '../../../text/localizedText.ts'
import { counted } from '../../../text/sentences.ts'
import type { TimeoutSettings } from '../parameters.ts'
import { chainFields, SERVICE_TIME_PARAMETERS } from '../protocol/server.ts'
import { type TimeoutTrace, timers } from '../protocol/trace.ts'

type Now = Present<unknown, TimeoutTrace>

/** Each server that calls another, with that other. */
const CALLERS = [
  ['shop', 'payment'],
  ['payment', 'bank'],
] as const

export function statusRules(settings: TimeoutSettings, variant: string): StatusRules<unknown, TimeoutTrace> {
  return { examines: ROUTE_FAULTS, status: (present) => statusOf(present, settings, variant) }
}

function statusOf(present: Now, settings: TimeoutSettings, variant: string): Status {
  const route = {
    from: 'client',
    stops: Object.entries(SERVICE_TIME_PARAMETERS).map(([id, parameter]) => ({ id, workMs: settings[parameter] })),
    perSecond: settings.requestRate * trafficOf(present),
    timeoutMs: settings.timeouts ? settings.callTimeout : Infinity,
    settings,
  }
  const trouble = findTrouble(present, route)
  if (trouble?.symptom === 'broken') return explainWith(trouble, describeWait(present, settings, variant))
  if (trouble?.symptom === 'tooSlow')
    return explain(
      trouble,
      variant === 'deadline'
        ? { en: 'The servers then cancel it.', fr: 'Les serveurs l’annulent alors.' }
        : { en: 'The servers work on for nothing.', fr: 'Les serveurs continuent pour rien.' },
    )
  if (trouble && isFatal(trouble)) return explain(trouble)
  const blocked = findBlockedWorkers(present, settings)
  if (blocked?.level === 'stopped') return blocked
  // A call keeps a worker of the shop for as long as the whole chain takes.
  const { meanMs } = timesOf(present, route)
  const load = (route.perSecond * meanMs) / 1000 / settings.workers
  const isBusy = load > NEAR_CAPACITY
  const queued = queuedAt(present, 'shop')
  if (trouble?.symptom === 'loss' && !settings.timeouts)
    return explainWith(
      { level: null, cause: trouble.cause },
      {
        en: 'Without timeouts, one lost message can block a worker forever.',
        fr: 'Sans timeout, un seul message perdu peut bloquer un worker pour toujours.',
      },
    )
  const status = isBusy ? null : 'degraded'
  if (trouble) return explain(isBusy ? { ...trouble, level: status } : trouble)
  if (blocked) return blocked
  // Without any randomness, a worker can be busy nearly all the time and still keep up.
  const isSteady = settings.arrivals === 'regular' && settings.jitter === 0 && load <= 1 && queued === 0
  if (queued > 2 * settings.workers || (isBusy && !isSteady)) {
    const calls = counted(queued, ['# call is', '# calls are'], ['# appel attend', '# appels attendent'])
    return say(
      status,
      `Each call holds a worker of @shop until the whole chain has answered, and ${calls.en} queued there.`,
      `Chaque appel occupe un worker de @shop jusqu’à la réponse de toute la chaîne, et ${calls.fr} dans sa file.`,
    )
  }
  const mean = formatMs(10 * Math.round(meanMs / 10))
  return say(
    'working',
    `All three servers are working, and a call through them takes about ${mean.en}.`,
    `Les trois serveurs fonctionnent, et un appel les traverse en ${mean.fr} environ.`,
  )
}

function describeWait(present: Now, settings: TimeoutSettings, variant: string): LocalizedText {
  if (!settings.timeouts) {
    const waiting = present.openRequests().length
    if (waiting === 0)
      return { en: 'Without timeouts, calls would hang.', fr: 'Sans timeout, un appel resterait bloqué.' }
    return counted(
      waiting,
      ['Without timeouts, # call is left hanging.', 'Without timeouts, # calls are left hanging.'],
      ['Sans timeout, # appel reste bloqué.', 'Sans timeout, # appels restent bloqués.'],
    )
  }
  const [patience, hold] = [formatMs(settings.callTimeout), formatMs(settings.serverTimeout)]
  if (variant === 'deadline')
    return {
      en: `Every call is abandoned at its ${patience.en} deadline.`,
      fr: `Chaque appel est abandonné à sa deadline de ${patience.fr}.`,
    }
  if (!present.canTalk('client', 'shop') || settings.serverTimeout <= settings.callTimeout)
    return { en: `Every call fails within ${patience.en}.`, fr: `Chaque appel échoue en ${patience.fr} au plus.` }
  return {
    en: `@client gives up after ${patience.en}, but @shop waits ${hold.en}.`,
    fr: `@client abandonne après ${patience.fr}, mais @shop attend ${hold.fr}.`,
  }
}

/** A worker is blocked if it has forwarded a call that is no longer anywhere else. */
function findBlockedWorkers({ nodes, flights }: Now, { timeouts, workers }: TimeoutSettings): Status | undefined {
  const inFlight = [...flights.values()].map(({ message }) => message.call)
  const counts = CALLERS.map(([server, next]) => {
    const { calls = [], queue = [] } = chainFields.of(nodes[next])
    const alive = [
      ...inFlight,
      ...calls,
      ...queue,
      ...timers.allRunning(nodes[server], 'worked').map(({ about }) => about),
    ]
    return { server, count: chainFields.of(nodes[server]).calls?.filter((call) => !alive.includes(call)).length ?? 0 }
  })
  const { server, count } = counts.reduce((most, other) => (other.count > most.count ? other : most))
  if (count === 0) return undefined
  if (timeouts)
    return say(
      'degraded',
      `The servers are working, but @${server} still waits for a lost response, until a timeout frees its worker.`,
      `Les serveurs fonctionnent, mais @${server} attend encore une réponse perdue, jusqu’à ce qu’un timeout libère son worker.`,
    )
  return count === workers
    ? say(
        'stopped',
        `Without a timeout, @${server} waits forever for a lost response, and has no worker left.`,
        `Sans timeout, @${server} attend indéfiniment une réponse perdue, et n’a plus de worker libre.`,
      )
    : say(
        'degraded',
        `Without a timeout, lost responses block ${count} of the ${workers} workers of @${server} forever.`,
        `Sans timeout, des réponses perdues bloquent pour toujours ${count} des ${workers} workers de @${server}.`,
      )
}
