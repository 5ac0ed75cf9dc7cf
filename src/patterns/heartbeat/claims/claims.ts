// The two properties of a failure detector (Chandra and Toueg 1996). No detector is accurate if message delays are unbounded,
// so accuracy assumes that heartbeats arrive in time.

import { maxLatencyMs } from '../../../pattern-parts/topologies.ts'
import type { Claim } from '../../../sim/claim.ts'
import type { Intervention } from '../../../sim/intervention.ts'
import type { HeartbeatSettings } from '../parameters.ts'
import { CHECK_INTERVAL_MS } from '../protocol/detector.ts'
import { firstIntervals, statisticsOf, timeoutAtThreshold } from '../protocol/phi.ts'
import { explainFalsePositive, explainMissedFailure } from './accounts.ts'
import { detectsFailures, hasNoFalsePositives } from './monitors.ts'

/** Whether every heartbeat or ack arrives in time on a healthy network. */
function isTimeoutLongEnough(settings: HeartbeatSettings, variant: string): boolean {
  const interval = settings.interval
  const trip = maxLatencyMs(settings)
  if (variant === 'swim') return interval > 2 * trip
  // The longest silence is the first: n1 starts waiting immediately, and the first heartbeat takes an interval plus its latency.
  if (variant === 'fixed') return settings.timeout > interval + trip
  const { threshold, pause } = settings
  const firstTimeout = pause + timeoutAtThreshold(statisticsOf(firstIntervals(interval)), threshold)
  // Travel times differ by up to five times the jitter.
  return firstTimeout > interval + trip && threshold >= 5 && 5 * settings.jitter <= CHECK_INTERVAL_MS + pause
}

/** The monitor may pause if it detects its own pauses, and in SWIM one link may be cut if indirect probes are on. */
function toleratesFaults(settings: HeartbeatSettings, variant: string, faults: readonly Intervention[]) {
  const { doubtsItself, othersAsk, nodes, interval, answerTimeout } = settings
  const pauses = faults.filter((one) => one.kind === 'pause')
  if (pauses.some(({ node }) => node !== 'n1' || !doubtsItself)) return false
  const cuts = faults.filter((one) => one.kind === 'cut')
  if (cuts.length === 0) return true
  if (cuts.some(({ link }) => link.a === '*' || link.b === '*')) return false
  const links = new Set(cuts.map(({ link }) => [link.a, link.b].sort().join()))
  const hasTimeToProbe = interval > answerTimeout + 4 * maxLatencyMs(settings)
  const probesIndirectly = variant === 'swim' && othersAsk && nodes > 2 && hasTimeToProbe
  return probesIndirectly && links.size === 1 && cuts.length === faults.length
}

export const claims: readonly Claim<HeartbeatSettings>[] = [
  {
    id: 'completeness',
    kind: 'liveness',
    title: { en: 'Completeness', fr: 'Complétude' },
    sentence: {
      en: 'If a server crashes or gets stuck, the monitor declares it dead soon after the timeout expires.',
      fr: 'Si un serveur plante ou se bloque, le moniteur le déclare mort peu après l’expiration du timeout.',
    },
    assumes: {
      en: 'The monitor is running, and a stuck server stops sending heartbeats.',
      fr: 'Le moniteur fonctionne, et un serveur bloqué cesse d’émettre des heartbeats.',
    },
    tolerates: [
      'crash',
      'pause',
      'slow',
      'partition',
      'cut',
      'drop',
      'duplicate',
      'delay',
      'reorder',
      'dropMessage',
      'delayMessage',
      'skew',
      'drift',
      'diskFull',
      'diskSlow',
      'diskLose',
      'diskCorrupt',
      'fail',
    ],
    counterexample: 'beats-but-does-nothing',
    explain: explainMissedFailure,
    promised: ({ beatsAsItWorks }) => beatsAsItWorks,
    monitor: detectsFailures,
  },
  {
    id: 'accuracy',
    kind: 'safety',
    title: { en: 'Accuracy (no false positives)', fr: 'Exactitude (aucun faux positif)' },
    sentence: {
      en: 'The monitor never declares a healthy server dead.',
      fr: 'Le moniteur ne déclare jamais mort un serveur sain.',
    },
    assumes: {
      en: 'The timeout is longer than the heartbeat interval plus the network latency. No message is lost or delayed, and no server pauses. The monitor may pause if local pause detection is on. With phi accrual, the threshold is at least 5 and the latency varies little. SWIM tolerates one cut link, provided that an indirect probe completes before the next ping is due.',
      fr: 'Le timeout dépasse l’intervalle entre heartbeats augmenté de la latence du réseau. Aucun message n’est perdu ni retardé, et aucun serveur n’est mis en pause. Une pause du moniteur est tolérée si la détection des pauses locales est active. Avec phi accrual, le seuil vaut au moins 5 et la latence varie peu. SWIM tolère un lien coupé, à condition qu’un sondage indirect se termine avant le ping suivant.',
    },
    tolerates: ['crash', 'pause', 'cut', 'duplicate', 'skew', 'diskSlow', 'diskLose', 'diskCorrupt'],
    counterexample: 'slow-line',
    explain: explainFalsePositive,
    candidates: ['pause-detection', 'long-timeout', 'phi-accrual', 'acceptable-pause', 'indirect-probes'],
    promised: (settings, variant, faults) =>
      isTimeoutLongEnough(settings, variant) && toleratesFaults(settings, variant, faults),
    monitor: hasNoFalsePositives,
  },
]
