// What Raft promises: the five properties of its figure 3, and what clients see of them.
import { ALL_BUT_DISK_LOSS, type Claim } from '../../sim/claim.ts'
import type { AccessOf } from '../../sim/history/access.ts'
import { linearizable } from '../../sim/history/linearizable.ts'
import type { Intervention } from '../../sim/intervention.ts'
import type { Settings } from '../../sim/run.ts'
import { oneLeaderPerTerm } from '../common/raft/oneLeaderPerTerm.ts'
import { leaderAppendOnly, leaderCompleteness, logMatching, stateMachineSafety } from './safety.ts'

const DISKS = {
  en: 'Each server finds on its disk what it forced there. Nothing is assumed of the network, of clocks or of speed.',
  fr: 'Chaque serveur retrouve sur son disque ce qu’il y a forcé. Rien n’est supposé du réseau, des horloges ni des vitesses.',
}

/** Each key is a register; who deletes it writes nothing there. */
const accessOf: AccessOf = ({ type, key: asked, value: written = null }, value) => {
  const key = String(asked)
  if (type === 'get') return { kind: 'read', key, values: value === null ? [] : [value] }
  return { kind: 'write', key, value: type === 'delete' ? null : written }
}

/** Without an entry of each leader's own term, members must stay who they are. */
const majoritiesOverlap = (settings: Settings, interventions: readonly Intervention[]) =>
  settings.leaderNoop === true || !interventions.some(changesMembers)

const commitsSafely = (settings: Settings, interventions: readonly Intervention[]) =>
  settings.commitOnlyOwnTerm === true && majoritiesOverlap(settings, interventions)

const changesMembers = (one: Intervention) => one.kind === 'do' && ['join', 'leave'].includes(one.action)

export const claims: readonly Claim[] = [
  {
    id: 'election-safety',
    kind: 'safety',
    title: { en: 'Election safety', fr: 'Sûreté de l’élection' },
    sentence: {
      en: 'At most one leader is elected in a term.',
      fr: 'Au plus un leader est élu par mandat.',
    },
    assumes: DISKS,
    tolerates: ALL_BUT_DISK_LOSS,
    counterexample: 'lost-disk',
    promised: (settings, _, interventions) => majoritiesOverlap(settings, interventions),
    monitor: () => oneLeaderPerTerm,
  },
  {
    id: 'leader-append-only',
    kind: 'safety',
    title: { en: 'A leader only appends', fr: 'Un leader ne fait qu’ajouter' },
    sentence: {
      en: 'A leader never overwrites or deletes an entry of its log; it only adds new ones.',
      fr: 'Un leader n’écrase ni n’efface jamais une entrée de son journal ; il en ajoute seulement.',
    },
    assumes: DISKS,
    tolerates: ALL_BUT_DISK_LOSS,
    counterexample: 'begins-anew',
    promised: () => true,
    monitor: () => leaderAppendOnly,
  },
  {
    id: 'log-matching',
    kind: 'safety',
    title: { en: 'Logs match', fr: 'Concordance des journaux' },
    sentence: {
      en: 'Where two logs have an entry of the same index and term, they are the same up to there.',
      fr: 'Si deux journaux ont une entrée de même rang et de même mandat, ils sont identiques jusque-là.',
    },
    assumes: DISKS,
    tolerates: ALL_BUT_DISK_LOSS,
    counterexample: 'lost-disk',
    promised: (settings, _, interventions) => majoritiesOverlap(settings, interventions),
    monitor: () => logMatching,
  },
  {
    id: 'leader-completeness',
    kind: 'safety',
    title: { en: 'Leader completeness', fr: 'Complétude du leader' },
    sentence: {
      en: 'An entry that was committed is in the log of every leader of a later term.',
      fr: 'Une entrée validée est dans le journal de tous les leaders des mandats suivants.',
    },
    assumes: DISKS,
    tolerates: ALL_BUT_DISK_LOSS,
    counterexample: 'counting-copies',
    promised: (settings, _, interventions) => commitsSafely(settings, interventions),
    monitor: () => leaderCompleteness,
  },
  {
    id: 'state-machine-safety',
    kind: 'safety',
    title: { en: 'All do the same', fr: 'Tous font la même chose' },
    sentence: {
      en: 'No two servers ever apply different entries at the same place of the log.',
      fr: 'Jamais deux serveurs n’appliquent des entrées différentes au même rang du journal.',
    },
    assumes: DISKS,
    tolerates: ALL_BUT_DISK_LOSS,
    counterexample: 'counting-copies',
    promised: (settings, _, interventions) => commitsSafely(settings, interventions),
    monitor: () => stateMachineSafety,
  },
  {
    id: 'linearizable',
    kind: 'safety',
    title: { en: 'As if there were one server', fr: 'Comme s’il n’y avait qu’un serveur' },
    sentence: {
      en: 'All requests have an order that agrees with real time, in which each takes effect once, and each read returns the write before it.',
      fr: 'Toutes les requêtes ont un ordre conforme au temps réel, où chacune prend effet une seule fois et où chaque lecture rend l’écriture qui la précède.',
    },
    assumes: {
      en: 'As above; clients have sessions, and no leader answers a read from its memory alone.',
      fr: 'Comme ci-dessus ; les clients ont des sessions, et aucun leader ne répond à une lecture de sa seule mémoire.',
    },
    tolerates: ALL_BUT_DISK_LOSS,
    counterexample: 'stale-read',
    promised: (settings, _, interventions) =>
      commitsSafely(settings, interventions) && settings.sessions === true && settings.reads !== 'memory',
    monitor: () => linearizable(accessOf),
  },
]
