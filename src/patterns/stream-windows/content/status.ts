// The status: whether windows fire, and whether they count the right events.
import type { Present, Status, StatusRules } from '../../../pattern-api/status.ts'
import { isHeavyLoss } from '../../../pattern-parts/status/formulas.ts'
import { describeMissing, describeOut } from '../../../pattern-parts/status/obstacles.ts'
import { findBreak } from '../../../pattern-parts/status/routes.ts'
import { formatMs, say } from '../../../pattern-parts/status/say.ts'
import { findStrain, STRAINS } from '../../../pattern-parts/status/strain.ts'
import { findBarrier } from '../../../sim/interventions/activeFaults.ts'
import { US_PER_MS } from '../../../sim/time.ts'
import { counted, joinPhrases } from '../../../text/sentences.ts'
import { formatTime } from '../claims/wording.ts'
import { EVENT_TIME, type WindowSettings } from '../parameters.ts'
import { operatorFields } from '../protocol/operator.ts'
import { sinkFields } from '../protocol/sink.ts'
import { OPERATOR, SINK, SOURCES, type WindowTrace } from '../protocol/trace.ts'
import { holderOf } from '../protocol/windows.ts'

type Now = Present<unknown, WindowTrace>

/** The watermark can lag by this much more than usual through rounding and jitter. */
const MARGIN_MS = 500

export function statusRules(settings: WindowSettings, variant: string): StatusRules<unknown, WindowTrace> {
  const isEventTime = variant === EVENT_TIME
  return {
    examines: [...STRAINS, 'skew', 'duplicate'],
    status: (present) =>
      findStop(present) ??
      findSilentSource(present, settings, isEventTime) ??
      findWrongTime(present, settings, isEventTime) ??
      findLateEvents(present, settings, isEventTime) ??
      describeWindows(present, settings, isEventTime),
  }
}

function findStop(present: Now): Status | undefined {
  const { nodes, canSend, isRunning } = present
  const both = ![OPERATOR, SINK].some(isRunning) && findBreak(present, [OPERATOR, SINK])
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

function findSilentSource(present: Now, settings: WindowSettings, isEventTime: boolean): Status | undefined {
  const source = SOURCES.find((id) => !present.canSend(id, OPERATOR))
  if (!source) return undefined
  const { en, fr } = describeOut(present, source)
  const { inputs = {} } = operatorFields.of(present.nodes[OPERATOR])
  const { watermark = 0, isIdle = false } = inputs[source] ?? {}
  const status =
    findStrain(present, [...SOURCES, OPERATOR, SINK])?.delayMs || findSkewed(present, SOURCES) ? null : 'partly-down'
  if (!isEventTime)
    return say(
      status,
      `${en}, so windows fire without its events.`,
      `${fr}, donc les fenêtres se déclenchent sans ses événements.`,
    )
  if (isIdle)
    return say(
      status,
      `${en} and counts as idle, so windows fire without its events.`,
      `${fr} et passe pour inactive, donc les fenêtres se déclenchent sans ses événements.`,
    )
  const [limit, timeout] = [formatTime(watermark), formatMs(settings.idleTimeout)]
  return settings.skipIdle
    ? say(
        status,
        `${en}, and holds back the watermark until its ${timeout.en} idle timeout expires.`,
        `${fr}, et retient le watermark jusqu’à la fin des ${timeout.fr} du timeout d’inactivité.`,
      )
    : say(
        watermark * US_PER_MS > present.t ? null : 'stopped',
        `${en}, and idle sources are not skipped. The watermark cannot pass ${limit.en}, so no later window fires.`,
        `${fr}, et le watermark l’attend. Il ne peut pas dépasser ${limit.fr}, donc les fenêtres suivantes ne se déclenchent pas.`,
      )
}

const findSkewed = ({ faults }: Now, nodes: readonly string[]) => nodes.find((id) => faults.skewUs[id])

function findWrongTime(present: Now, { windowSize }: WindowSettings, isEventTime: boolean): Status | undefined {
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

function findLateEvents(present: Now, settings: WindowSettings, isEventTime: boolean): Status | undefined {
  const strain = findStrain(present, [...SOURCES, OPERATOR, SINK])
  if (!strain) return undefined
  const { en, fr } = strain.clause
  if (strain.lossPercent > 0)
    return say(
      isHeavyLoss(strain) ? null : 'degraded',
      `${en}, and nothing is resent, so counts may be too low or missing.`,
      `${fr}, et rien n’est renvoyé\u00a0: des décomptes risquent d’être trop bas ou de manquer.`,
    )
  const late = strain.delayMs > settings.idleTimeout ? null : 'behind'
  if (strain.delayMs > 0)
    return isEventTime
      ? say(
          late,
          `${en}, so results may be late. Events that miss the watermark may be discarded.`,
          `${fr}, donc les résultats peuvent tarder, et les événements trop tardifs finir au rebut.`,
        )
      : say(
          late,
          `${en}. A late event counts in the window in which it arrives.`,
          `${fr}. Un événement en retard compte dans la fenêtre de son arrivée.`,
        )
  return isEventTime
    ? say(
        'working',
        `${en}, but an event’s window depends only on its timestamp.`,
        `${fr}, mais la fenêtre d’un événement ne dépend que de son horodatage.`,
      )
    : say(
        'working',
        `${en}, but windows still fire by the clock of @op.`,
        `${fr}, mais les fenêtres se déclenchent toujours, d’après l’horloge de @op.`,
      )
}

function describeWindows({ t, nodes }: Now, settings: WindowSettings, isEventTime: boolean): Status {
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
  const { discarded = 0 } = sinkFields.of(nodes[SINK])
  const [en, fr] = [
    'Each window fires when the watermark passes its end.',
    'Chaque fenêtre se déclenche quand le watermark en dépasse la fin.',
  ]
  if (discarded === 0) return say('working', en, fr)
  const tray = counted(
    discarded,
    ['# late event is', '# late events are'],
    ['# événement trop tardif est', '# événements trop tardifs sont'],
  )
  return say('working', `${en} ${tray.en} in the discard tray.`, `${fr} ${tray.fr} au rebut.`)
}
