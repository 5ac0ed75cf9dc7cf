// What went wrong when a group does not catch up.

import { foldedValues } from '../../../../pattern-parts/accounts/diagrams.ts'
import { required } from '../../../../pattern-parts/accounts/events.ts'
import { overdueTimelineOf } from '../../../../pattern-parts/accounts/timeline.ts'
import type { Account, QuantityDiagram, Violation } from '../../../../sim/violation.ts'
import { formatDuration } from '../../../../text/durations.ts'
import type { LocalizedText } from '../../../../text/localizedText.ts'
import { pluralize } from '../../../../text/pluralize.ts'
import { groupLetter } from '../../content/names.ts'
import type { LogSettings } from '../../parameters.ts'
import { groupOf } from '../../protocol/config.ts'
import { consumerFields } from '../../protocol/consumer/consumer.ts'
import type { LogTrace } from '../../protocol/trace.ts'
import { findStall, type LagRecovery, lagDrains, normalLagOf, type Stall, totalLagIn } from '../lagRecovery.ts'
import { busiestLoad, capacity } from '../timing.ts'

type LogViolation = Violation<LogSettings, LogTrace>

/** A group's progress when the monitor began to wait, and at the deadline. */
interface Period {
  readonly start: LagRecovery
  readonly end: LagRecovery
  readonly duration: LocalizedText
}

export function explainLastingLag(violation: LogViolation): Account {
  const { settings, event } = violation
  const monitor = lagDrains(settings)
  const since = required(violation.evidence[0])
  const period = {
    start: violation.fold(monitor, since),
    end: violation.fold(monitor),
    duration: formatDuration(event.t - since.t),
  }
  const stall = required(findStall(period.end, required(event.evidence[0]), settings))
  const { group } = stall
  const { what, label, first, last } =
    stall.kind === 'ahead' ? describeOffsetAhead(group, stall.partition, period) : describeLag(stall, period)
  const node = findBusiestMember(violation, period.end, group)
  const account = {
    what,
    marks: [{ node, label, isWrong: true }],
    steps: [
      { event: since, says: first },
      { event, says: last },
    ],
  }
  if (stall.kind !== 'lagging')
    return {
      ...account,
      diagram: overdueTimelineOf(violation, [], { node, label, says: last, since: since.t }).diagram,
    }
  const diagram: QuantityDiagram = {
    kind: 'quantity',
    title: { en: `Lag of Group ${groupLetter(group)}`, fr: `Lag du groupe ${groupLetter(group)}` },
    values: foldedValues(violation, monitor, (state) => totalLagIn(state, group), since.t - (event.t - since.t) / 2),
    limit: { value: normalLagOf(settings), label: { en: 'normal lag', fr: 'lag normal' } },
  }
  return { ...account, diagram, limit: busiestLoad(settings) > capacity(settings) ? OVERLOAD : undefined }
}

const OVERLOAD: LocalizedText = {
  en: 'A log absorbs a burst, but not a lasting overload. A consumer receives more records than it can process, so the group needs faster consumers, or more consumers and partitions.',
  fr: 'Un journal absorbe un pic, mais pas une surcharge durable. Un consommateur reçoit plus de messages qu’il ne peut en traiter : il faut des consommateurs plus rapides, ou davantage de consommateurs et de partitions.',
}

/** The member whose partitions are furthest from their committed offsets. */
function findBusiestMember(violation: LogViolation, { hw, committed }: LagRecovery, group: string): string {
  const nodes = violation.nodes()
  const distanceOf = (id: string) =>
    (consumerFields.of(nodes[id]).assigned ?? []).reduce(
      (sum, partition) => sum + Math.abs((hw[partition] ?? 0) - (committed[`${group}.${partition}`] ?? 0)),
      0,
    )
  return violation.topology.nodes
    .flatMap(({ id, role }) => (role === 'consumer' && groupOf(id, violation.settings) === group ? id : []))
    .reduce((busiest, id) => (distanceOf(id) > distanceOf(busiest) ? id : busiest))
}

const countRecords = (count: number): LocalizedText => ({
  en: `${count} ${pluralize('en', count, 'record', 'records')}`,
  fr: `${count} ${pluralize('fr', count, 'message', 'messages')}`,
})

function describeLag({ kind, group }: Stall, { start, end, duration }: Period) {
  const letter = groupLetter(group)
  const [before, after] = [countRecords(totalLagIn(start, group)), countRecords(totalLagIn(end, group))]
  const label = { en: 'group behind', fr: 'groupe en retard' }
  const first = {
    en: `Group ${letter} is ${before.en} behind.`,
    fr: `Le groupe ${letter} a ${before.fr} de retard.`,
  }
  if (kind === 'idle')
    return {
      label,
      first,
      what: {
        en: `Group ${letter} had to make progress within ${duration.en}, but its offsets did not advance, and it was still ${after.en} behind.`,
        fr: `Le groupe ${letter} devait progresser en ${duration.fr}, mais ses offsets n’ont pas avancé, et il avait toujours ${after.fr} de retard.`,
      },
      last: {
        en: 'None of its committed offsets has advanced since then.',
        fr: 'Aucun de ses offsets validés n’a avancé depuis.',
      },
    }
  const growthOf = (valueIn: (state: LagRecovery, partition: string) => number | undefined) =>
    Object.keys(end.hw).reduce(
      (sum, one) => sum + Math.max(0, (valueIn(end, one) ?? 0) - (valueIn(start, one) ?? 0)),
      0,
    )
  const added = countRecords(growthOf(({ hw }, partition) => hw[partition]))
  const done = countRecords(growthOf(({ committed }, partition) => committed[`${group}.${partition}`]))
  return {
    label,
    first,
    what: {
      en: `Group ${letter} had to reduce its lag within ${duration.en}, but the lag went from ${totalLagIn(start, group)} to ${after.en}.`,
      fr: `Le groupe ${letter} devait réduire son lag en ${duration.fr}, mais celui-ci est passé de ${totalLagIn(start, group)} à ${after.fr}.`,
    },
    last: {
      en: `Since then, the topic has gained ${added.en}, while the group has advanced by ${done.en}.`,
      fr: `Depuis, le topic a reçu ${added.fr}, tandis que le groupe a avancé de ${done.fr}.`,
    },
  }
}

function describeOffsetAhead(group: string, partition: string, { start, duration }: Period) {
  const letter = groupLetter(group)
  const [offset, hw] = [start.committed[`${group}.${partition}`], start.hw[partition]]
  return {
    label: { en: 'offset too high', fr: 'offset trop élevé' },
    what: {
      en: `The committed offset of Group ${letter} stayed beyond the high watermark of partition ${partition} for ${duration.en}, so new records could be skipped.`,
      fr: `L’offset validé du groupe ${letter} est resté ${duration.fr} au-delà du high watermark de la partition ${partition} : de nouveaux messages risquaient d’être sautés.`,
    },
    first: {
      en: `Group ${letter} has committed offset ${offset} in partition ${partition}, but the high watermark is only ${hw}.`,
      fr: `Le groupe ${letter} a validé l’offset ${offset} de la partition ${partition}, mais le high watermark n’est qu’à ${hw}.`,
    },
    last: { en: 'The group has still not corrected its offset.', fr: 'Le groupe n’a toujours pas corrigé son offset.' },
  }
}
