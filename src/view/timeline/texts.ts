// The user-facing strings of the timeline.
import type { LimitName, Outcome } from '../../sim/trace.ts'
import { pluralize } from '../../text/pluralize.ts'

export interface TimelineTexts {
  readonly timeline: string
  readonly playhead: string
  readonly timeOfTotal: (time: string, end: string) => string
  readonly zoomIn: string
  readonly zoomOut: string
  readonly wholeRun: string
  /** `count` is already worded, as in "3 notes". `lines` holds the descriptions of the markers. */
  readonly cluster: (count: string, lines: string) => string
  readonly notes: (count: number) => string
  readonly noteAt: (text: string, time: string) => string
  readonly endOf: (line: string) => string
  readonly violatedAt: (claim: string, time: string) => string
  readonly notGuaranteed: (violation: string) => string
  /** The labels of a marker for these violated claims, from the longest to the shortest. */
  readonly violationLabels: (claims: readonly string[]) => readonly string[]
  readonly limits: Readonly<Record<LimitName, string>>
  readonly goalReached: string
  readonly stoppedAt: (limit: string, time: string) => string
  readonly stoppedLabels: (limit: string) => readonly string[]
  readonly crashed: string
  readonly paused: string
  readonly away: string
  readonly outcomes: Readonly<Record<Outcome | 'open', string>>
  readonly notSimulated: string
  /** Added to tooltips in the downsampled part of a long run. */
  readonly downsampled: string
}

const en: TimelineTexts = {
  timeline: 'Timeline',
  playhead: 'Playhead',
  timeOfTotal: (time, end) => `${time} of ${end}`,
  zoomIn: 'Zoom in',
  zoomOut: 'Zoom out',
  wholeRun: 'Show the whole run',
  cluster: (count, lines) => `${count}: ${lines}`,
  notes: (count) => `${count} notes`,
  noteAt: (text, time) => `Note at ${time}: ${text}`,
  endOf: (line) => `End time: ${line}`,
  violatedAt: (claim, time) => `Violated at ${time}: ${claim}`,
  notGuaranteed: (violation) => `${violation} (not guaranteed in this run)`,
  violationLabels: (claims) => [
    `Violated: ${claims.join(' · ')}`,
    pluralize('en', claims.length, 'Violation', `${claims.length} violations`),
  ],
  limits: {
    events: 'too many events',
    instant: 'too many simultaneous events',
    inFlight: 'too many messages in flight',
    machine: 'error in a node’s code',
  },
  goalReached: 'Goal reached',
  stoppedAt: (limit, time) => `Stopped at ${time}: ${limit}`,
  stoppedLabels: (limit) => [`Stopped: ${limit}`, 'Stopped'],
  crashed: 'crashed',
  paused: 'paused',
  away: 'not running',
  outcomes: { ok: 'succeeded', fail: 'failed', unknown: 'outcome unknown', open: 'pending' },
  notSimulated: 'not simulated yet',
  downsampled: 'older events are shown in less detail',
}

const fr: TimelineTexts = {
  timeline: 'Chronologie',
  playhead: 'Tête de lecture',
  timeOfTotal: (time, end) => `${time} sur ${end}`,
  zoomIn: 'Zoom avant',
  zoomOut: 'Zoom arrière',
  wholeRun: 'Afficher toute l’exécution',
  cluster: (count, lines) => `${count}\u202f: ${lines}`,
  notes: (count) => `${count} notes`,
  noteAt: (text, time) => `Note à ${time}\u202f: ${text}`,
  endOf: (line) => `Instant de fin\u202f: ${line}`,
  violatedAt: (claim, time) => `Violation à ${time}\u202f: ${claim}`,
  notGuaranteed: (violation) => `${violation} (propriété non garantie dans cette exécution)`,
  violationLabels: (claims) =>
    claims.length === 1
      ? [`Propriété violée\u202f: ${claims[0]}`, 'Propriété violée', 'Violation']
      : [`Propriétés violées\u202f: ${claims.join(' · ')}`, `${claims.length} violations`],
  limits: {
    events: 'trop d’événements',
    instant: 'trop d’événements simultanés',
    inFlight: 'trop de messages en transit',
    machine: 'erreur dans le code d’un nœud',
  },
  goalReached: 'Objectif atteint',
  stoppedAt: (limit, time) => `Arrêt à ${time}\u202f: ${limit}`,
  stoppedLabels: (limit) => [`Arrêt\u202f: ${limit}`, 'Arrêt'],
  crashed: 'en panne',
  paused: 'en pause',
  away: 'à l’arrêt',
  outcomes: { ok: 'réussie', fail: 'en échec', unknown: 'résultat inconnu', open: 'en cours' },
  notSimulated: 'pas encore simulé',
  downsampled: 'les événements anciens sont moins détaillés',
}

export const timelineTexts: Readonly<Record<'en' | 'fr', TimelineTexts>> = { en, fr }
