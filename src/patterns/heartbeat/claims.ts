// What Chandra and Toueg (1996) ask of a failure detector: whoever dies is missed in the end, and nobody else is. No detector
// keeps the second promise where messages may take any time: it rests on beats that come in time.
import { type Claim, DISTURBED, HELD, heldUnless, type Monitor } from '../../sim/claim.ts'
import type { Intervention } from '../../sim/intervention.ts'
import {
  calmFrom,
  type Disturbance,
  followDisturbance,
  isCalm,
  UNDISTURBED,
} from '../../sim/interventions/disturbance.ts'
import { type Settings, US_PER_MS } from '../../sim/run.ts'
import { longestTripMs } from '../common/topologies.ts'
import { type Watched, watchedBefore } from './watched.ts'
import { LOOK_MS } from './watcher.ts'

/** Whether beats that come as usual come before n1 loses patience. */
function isPatient(
  { interval, jitter, timeout, threshold, pause, answerTimeout, ...settings }: Settings,
  variant: string,
) {
  // Travel times differ by up to five times the jitter.
  const spread = 5 * Number(jitter)
  if (variant === 'fixed') return Number(timeout) > Number(interval) + spread + LOOK_MS
  if (variant === 'phiAccrual') return Number(threshold) >= 5 && spread <= LOOK_MS + Number(pause)
  const trip = longestTripMs({ ...settings, jitter } as Settings)
  return Number(interval) > Number(answerTimeout) + 4 * trip && Number(answerTimeout) > 2 * trip
}

/** What others do to the beats: n1 may stand still if it notices, and in SWIM one line may be cut if others ask. */
function isHeard({ doubtsItself, othersAsk, nodes }: Settings, variant: string, faults: readonly Intervention[]) {
  const pauses = faults.filter((one) => one.kind === 'pause')
  if (pauses.some(({ node }) => node !== 'n1' || !doubtsItself)) return false
  const cuts = faults.filter((one) => one.kind === 'cut')
  if (cuts.length === 0) return true
  if (cuts.some(({ link }) => link.a === '*' || link.b === '*')) return false
  const lines = new Set(cuts.map(({ link }) => [link.a, link.b].sort().join()))
  return (
    variant === 'swim' && othersAsk === true && Number(nodes) > 2 && lines.size === 1 && cuts.length === faults.length
  )
}

interface Missing {
  readonly disturbance: Disturbance
  readonly known: Watched
  /** For how long n1 waits for each of the others (ms). */
  readonly patience: readonly number[]
}

function missesTheDead(settings: Settings, variant: string): Monitor<Missing> {
  const watched = watchedBefore(settings)
  // Nothing is asked of them, nothing goes by the time of day, and no disk is used.
  const follow = followDisturbance({ harmless: ['do', 'skew', 'diskSlow', 'diskLose', 'diskCorrupt'] })
  // Before SWIM suspects anybody, a period begins, and ends without an answer.
  const slackMs = LOOK_MS + longestTripMs(settings) + 10 + (variant === 'swim' ? 2 * Number(settings.interval) : 0)
  return {
    start: { disturbance: UNDISTURBED, known: watched.start, patience: [] },
    next: (before, event, id) => {
      const disturbance = follow(before.disturbance, event, id)
      const known = watched.next(before.known, event, id)
      const told = event.type === 'node.context' && event.node === 'n1' ? event.changes.patience : undefined
      if (disturbance === before.disturbance && known === before.known && !told) return before
      return { disturbance, known, patience: (told as readonly number[] | undefined) ?? before.patience }
    },
    judge: ({ disturbance, known: { dead, accused }, patience }) => {
      if ('n1' in disturbance.down || !isCalm(disturbance, ['crash'])) return DISTURBED
      const [missing] = Object.entries(dead).filter(([id]) => !accused.includes(id))
      if (!missing) return HELD
      const [node, { t, id }] = missing
      const waitsMs = (patience[Number(node.slice(1)) - 2] ?? 0) + slackMs
      return {
        verdict: 'pending',
        due: Math.max(t, calmFrom(disturbance)) + Math.ceil(waitsMs * US_PER_MS),
        evidence: [id],
      }
    },
  }
}

export const claims: readonly Claim[] = [
  {
    id: 'completeness',
    kind: 'liveness',
    title: { en: 'Whoever dies is missed', fr: 'Tout mort est remarqué' },
    sentence: {
      en: 'n1 takes every node that has crashed or is stuck for dead, once its patience is over.',
      fr: 'n1 croit mort tout nœud tombé en panne ou bloqué, dès que sa patience est à bout.',
    },
    assumes: {
      en: 'n1 is up, and who does not work does not beat.',
      fr: 'n1 fonctionne, et qui ne travaille pas ne bat pas.',
    },
    tolerates: [
      ...([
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
      ] as const),
      ...(['delayMessage', 'skew', 'drift', 'diskFull', 'diskSlow', 'diskLose', 'diskCorrupt', 'fail'] as const),
    ],
    counterexample: 'beats-but-does-nothing',
    promised: ({ beatsAsItWorks }) => beatsAsItWorks === true,
    monitor: missesTheDead,
  },
  {
    id: 'accuracy',
    kind: 'safety',
    title: { en: 'Nobody alive is taken for dead', fr: 'Aucun vivant n’est cru mort' },
    sentence: {
      en: 'n1 takes no node for dead that is up and works.',
      fr: 'n1 ne croit mort aucun nœud qui fonctionne.',
    },
    assumes: {
      en: 'Beats come before n1 loses patience: no node pauses, no line is slow. n1 itself may stand still if it notices.',
      fr: 'Les battements arrivent avant que n1 perde patience : aucun nœud ne se fige, aucun lien n’est lent. n1 lui-même peut se figer, s’il s’en aperçoit.',
    },
    tolerates: ['crash', 'pause', 'cut', 'duplicate', 'skew', 'diskSlow', 'diskLose', 'diskCorrupt'],
    counterexample: 'slow-line',
    promised: (settings, variant, faults) => isPatient(settings, variant) && isHeard(settings, variant, faults),
    monitor: (settings) => {
      const { start, next } = watchedBefore(settings)
      return heldUnless(start, (before, event, id, broken) => {
        const now = next(before, event, id)
        if (now.mistakes > before.mistakes) broken(id)
        return now
      })
    },
  },
]
