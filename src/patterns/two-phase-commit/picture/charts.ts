// The charts: the outcomes, latency and cost of transfers, the time in doubt, and the locks.

import type { Chart } from '../../../pattern-api/chart.ts'
import { countChart, latencyChart, outcomeOf } from '../../../pattern-api/defaultCharts.ts'
import { withKey, withoutKey } from '../../../pattern-parts/node/records.ts'
import type { FieldsOf } from '../../../pattern-parts/node/shownFields.ts'
import { chartFromFold } from '../../../pattern-parts/views/folds.ts'
import type { TraceFold } from '../../../sim/replay/traceFold.ts'
import { US_PER_MS } from '../../../sim/time.ts'
import type { TraceEvent } from '../../../sim/trace.ts'
import { disksFold } from '../claims/disks.ts'
import { queueLength } from '../protocol/lockQueue.ts'
import { participantFields } from '../protocol/participant.ts'
import { heldLocks, lockFieldsIn } from '../protocol/shownAccounts.ts'
import type { TwoPhaseTrace } from '../protocol/trace.ts'
import { costsFold } from './costs.ts'

const outcomes = countChart({
  id: 'outcomes',
  title: { en: 'Transfers by outcome', fr: 'Virements par résultat' },
  series: [
    { id: 'ok', title: { en: 'committed', fr: 'validés' }, tone: 'good' },
    { id: 'funds', title: { en: 'insufficient funds', fr: 'solde insuffisant' }, tone: 'bad' },
    { id: 'locked', title: { en: 'lock timeout', fr: 'timeout du verrou' }, tone: 'waiting' },
    { id: 'timeout', title: { en: 'vote timeout', fr: 'timeout des votes' }, tone: 'warning' },
    { id: 'refused', title: { en: 'other aborts', fr: 'autres annulations' }, tone: 'error' },
    { id: 'unknown', title: { en: 'unknown outcome', fr: 'résultat indéterminé' }, tone: 'neutral' },
  ],
  seriesOf: (event: TraceEvent<TwoPhaseTrace>) => {
    if (event.type !== 'operation.completed' || event.outcome !== 'fail') return outcomeOf(event)
    const { value: reason } = event
    return reason === 'funds' || reason === 'locked' || reason === 'timeout' ? reason : 'refused'
  },
})

/** The line rises while a participant is in doubt, so each peak shows how long a doubt lasted. */
const doubt = chartFromFold(disksFold, {
  id: 'doubt',
  title: { en: 'Time in doubt', fr: 'Durée de l’incertitude' },
  kind: 'level',
  unit: 'ms',
  series: [{ id: 'doubt', title: { en: 'longest current wait', fr: 'plus longue attente en cours' }, tone: 'waiting' }],
  measure: ({ t }, record, before, { doubts: [oldest] }) => {
    if (oldest?.t !== before.doubts[0]?.t) record('doubt', oldest ? (t - oldest.t) / US_PER_MS : 0, oldest ? 1000 : 0)
  },
})

/** The shown fields of each running bank, as of the last change to its locks or its lock queue. */
const locksFold: TraceFold<Readonly<Record<string, Partial<FieldsOf<typeof participantFields>>>>> = {
  start: {},
  next: (banks, event) => {
    if (event.type === 'node.crashed') return withoutKey(banks, event.node)
    if (event.type !== 'node.context') return banks
    const changes = participantFields.changedBy(event)
    const affectsLocks = changes.waiting !== undefined || lockFieldsIn(changes).length > 0
    return affectsLocks ? withKey(banks, event.node, { ...banks[event.node], ...changes }) : banks
  },
}

const locks = chartFromFold(locksFold, {
  id: 'locks',
  title: { en: 'Locks', fr: 'Verrous' },
  kind: 'level',
  series: [
    { id: 'locked', title: { en: 'locked accounts', fr: 'comptes verrouillés' }, tone: 'waiting' },
    { id: 'waiting', title: { en: 'waiting transfers', fr: 'virements en attente' }, tone: 'warning' },
  ],
  measure: (_, record, before, after) => {
    if (after === before) return
    const banks = Object.values(after)
    const queued = banks.reduce((sum, { waiting }) => sum + queueLength(waiting), 0)
    record('locked', banks.flatMap(heldLocks).length)
    record('waiting', queued)
  },
})

const cost = chartFromFold(costsFold, {
  id: 'cost',
  title: { en: 'Cost of the latest transaction', fr: 'Coût de la dernière transaction' },
  kind: 'level',
  series: [
    { id: 'message', title: { en: 'messages', fr: 'messages' }, tone: 'request' },
    { id: 'forced', title: { en: 'forced writes', fr: 'écritures forcées' }, tone: 'command' },
  ],
  measure: (_, record, before, after) => {
    const latest = after !== before && after.byTx.last()?.value
    if (!latest || latest === before.byTx.last()?.value) return
    record('message', latest.message)
    record('forced', latest.forced)
  },
})

const duration = latencyChart({
  id: 'duration',
  title: { en: 'Transfer latency', fr: 'Latence des virements' },
  series: [{ id: 'transfers', title: { en: 'transfers', fr: 'virements' }, tone: 'calm' }],
})

export const charts = (): readonly Chart[] => [outcomes, doubt, locks, cost, duration]
