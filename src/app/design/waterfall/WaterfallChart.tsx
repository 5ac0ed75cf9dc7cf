// Draws a waterfall as a table, in which a screen reader finds each row's bars as a list of durations.
import type { Bar, Waterfall, WaterfallRow } from '../../../designer/measurements/waterfall.ts'
import type { NameOf } from '../../../text/nodeNames.ts'
import { useMessages, useTexts } from '../../ui/i18n/messages.ts'
import { waterfallTexts } from './texts.ts'
import css from './WaterfallChart.module.css'

interface Props {
  readonly waterfall: Waterfall
  readonly nameOf: NameOf
}

const SUCCESSES: readonly WaterfallRow['outcome'][] = ['done', 'degraded', 'hit', 'miss', 'stale']
const INDENT_EM = 0.6

export function WaterfallChart({ waterfall, nameOf }: Props) {
  const t = useTexts(waterfallTexts)
  const { format } = useMessages()
  const { rows, fromUs, untilUs } = waterfall
  return (
    <>
      <table className={css.chart}>
        <thead>
          <tr>
            <th scope="col">
              <span className="visually-hidden">{t.columns.call}</span>
            </th>
            <th scope="col">
              <span className={css.axis}>
                <span>{format.number(0)}</span> <span>{format.duration(untilUs - fromUs)}</span>
              </span>
            </th>
            <th scope="col">
              <span className="visually-hidden">{t.columns.result}</span>
            </th>
          </tr>
        </thead>
        <tbody>
          {rows.map((row) => (
            <Row key={row.id} row={row} waterfall={waterfall} nameOf={nameOf} />
          ))}
        </tbody>
      </table>
      <Legend bars={rows.flatMap(({ bars }) => bars)} />
    </>
  )
}

function Row({ row, waterfall, nameOf }: Props & { readonly row: WaterfallRow }) {
  const t = useTexts(waterfallTexts)
  const { format } = useMessages()
  const widthOf = (us: number) => `${(100 * us) / (waterfall.untilUs - waterfall.fromUs)}%`
  const describe = ({ activity, fromUs, untilUs, isAbandoned }: Bar) =>
    [t.activities[activity], format.duration(untilUs - fromUs), ...(isAbandoned ? [t.abandoned] : [])].join(' ')
  return (
    <tr>
      <th scope="row" style={{ paddingInlineStart: `${row.depth * INDENT_EM}em` }}>
        <span>{nameOf(row.node)}</span> {row.attempt > 1 && <small>{t.repeats[row.kind](row.attempt)}</small>}
        <span className="visually-hidden">{t.calledBy(nameOf(row.from))}</span>
      </th>
      <td>
        <span className="visually-hidden">{row.bars.map(describe).join(', ')}</span>
        <div className={css.track} aria-hidden>
          {row.bars.map((bar) => (
            <span
              key={bar.fromUs}
              className={css.bar}
              title={describe(bar)}
              data-activity={bar.activity}
              data-abandoned={bar.isAbandoned}
              style={{ left: widthOf(bar.fromUs - waterfall.fromUs), width: widthOf(bar.untilUs - bar.fromUs) }}
            />
          ))}
          {row.gaveUpUs !== null && (
            <span className={css.gaveUp} style={{ left: widthOf(row.gaveUpUs - waterfall.fromUs) }} />
          )}
        </div>
      </td>
      <td className={css.result}>
        <small data-failed={!SUCCESSES.includes(row.outcome)}>{t.outcomes[row.outcome]}</small>{' '}
        {row.durationUs !== null && <span>{format.duration(row.durationUs)}</span>}
      </td>
    </tr>
  )
}

/** Lists only the kinds of bar that are drawn. */
function Legend({ bars }: { readonly bars: readonly Bar[] }) {
  const t = useTexts(waterfallTexts)
  const drawn = Object.entries(t.activities).filter(([activity]) => bars.some((bar) => bar.activity === activity))
  return (
    <ul className={css.legend} aria-hidden>
      {drawn.map(([activity, label]) => (
        <li key={activity}>
          <span className={css.bar} data-activity={activity} />
          <span>{label}</span>
        </li>
      ))}
      {bars.some(({ isAbandoned }) => isAbandoned) && (
        <li>
          <span className={css.bar} data-abandoned />
          {t.abandoned}
        </li>
      )}
    </ul>
  )
}
