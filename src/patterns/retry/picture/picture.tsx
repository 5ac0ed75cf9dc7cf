// A request goes through the service's queue to a worker. If it fails, it comes back, waits out its backoff in the
// client, and leaves again in another colour. Requests that are sent by hand leave a mark for each attempt.
import { range } from 'd3-array'
import {
  centred,
  clamp,
  column,
  countReading,
  type Form,
  figure,
  flow,
  type Link,
  type MessageLook,
  named,
  node,
  note,
  type Part,
  type Picture,
  pool,
  type Reading,
  recent,
  row,
  type Scene,
  SPACE,
  stretched,
  waitingRequests,
} from '../../../drawing/kit.ts'
import { isAwaited, jobOf, loadOf } from '../../../pattern-parts/views/serverJobs.ts'
import { US_PER_S } from '../../../sim/time.ts'
import { pluralize } from '../../../text/pluralize.ts'
import { capacityOf, type RetrySettings } from '../parameters.ts'
import type { Message, RetryTrace } from '../protocol/trace.ts'
import { RATE_WINDOW_S } from './attempts.ts'
import { funnel } from './funnel.ts'
import { type History, historyFold, SHOWN_RESULTS } from './history.ts'
import { lanes } from './lanes.ts'
import {
  attemptToken,
  BACKOFF_TIMERS,
  backoffBelt,
  isFollowed,
  jobToken,
  laneCountOf,
  laneOf,
  numberedSize,
  type Props,
  QUEUED,
  requestsWith,
  resultToken,
  serviceQueue,
} from './waiting.ts'

const TEXTS = {
  attempts: (count: number) => ({
    en: pluralize('en', count, 'attempt/s', 'attempts/s'),
    fr: pluralize('fr', count, 'tentative/s', 'tentatives/s'),
  }),
  perRequest: { en: 'attempts per request', fr: 'tentatives par requête' },
  capacity: { en: 'capacity/s', fr: 'capacité/s' },
  queue: { en: 'queue', fr: 'file' },
  backingOff: (count: number) => ({ en: `${count} waiting to retry`, fr: `${count} en backoff` }),
  duplicates: (count: number) => ({
    en: `${count} ${pluralize('en', count, 'duplicate', 'duplicates')}`,
    fr: `${count} ${pluralize('fr', count, 'doublon', 'doublons')}`,
  }),
  results: (failed: number, all: number) => ({
    en: `${failed} of the last ${all} failed`,
    fr: `${failed} ${pluralize('fr', failed, 'échec', 'échecs')} sur les ${all} dernières requêtes`,
  }),
}

/** Averaged over the rate window. */
function attemptsPerSecond({ folded, t }: Props): number {
  const attempts = folded.counts.recentAttempts.values().filter((sent) => sent.t > t - RATE_WINDOW_S * US_PER_S)
  return Math.round(attempts.length / clamp(t / US_PER_S, 1, RATE_WINDOW_S))
}

function client(props: Props): Part {
  const { variant, lang } = props
  const { length } = requestsWith(props, BACKOFF_TIMERS)
  const remark = length > 0 && { text: TEXTS.backingOff(length)[lang] }
  if (isFollowed(props)) return node('client', { holds: lanes(props), note: remark })
  return node('client', variant === 'immediate' ? {} : { holds: backoffBelt(props), note: remark })
}

const hasFunnel = (props: Props) => isFollowed(props) && laneCountOf(props) > 1 && !props.hidden.includes('queue')

function inlet(props: Props & Form): Part {
  if (!hasFunnel(props)) return serviceQueue(props)
  const entrances = range(laneCountOf(props)).map((lane) => `entrance ${lane}`)
  const queue = column([serviceQueue(props), note(TEXTS.queue[props.lang])], { anchor: 0 })
  return flow([funnel({ entrances, pitch: numberedSize(props) + SPACE.box }), queue], { gap: 'text' })
}

function service(props: Props & Form): Part {
  const { jobs, duplicates } = props.folded.counts
  const tokens = loadOf(jobs, 'service').running.map((job) => jobToken(jobs, job))
  const size = isFollowed(props) ? numberedSize(props) : undefined
  return node('service', {
    holds: pool({ tokens, capacity: props.settings.workers, perRow: size ? 2 : 4, size }),
    inlet: !props.hidden.includes('queue') && inlet(props),
    note: duplicates > 0 && { text: TEXTS.duplicates(duplicates)[props.lang], short: `+${duplicates}`, tone: 'bad' },
    tone: 'calm',
  })
}

function summaryOf({ folded: { results }, lang }: Props): string {
  const failed = results.filter(({ outcome }) => outcome !== 'ok').length
  return results.length > 1 ? TEXTS.results(failed, results.length)[lang] : ''
}

function results(props: Props): Part {
  const tokens = props.folded.results.map(resultToken)
  const summary = note(summaryOf(props), { longest: TEXTS.results(SHOWN_RESULTS, SHOWN_RESULTS)[props.lang] })
  return named('results', column([recent({ tokens, length: SHOWN_RESULTS, size: 18 }), summary]))
}

/** A reply has the key of what it turns into: the next attempt, or the request's result. */
function lookOf({ folded, settings }: Props, message: Message): MessageLook {
  const job = jobOf(message)
  if (message.type === 'request') return attemptToken(job)
  // A short flight is still shown after it has arrived, so only a response that was of no use is faded.
  const hasSucceeded = folded.results.some(({ id, outcome }) => id === job.call && outcome === 'ok')
  if (!isAwaited(folded.counts.jobs, job)) return { isFaded: message.type === 'response' && !hasSucceeded }
  const isLast = message.type === 'response' || job.attempt >= settings.maxAttempts
  return { key: isLast ? `result ${job.call}` : attemptToken({ ...job, attempt: job.attempt + 1 }).key }
}

/** Rates mean something only for steady traffic. */
function rates(props: Props): Part[] {
  const { settings, lang } = props
  if (settings.requestRate <= 1) return []
  const attempts = attemptsPerSecond(props)
  const capacity = Math.round(capacityOf(settings))
  const tone = attempts > capacity ? 'warning' : undefined
  return [
    figure('attempts', {
      value: String(attempts),
      name: TEXTS.attempts(attempts)[lang],
      longestName: TEXTS.attempts(2)[lang],
      tone,
      align: 'middle',
    }),
    figure('capacity', { value: String(capacity), name: TEXTS.capacity[lang], align: 'middle' }),
  ]
}

/** Each lane has its own link, so that requests which travel together are seen side by side. */
function laneLinks(props: Props & Form): Link<RetryTrace>[] {
  const large = { isLarge: true, largeSize: numberedSize(props) }
  return range(laneCountOf(props)).map((lane) => ({
    a: 'client',
    b: 'service',
    from: laneCountOf(props) > 1 ? `lane ${lane}` : 'client',
    to: hasFunnel(props) ? `entrance ${lane}` : 'service',
    message: ({ message }) =>
      laneOf(props, message.call) === lane ? { ...lookOf(props, message), ...large, text: String(message.call) } : null,
  }))
}

function scene(props: Props & Form): Scene<RetryTrace> {
  if (isFollowed(props)) {
    // Spare width goes to the lanes rather than to the links.
    const content = stretched({ x: 0.25, y: 1 }, flow([stretched({ x: 4, y: 1 }, client(props)), service(props)]))
    return { content, links: laneLinks(props), neverTurns: true }
  }
  const ends = centred(stretched({ x: 1.6, y: 1 }, flow([client(props), service(props)])))
  const [attempts, capacity] = rates(props)
  const gap = 'group'
  const rows = props.isTall
    ? [row([attempts && centred(column([attempts, capacity], { gap })), ends]), results(props)]
    : [ends, row([attempts, results(props), capacity], { gap })]
  return {
    content: column(
      rows.map((part) => centred(part)),
      { gap },
    ),
    message: ({ message }) => lookOf(props, message),
  }
}

function describe(props: Props): string {
  const { folded, lang } = props
  const { jobs, duplicates } = folded.counts
  const facts = [
    `${attemptsPerSecond(props)} ${TEXTS.attempts(attemptsPerSecond(props))[lang]}`,
    `${loadOf(jobs, 'service').queue.length} ${QUEUED[lang]}`,
    TEXTS.backingOff(requestsWith(props, BACKOFF_TIMERS).length)[lang],
    summaryOf(props),
    isFollowed(props) &&
      folded.requests.length > 0 &&
      `${TEXTS.perRequest[lang]} ${folded.requests.map(({ sentAt }) => sentAt.length).join(', ')}`,
    duplicates > 0 && TEXTS.duplicates(duplicates)[lang],
  ]
  return `${facts.filter(Boolean).join(', ')}.`
}

function readings(props: Props): (Reading | false)[] {
  const { jobs, duplicates } = props.folded.counts
  return [
    countReading(duplicates, {
      en: ['duplicate order has been placed', 'duplicate orders have been placed'],
      fr: ['commande a été passée en double', 'commandes ont été passées en double'],
    }),
    waitingRequests(loadOf(jobs, 'service').queue.length),
    props.settings.requestRate > 1 &&
      countReading(attemptsPerSecond(props), {
        en: ['attempt is made per second', 'attempts are made per second'],
        fr: ['tentative part chaque seconde', 'tentatives partent chaque seconde'],
      }),
  ]
}

export const picture: Picture<History, RetrySettings, RetryTrace> = {
  fold: () => historyFold,
  scene,
  describe,
  readings,
}
