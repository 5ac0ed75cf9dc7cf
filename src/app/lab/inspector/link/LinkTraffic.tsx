// A table with a column for each direction of a link. It lists the active faults, the numbers of messages sent,
// delivered and lost, and the counts by message type.
import { type ReactNode, useMemo } from 'react'
import type { Pattern } from '../../../../pattern-api/definePattern.ts'
import { recording } from '../../../../session/store.ts'
import type { LinkSelector } from '../../../../sim/intervention.ts'
import { findBarrier, selectsLink } from '../../../../sim/interventions/activeFaults.ts'
import { US_PER_MS, US_PER_S } from '../../../../sim/time.ts'
import type { Frame } from '../../../../view/frame.ts'
import { messageTone, sortMessageTypes } from '../../../../view/patternStyles.ts'
import { type StageTexts, stageTexts } from '../../../../view/stage/texts.ts'
import { LoadedRangeNote } from '../../../ui/components/LoadedRangeNote.tsx'
import tones from '../../../ui/components/tones.module.css'
import { useMessages } from '../../../ui/i18n/messages.ts'
import { useNodeNames } from '../../../ui/i18n/useNodeNames.ts'
import { detailTexts } from '../detailTexts.ts'
import css from '../Inspector.module.css'
import { countsAt, indexTraffic, type TrafficCounts } from '../indexes/traffic.ts'
import { useTraceIndex } from '../indexes/useTraceIndex.ts'

interface Props {
  readonly a: string
  readonly b: string
  readonly pattern: Pattern
  readonly frame: Frame
}

export function LinkTraffic({ a, b, pattern, frame }: Props) {
  const m = useMessages()
  const nameOf = useNodeNames()
  const { format } = m
  const details = detailTexts[m.language]
  const traffic = useTraceIndex(useMemo(() => indexTraffic(a, b), [a, b]))
  const eventCount = frame.snapshot.index
  const eventCountSecondAgo = recording().countAt(frame.t - US_PER_S)
  const directions = [traffic.forward, traffic.backward].map((direction) =>
    countsAt(direction, eventCount, eventCountSecondAgo),
  ) as [TrafficCounts, TrafficCounts]
  const texts = stageTexts[m.language]
  const faults = [describeFaults(a, b, frame, texts), describeFaults(b, a, frame, texts)]
  const types = sortMessageTypes(
    pattern,
    directions.flatMap((direction) => [...direction.types.keys()]),
  ).filter((type) => directions.some((direction) => direction.types.get(type)))
  const counts = (['sent', 'delivered', 'lost', 'perSecond'] as const).map((key) => ({
    title: details[key],
    cells: directions.map((direction) => format.number(direction[key])),
  }))
  return (
    <section className={css.section}>
      <LoadedRangeNote className={css.muted} />
      <table className={css.traffic}>
        <caption>{details.perDirection}</caption>
        <thead>
          <tr>
            <td />
            <th scope="col">{details.towards(nameOf(b))}</th>
            <th scope="col">{details.towards(nameOf(a))}</th>
          </tr>
        </thead>
        <tbody>
          {faults.some((list) => list.length > 0) && (
            <tr className={css.faultRow}>
              <th scope="row">{details.active}</th>
              {faults.map((list, direction) => (
                <td key={direction === 0 ? a : b}>{list.join(', ')}</td>
              ))}
            </tr>
          )}
          {counts.map(({ title, cells }) => (
            <Row key={title} cells={cells}>
              {title}
            </Row>
          ))}
        </tbody>
        {types.length > 0 && (
          <tbody>
            {types.map((type) => (
              <Row key={type} cells={directions.map((direction) => format.number(direction.types.get(type) ?? 0))}>
                <span className={tones.dot} data-tone={messageTone(pattern, type)} /> <span>{type}</span>
              </Row>
            ))}
          </tbody>
        )}
      </table>
    </section>
  )
}

function Row({ children, cells }: { readonly children: ReactNode; readonly cells: readonly string[] }) {
  return (
    <tr>
      <th scope="row">{children}</th>
      {cells.map((cell, direction) => (
        <td key={direction}>{cell}</td>
      ))}
    </tr>
  )
}

/** Describes the faults that affect messages from `from` to `to`. */
function describeFaults(from: string, to: string, { faults }: Frame, texts: StageTexts): string[] {
  const coversDirection = (link: LinkSelector) => selectsLink(link, from, to)
  const blockedBy = findBarrier(faults, from, to)
  return [
    ...(blockedBy === null ? [] : [blockedBy === 'cut' ? texts.cut : texts.partition]),
    ...faults.drops.filter(({ link }) => coversDirection(link)).map(({ percent }) => texts.lost(percent)),
    ...faults.delays.filter(({ link }) => coversDirection(link)).map(({ byUs }) => texts.delayed(byUs / US_PER_MS)),
    ...faults.duplicates.filter(({ link }) => coversDirection(link)).map(({ percent }) => texts.duplicated(percent)),
    ...(faults.reorders.some(coversDirection) ? [texts.reordered] : []),
  ]
}
