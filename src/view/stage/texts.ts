// The user-facing strings of the stage. Functions receive the display names of nodes, not their ids.
import type { DropReason } from '../../sim/trace.ts'
import { pluralize } from '../../text/pluralize.ts'
import { withDecimalComma } from '../../text/punctuation.ts'

export interface StageTexts {
  readonly stage: string
  readonly link: (a: string, b: string) => string
  readonly host: (name: string, nodes: readonly string[]) => string
  readonly zone: (name: string, nodes: readonly string[]) => string

  readonly crashed: string
  readonly killed: string
  readonly paused: string
  /** The status of a node that has not joined yet, or has left. */
  readonly away: string
  /** For a node that has been taken out of its group. */
  readonly removed: string
  readonly slow: (factor: number) => string
  readonly slowBy: (byMs: number) => string
  readonly clockSkew: (byMs: number) => string
  readonly clockRate: (rate: number) => string
  readonly diskFull: string
  readonly diskSlow: (factor: number) => string
  readonly failing: (percent: number) => string
  readonly cut: string
  readonly cutOneWay: (from: string, to: string) => string
  readonly lost: (percent: number) => string
  readonly duplicated: (percent: number) => string
  readonly delayed: (byMs: number) => string
  readonly reordered: string
  readonly traffic: (factor: number) => string
  /** Describes a traffic ramp from the factor `first` to `factor`. */
  readonly trafficChanges: (first: number, factor: number) => string
  readonly onAllLinks: (fault: string) => string
  readonly partition: string
  readonly dropped: Readonly<Record<DropReason, string>>

  readonly describe: string
  readonly currentTime: (seconds: number) => string
  readonly inFlight: (counts: readonly (readonly [type: string, count: number])[]) => string
  readonly stateChanged: (node: string, state: string) => string
  readonly hasCrashed: (node: string) => string
  readonly hasRestarted: (node: string) => string
  readonly hasJoined: (node: string) => string
  readonly hasLeft: (node: string) => string
  readonly hasPaused: (node: string) => string
  readonly hasResumed: (node: string) => string
  readonly hasPartitioned: (groups: string) => string
  readonly hasHealed: string
  readonly faultStarted: (line: string) => string
  readonly faultEnded: (line: string) => string
  readonly requestSent: (line: string) => string
  readonly operatorActed: (line: string) => string
  readonly violated: (claim: string) => string
  readonly limitReached: string
  readonly andMore: (count: number) => string
}

const en: StageTexts = {
  stage: 'Network',
  link: (a, b) => `link ${a} – ${b}`,
  zone: (name, nodes) => `${name}, availability zone with ${nodes.join(', ')}`,
  host: (name, nodes) => `${name}, host running ${nodes.join(', ')}`,

  crashed: 'crashed',
  killed: 'killed',
  paused: 'paused',
  away: 'not running',
  removed: 'removed',
  slow: (factor) => `slow ×${factor}`,
  slowBy: (byMs) => `slow ${formatSigned(byMs)} ms`,
  clockSkew: (byMs) => `clock ${formatSigned(byMs)} ms`,
  clockRate: (rate) => `clock ×${rate}`,
  diskFull: 'disk full',
  diskSlow: (factor) => `slow disk ×${factor}`,
  failing: (percent) => `${percent}% errors`,
  cut: 'cut',
  cutOneWay: (from, to) => `cut ${from} → ${to}`,
  lost: (percent) => `${percent}% loss`,
  duplicated: (percent) => `${percent}% duplicated`,
  delayed: (byMs) => `${formatSigned(byMs)} ms`,
  reordered: 'reordering',
  traffic: (factor) => `traffic ×${factor}`,
  trafficChanges: (first, factor) => `traffic ×${first} → ×${factor}`,
  onAllLinks: (fault) => `all links: ${fault}`,
  partition: 'partition',
  dropped: {
    partition: 'partition',
    cut: 'link cut',
    loss: 'packet loss',
    crashed: 'receiver crashed',
    away: 'receiver not running',
    intervention: 'injected fault',
    queue: 'queue full',
  },

  describe: 'Describe the network',
  currentTime: (seconds) => `Time: ${seconds.toFixed(3)} s.`,
  inFlight: (counts) =>
    counts.length === 0 ? 'No messages in flight.' : `Messages in flight: ${formatCounts(counts)}.`,
  stateChanged: (node, state) => `${node}: ${state}.`,
  hasCrashed: (node) => `${node} crashed.`,
  hasRestarted: (node) => `${node} restarted.`,
  hasJoined: (node) => `${node} joined the system.`,
  hasLeft: (node) => `${node} left the system.`,
  hasPaused: (node) => `${node} is paused.`,
  hasResumed: (node) => `${node} resumed.`,
  hasPartitioned: (groups) => `Network partition: ${groups}.`,
  hasHealed: 'The network has healed.',
  faultStarted: (line) => `Fault: ${line}.`,
  faultEnded: (line) => `Fault ended: ${line}.`,
  requestSent: (line) => `Request: ${line}.`,
  operatorActed: (line) => `Operator action: ${line}.`,
  violated: (claim) => `Violated: ${claim}`,
  limitReached: 'The run stopped early.',
  andMore: (count) => `And ${count} more ${pluralize('en', count, 'event', 'events')}.`,
}

const fr: StageTexts = {
  stage: 'Réseau',
  link: (a, b) => `lien ${a} – ${b}`,
  zone: (name, nodes) => `${name}, zone de disponibilité qui contient ${nodes.join(', ')}`,
  host: (name, nodes) => `${name}, hôte qui exécute ${nodes.join(', ')}`,

  crashed: 'en panne',
  killed: 'tué',
  paused: 'en pause',
  away: 'à l’arrêt',
  removed: 'retiré',
  slow: (factor) => `lenteur ×${withDecimalComma(factor)}`,
  slowBy: (byMs) => `lenteur ${formatSigned(byMs)} ms`,
  clockSkew: (byMs) => `horloge ${formatSigned(byMs)} ms`,
  clockRate: (rate) => `horloge ×${withDecimalComma(rate)}`,
  diskFull: 'disque plein',
  diskSlow: (factor) => `disque lent ×${withDecimalComma(factor)}`,
  failing: (percent) => `${withDecimalComma(percent)} % d’erreurs`,
  cut: 'coupé',
  cutOneWay: (from, to) => `coupé ${from} → ${to}`,
  lost: (percent) => `${withDecimalComma(percent)} % de pertes`,
  duplicated: (percent) => `${withDecimalComma(percent)} % de doublons`,
  delayed: (byMs) => `${formatSigned(byMs)} ms`,
  reordered: 'messages réordonnés',
  traffic: (factor) => `trafic ×${withDecimalComma(factor)}`,
  trafficChanges: (first, factor) => `trafic ×${withDecimalComma(first)} → ×${withDecimalComma(factor)}`,
  onAllLinks: (fault) => `tous les liens : ${fault}`,
  partition: 'partition',
  dropped: {
    partition: 'partition',
    cut: 'lien coupé',
    loss: 'perte de paquet',
    crashed: 'destinataire en panne',
    away: 'destinataire à l’arrêt',
    intervention: 'panne injectée',
    queue: 'file pleine',
  },

  describe: 'Décrire le réseau',
  currentTime: (seconds) => `Temps : ${withDecimalComma(seconds.toFixed(3))} s.`,
  inFlight: (counts) =>
    counts.length === 0 ? 'Aucun message en transit.' : `Messages en transit : ${formatCounts(counts)}.`,
  stateChanged: (node, state) => `${node} : ${state}.`,
  hasCrashed: (node) => `${node} a planté.`,
  hasRestarted: (node) => `${node} a redémarré.`,
  hasJoined: (node) => `${node} a rejoint le système.`,
  hasLeft: (node) => `${node} a quitté le système.`,
  hasPaused: (node) => `${node} est en pause.`,
  hasResumed: (node) => `${node} a repris.`,
  hasPartitioned: (groups) => `Partition réseau : ${groups}.`,
  hasHealed: 'Le réseau est rétabli.',
  faultStarted: (line) => `Panne : ${line}.`,
  faultEnded: (line) => `Fin de la panne : ${line}.`,
  requestSent: (line) => `Requête : ${line}.`,
  operatorActed: (line) => `Action d’exploitation : ${line}.`,
  violated: (claim) => `Propriété violée : ${claim}`,
  limitReached: 'L’exécution s’est arrêtée prématurément.',
  andMore: (count) => `Et ${count} ${pluralize('fr', count, 'autre événement', 'autres événements')}.`,
}

export const stageTexts: Readonly<Record<'en' | 'fr', StageTexts>> = { en, fr }

function formatSigned(ms: number): string {
  return ms < 0 ? `−${-ms}` : `+${ms}`
}

function formatCounts(counts: readonly (readonly [type: string, count: number])[]): string {
  return counts.map(([type, count]) => `${type} (${count})`).join(', ')
}
