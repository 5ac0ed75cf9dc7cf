// The status: whether windows fire, and whether they count the right events.

import { explain, formatMs, say } from '../../../pattern-api/say.ts'
import type { Loss, Present, Ruling, StatusRules } from '../../../pattern-api/status.ts'
import { absorbing } from '../../../pattern-parts/status/absorbed.ts'
import { fallingBehind } from '../../../pattern-parts/status/messaging.ts'
import { describeMissing, describeOut } from '../../../pattern-parts/status/obstacles.ts'
import { findBrokenPath } from '../../../pattern-parts/status/routes.ts'
import { combineFolds } from '../../../pattern-parts/status/statusFolds.ts'
import { findStrain, type Hop, STRAINS } from '../../../pattern-parts/status/strain.ts'
import { type HasClockFaults, withClockFault } from '../../../pattern-parts/views/clockFaults.ts'
import { findBarrier } from '../../../sim/interventions/activeFaults.ts'
import { timeOfDay } from '../../../sim/kernel/clock.ts'
import { clockAt } from '../../../sim/replay/clockAt.ts'
import { US_PER_MS } from '../../../sim/time.ts'
import { counted, joinPhrases, toSentence } from '../../../text/sentences.ts'
import { formatTime } from '../claims/wording.ts'
import { EVENT_TIME, type WindowSettings } from '../parameters.ts'
import { type Losses, lossesFold } from '../picture/losses.ts'
import { operatorFields } from '../protocol/operator.ts'
import { OPERATOR, SINK, SOURCES, type WindowTrace } from '../protocol/trace.ts'
import { holderOf } from '../protocol/windows.ts'

interface Past {
  readonly losses: Losses
  readonly clocks: HasClockFaults
}

type Now = Present<Past, WindowTrace>

const pastFold = combineFolds<Past, WindowTrace>({
  losses: lossesFold,
  clocks: {
    start: { clockFaults: [] },
    next: (clocks, event) => (event.type === 'intervention' ? withClockFault(clocks, event.text) : clocks),
  },
})

/** The watermark can lag by this much more than usual through rounding and jitter. */
const MARGIN_MS = 500

const INPUTS = SOURCES.map((id): Hop => [id, OPERATOR])
const UNHINDERED = { en: 'no event or result is held up', fr: 'cela ne retient aucun événement ni aucun résultat' }
const FAR_AHEAD = {
  en: 'The watermark is far ahead of new events, so no new window fires.',
  fr: 'Le watermark est très en avance sur les événements, donc aucune nouvelle fenêtre ne se déclenche.',
}
const CLOCK_UNUSED = {
  eventTime: {
    en: 'windows depend only on the sources’ timestamps',
    fr: 'les fenêtres ne dépendent que des horodatages des sources',
  },
  processingTime: {
    en: 'windows depend only on the clock of @op',
    fr: 'les fenêtres ne dépendent que de l’horloge de @op',
  },
}

export function statusRules(settings: WindowSettings, variant: string): StatusRules<Past, WindowTrace> {
  const isEventTime = variant === EVENT_TIME
  return {
    fold: pastFold,
    examines: STRAINS,
    absorbs: absorbing({
      slow: UNHINDERED,
      delay: UNHINDERED,
      skew: isEventTime ? CLOCK_UNUSED.eventTime : CLOCK_UNUSED.processingTime,
      duplicate: {
        en: '@op and @sink ignore what they have already received',
        fr: '@op et @sink ignorent ce qu’ils ont déjà reçu',
      },
    }),
    findLoss: ({ folded }) => findLoss(folded.losses),
    status: (present) =>
      findStop(present) ??
      findSilentSource(present, settings, isEventTime) ??
      findWrongTime(present, settings, isEventTime) ??
      findLateEvents(present, isEventTime) ??
      describeWindows(present, settings, isEventTime),
  }
}

function findLoss({ events, results, discarded }: Losses): Loss | undefined {
  const count = events + results + discarded
  if (count === 0) return undefined
  const clause = joinPhrases([
    events > 0 &&
      counted(events, ['# event is lost', '# events are lost'], ['# événement est perdu', '# événements sont perdus']),
    results > 0 &&
      counted(results, ['# result is lost', '# results are lost'], ['# résultat est perdu', '# résultats sont perdus']),
    discarded > 0 &&
      counted(
        discarded,
        ['# late event was discarded', '# late events were discarded'],
        ['# événement trop tardif a été mis au rebut', '# événements trop tardifs ont été mis au rebut'],
      ),
  ])
  return { ...clause, count }
}

function findStop(present: Now): Ruling | undefined {
  const { nodes, canSend, isRunning } = present
  const both = ![OPERATOR, SINK].some(isRunning) && findBrokenPath(present, [OPERATOR, SINK])
  if (both)
    return say(
      'stopped',
      `${both.en}, so no window fires, and no result is received.`,
      `${both.fr}, donc aucune fenêtre ne se déclenche, et aucun résultat n’est reçu.`,
    )
  if (nodes[OPERATOR]?.status === 'crashed')
    return say(
      'stopped',
      '@op is down. Its open windows and all new events are lost, since nothing is checkpointed or resent.',
      '@op est en panne. Sans checkpoint ni renvoi, ses fenêtres ouvertes et les nouveaux événements sont perdus.',
    )
  if (!isRunning(OPERATOR))
    return say(
      'stopped',
      '@op is paused, so no window fires.',
      '@op est en pause, donc aucune fenêtre ne se déclenche.',
    )
  const noInput =
    !SOURCES.some((id) => canSend(id, OPERATOR)) &&
    describeMissing(present, SOURCES, SOURCES.length, { en: 'sources', fr: 'sources' })
  const noOutput = !canSend(OPERATOR, SINK) && describeOut(present, SINK)
  const { en, fr } = joinPhrases([noInput, noOutput])
  if (noInput)
    return say('stopped', `${en}, so no new event is counted.`, `${fr}, donc aucun nouvel événement n’est compté.`)
  if (!noOutput) return undefined
  return nodes[SINK]?.status === 'paused' && !findBarrier(present.faults, OPERATOR, SINK)
    ? say('stopped', `${en}, so the results wait for it.`, `${fr}, donc les résultats l’attendent.`)
    : say(
        'stopped',
        `${en}, so it gets no result, and none is sent again.`,
        `${fr}, donc il ne reçoit aucun résultat, et aucun n’est renvoyé.`,
      )
}

function findSilentSource(present: Now, settings: WindowSettings, isEventTime: boolean): Ruling | undefined {
  const source = SOURCES.find((id) => !present.canSend(id, OPERATOR))
  if (!source) return undefined
  const { en, fr } = describeOut(present, source)
  const { inputs = {} } = operatorFields.of(present.nodes[OPERATOR])
  const { watermark = 0, isIdle = false } = inputs[source] ?? {}
  const level = findSkewed(present, SOURCES) ? null : 'partly-down'
  if (!isEventTime)
    return say(
      level,
      `${en}, so windows fire without its events.`,
      `${fr}, donc les fenêtres se déclenchent sans ses événements.`,
    )
  if (settings.skipIdle && isWatermarkFarAhead(present, settings))
    return { ...say(level, FAR_AHEAD.en, FAR_AHEAD.fr), mechanism: toSentence({ en, fr }) }
  if (isIdle)
    return say(
      level,
      `${en} and counts as idle, so windows fire without its events.`,
      `${fr} et passe pour inactive, donc les fenêtres se déclenchent sans ses événements.`,
    )
  const [limit, timeout] = [formatTime(watermark), formatMs(settings.idleTimeout)]
  return settings.skipIdle
    ? say(
        level,
        `${en}, and holds back the watermark until its ${timeout.en} idle timeout expires.`,
        `${fr}, et retient le watermark jusqu’à la fin des ${timeout.fr} du timeout d’inactivité.`,
      )
    : say(
        watermark * US_PER_MS > present.t ? null : 'stopped',
        `${en}, and idle sources are not skipped. The watermark cannot pass ${limit.en}, so no later window fires.`,
        `${fr}, et le watermark l’attend. Il ne peut pas dépasser ${limit.fr}, donc les fenêtres suivantes ne se déclenchent pas.`,
      )
}

/** True if the watermark is more than a window ahead of the clock of every source that can still send. */
function isWatermarkFarAhead({ t, nodes, folded, canSend }: Now, { windowSize }: WindowSettings): boolean {
  const { watermark = 0 } = operatorFields.of(nodes[OPERATOR])
  const clocksUs = SOURCES.filter((id) => canSend(id, OPERATOR)).map((id) =>
    timeOfDay(clockAt(folded.clocks.clockFaults, id, t), t),
  )
  // A source gives no event a negative time.
  return (watermark - windowSize) * US_PER_MS > Math.max(0, ...clocksUs)
}

const findSkewed = ({ faults }: Now, nodes: readonly string[]) => nodes.find((id) => faults.skewUs[id])

function findWrongTime(present: Now, { windowSize }: WindowSettings, isEventTime: boolean): Ruling | undefined {
  const skewed = findSkewed(present, isEventTime ? SOURCES : [OPERATOR])
  if (skewed) {
    const skewMs = Math.abs(present.faults.skewUs[skewed] ?? 0) / US_PER_MS
    const { en, fr } = formatMs(skewMs)
    return say(
      skewMs > 2 * windowSize ? null : 'degraded',
      `The clock of @${skewed} is off by ${en}, so events can land in the wrong window.`,
      `L’horloge de @${skewed} est décalée de ${fr}, donc des événements risquent de tomber dans la mauvaise fenêtre.`,
    )
  }
  const { watermark = 0 } = operatorFields.of(present.nodes[OPERATOR])
  if (!isEventTime || watermark * US_PER_MS <= present.t) return undefined
  return say(
    null,
    'The watermark is ahead of real time, and never goes back, so new events can count as late.',
    'Le watermark est en avance sur l’heure réelle et ne recule jamais, donc les nouveaux événements risquent de passer pour tardifs.',
  )
}

function findLateEvents(present: Now, isEventTime: boolean): Ruling | undefined {
  const strain = findStrain(present, [...INPUTS, [OPERATOR, SINK]])
  if (!strain || strain.lossPercent + strain.delayMs === 0) return undefined
  const cause = strain.clause
  if (strain.lossPercent > 0)
    return say('degraded', `${cause.en}, and nothing is resent.`, `${cause.fr}, et rien n’est renvoyé.`)
  const isInputLate = Boolean(findStrain(present, INPUTS)?.delayMs)
  if (isInputLate && !isEventTime)
    return fallingBehind(cause, {
      en: 'a late event counts in the window in which it arrives',
      fr: 'un événement en retard compte dans la fenêtre de son arrivée',
    })
  const effect = isInputLate
    ? {
        en: 'the watermark lags and windows fire late',
        fr: 'le watermark traîne et les fenêtres se déclenchent en retard',
      }
    : { en: 'results reach @sink late', fr: 'les résultats parviennent en retard à @sink' }
  return explain({ level: 'behind', cause, effect })
}

function describeWindows({ t, nodes }: Now, settings: WindowSettings, isEventTime: boolean): Ruling {
  if (!isEventTime)
    return say(
      'working',
      'Windows fire by the clock of @op, and count the events that have arrived.',
      'Les fenêtres se déclenchent d’après l’horloge de @op, et comptent les événements arrivés.',
    )
  const { inputs = {}, watermark = 0 } = operatorFields.of(nodes[OPERATOR])
  const { eventInterval, outOfOrderness, latency, jitter } = settings
  const holder = holderOf(inputs, watermark)
  const usualLagMs = eventInterval + outOfOrderness + latency + 4 * jitter + MARGIN_MS
  if (holder && eventInterval > 0 && t / US_PER_MS - watermark > usualLagMs)
    return say(
      'behind',
      `The watermark is still waiting for @${holder}, so windows fire late.`,
      `Le watermark attend encore @${holder}, donc les fenêtres se déclenchent en retard.`,
    )
  return say(
    'working',
    'Each window fires when the watermark passes its end.',
    'Chaque fenêtre se déclenche quand le watermark en dépasse la fin.',
  )
}
