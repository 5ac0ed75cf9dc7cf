// A text alternative to the statechart: a table of its transitions by source state, with their words, triggers
// and targets.
import { Fragment, useMemo } from 'react'
import type { ChartTransition } from '../../../../sim/machine/statechart.ts'
import type { LocalizedText } from '../../../../text/localizedText.ts'
import { findArrows, isAncestor, isBareArrow } from '../../../../view/statechart/arrows.ts'
import { statechartTexts } from '../../../../view/statechart/texts.ts'
import { useMessages, useTexts } from '../../../ui/i18n/messages.ts'
import { detailTexts } from '../detailTexts.ts'
import { coverageTexts } from './coverageTexts.ts'
import type { LiveChart } from './liveChart.ts'
import css from './Statechart.module.css'

interface Props {
  readonly live: LiveChart
  /** If set, the table lists only the transitions that apply in the state with this path: its own, then its ancestors'. */
  readonly from?: string
}

export function TransitionTable({ live, from }: Props) {
  const { chart, wholeChart, labeller, highlighted, coverage } = live
  const m = useMessages()
  const details = useTexts(detailTexts)
  const arrows = useMemo(() => findArrows(chart).filter((arrow) => !isBareArrow(arrow)), [chart])
  const titleOf = (path: string) => {
    const state = wholeChart.states.find((candidate) => candidate.path === path)
    // A transition declared on the root state, which has no parent, applies in any state.
    return state && state.parent !== null ? labeller.title(state) : labeller.anyState
  }
  /** A transition of any state can be on several arrows. If their words differ, each names the state that it leaves. */
  const wordsOf = (transition: ChartTransition): string[] => {
    const carrying = arrows.filter(
      ({ source, transitions }) =>
        transitions.includes(transition) && (from === undefined || source === from || isAncestor(source, from)),
    )
    const words = [...new Set(carrying.map(labeller.words))]
    if (words.length <= 1) return words
    return carrying.map((arrow) => statechartTexts[m.language].exit(titleOf(arrow.source), labeller.words(arrow)))
  }
  const renderTargets = ({ targets, ignores }: ChartTransition) => {
    if (targets.length > 0) return m.format.list(targets.map(titleOf))
    return <span className={css.muted}>{ignores ? details.ignores : details.stays}</span>
  }
  const sources =
    from === undefined
      ? wholeChart.states
      : wholeChart.states.filter(({ path }) => path === from || isAncestor(path, from)).reverse()
  return (
    <table className={css.table}>
      <thead>
        <tr>
          <th scope="col">{details.triggerColumn}</th>
          <th scope="col">{details.targetColumn}</th>
        </tr>
      </thead>
      {sources.map(({ path }) => {
        const outgoing = chart.transitions.filter(({ source }) => source === path)
        const isShown = outgoing.length > 0 || from === path
        return (
          isShown && (
            <tbody key={path}>
              <tr>
                <th scope="rowgroup" colSpan={2}>
                  {titleOf(path)}
                </th>
              </tr>
              {outgoing.map((transition) => (
                <Fragment key={transition.id}>
                  <tr data-highlighted={highlighted.has(transition.id)}>
                    <td>
                      {wordsOf(transition).map((words) => (
                        <p key={words}>{words}</p>
                      ))}
                      <p className={css.muted} translate="no">
                        {labeller.code(transition)}
                      </p>
                      {highlighted.has(transition.id) && (
                        <span className="visually-hidden">{`, ${details.lastTaken}`}</span>
                      )}
                    </td>
                    <td>{renderTargets(transition)}</td>
                  </tr>
                  {transition.ruledOut && (
                    <tr>
                      <td colSpan={2} className={css.unreached}>
                        {coverageTexts[m.language].ruledOut}
                      </td>
                    </tr>
                  )}
                  {coverage?.unreached?.transitions.has(transition.id) && (
                    <UnreachedRow reason={coverage.untestedReason(transition)} />
                  )}
                </Fragment>
              ))}
            </tbody>
          )
        )
      })}
    </table>
  )
}

/**
 * Marks the transition above as not reached, with the reason if there is one. It is a separate row because the panel is
 * too narrow for a third column.
 */
function UnreachedRow({ reason }: { readonly reason: LocalizedText | undefined }) {
  const { language } = useMessages()
  const texts = coverageTexts[language]
  return (
    <tr>
      <td colSpan={2} className={css.unreached}>
        <strong>{reason ? texts.untested : texts.unreached}</strong> <span>{reason?.[language]}</span>
      </td>
    </tr>
  )
}
