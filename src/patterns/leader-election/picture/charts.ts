// Charts of the number of leaders, the time without one, the cost of elections and the outcome of writes.

import type { Chart } from '../../../pattern-api/chart.ts'
import { countChart } from '../../../pattern-api/defaultCharts.ts'
import { chartFromFold } from '../../../pattern-parts/views/folds.ts'
import {
  clusterFold,
  electionsFold,
  isElectionMessage,
  isLeaderless,
  isStaleLeader,
  leadersOf,
} from '../claims/cluster.ts'
import type { ElectionSettings } from '../parameters.ts'
import { raftFields } from '../protocol/raft.ts'
import { type ElectionTrace, HEARTBEATS } from '../protocol/trace.ts'

export function charts(_: ElectionSettings, variant: string): readonly Chart[] {
  return [leaders, leaderless, cost, traffic, writes, ...(variant === 'raft' ? [term] : [])]
}

const leaders = chartFromFold(clusterFold, {
  id: 'leaders',
  title: { en: 'Number of leaders', fr: 'Nombre de leaders' },
  kind: 'level',
  series: [{ id: 'leaders', title: { en: 'leaders', fr: 'leaders' }, tone: 'leading' }],
  bounds: [{ title: { en: 'expected', fr: 'attendu' }, value: 1 }],
  measure: (_, record, before, after) => {
    if (after !== before) record('leaders', leadersOf(after).length)
  },
})

/** Rises while there is no leader, so the height of each peak is the length of that period. */
const leaderless = chartFromFold(clusterFold, {
  id: 'leaderless',
  title: { en: 'Time without a leader', fr: 'Temps sans leader' },
  kind: 'level',
  unit: 'ms',
  series: [{ id: 'leaderless', title: { en: 'without a leader', fr: 'sans leader' }, tone: 'bad' }],
  measure: (_, record, before, after) => {
    if (after !== before && isLeaderless(after) !== isLeaderless(before))
      record('leaderless', 0, isLeaderless(after) ? 1000 : 0)
  },
})

const cost = chartFromFold(electionsFold, {
  id: 'cost',
  title: { en: 'Messages in the latest election', fr: 'Messages de la dernière élection' },
  kind: 'level',
  series: [{ id: 'messages', title: { en: 'messages', fr: 'messages' }, tone: 'vote' }],
  measure: (_, record, before, after) => {
    if (after.count !== before.count || after.messages !== before.messages) record('messages', after.messages)
  },
})

const traffic = countChart<ElectionTrace>({
  id: 'traffic',
  title: { en: 'Messages sent', fr: 'Messages envoyés' },
  series: [
    { id: 'heartbeat', title: { en: 'heartbeats', fr: 'heartbeats' }, tone: 'probe' },
    { id: 'election', title: { en: 'elections', fr: 'élections' }, tone: 'vote' },
    { id: 'work', title: { en: 'writes', fr: 'écritures' }, tone: 'request' },
  ],
  seriesOf: (event) =>
    event.type === 'message.sent' &&
    (HEARTBEATS.includes(event.message.type) ? 'heartbeat' : isElectionMessage(event) ? 'election' : 'work'),
})

const writes = chartFromFold(electionsFold, {
  id: 'work',
  title: { en: 'Writes', fr: 'Écritures' },
  kind: 'count',
  series: [
    { id: 'accepted', title: { en: 'accepted', fr: 'acceptées' }, tone: 'good' },
    {
      id: 'stale',
      title: { en: 'accepted by a replaced leader', fr: 'acceptées par un leader remplacé' },
      tone: 'bad',
    },
    { id: 'lost', title: { en: 'abandoned', fr: 'abandonnées' }, tone: 'warning' },
  ],
  measure: (event, record, elections) => {
    if (event.type === 'message.sent' && event.message.type === 'response')
      record(isStaleLeader(elections, event.from) ? 'stale' : 'accepted')
    if (event.type === 'operation.completed' && event.outcome !== 'ok') record('lost')
  },
})

const term: Chart<number> = {
  id: 'term',
  title: { en: 'Highest term', fr: 'Mandat le plus élevé' },
  kind: 'level',
  series: [{ id: 'term', title: { en: 'term', fr: 'mandat' }, tone: 'calm' }],
  start: 0,
  next: (highest, event, record) => {
    const { term: current = 0 } = raftFields.changedBy(event)
    if (current <= highest) return highest
    record('term', current)
    return current
  },
}
