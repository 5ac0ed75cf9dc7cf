// A text alternative to the statechart: a table of its transitions by source state, with their triggers and targets.
import { Fragment } from 'react'
import type { ChartTransition, Statechart } from '../../../../sim/machine/statechart.ts'
import type { LocalizedText } from '../../../../text/localizedText.ts'
import { isAncestor } from '../../../../view/statechart/attachEdges.ts'
import type { Labeller, TransitionLabel } from '../../../../view/statechart/boxContent.ts'
import { TriggerIcon } from '../../../../view/statechart/StatechartLabel.tsx'
import { useMessages, useTexts } from '../../../ui/i18n/messages.ts'
import { detailTexts } from '../detailTexts.ts'
import { coverageTexts } from './coverageTexts.ts'
import css from './Statechart.module.css'
import type { CoverageView } from './useCoverage.ts'

interface Props {
  readonly chart: Statechart
  readonly labeller: Labeller
  /** The ids of the transitions that the node may have taken last. */
  readonly highlighted: ReadonlySet<number>
  readonly coverage?: CoverageView | undefined
  /** If set, the table lists only the transitions that apply in the state with this path: its own, then its ancestors'. */
  readonly from?: string
}

export function TransitionTable({ chart, labeller, highlighted, coverage, from }: Props) {
  const m = useMessages()
  const details = useTexts(detailTexts)
  const titleOf = (path: string) => {
    const state = chart.states.find((candidate) => candidate.path === path)
    // A transition declared on the root state, which has no parent, applies in any state.
    return state && state.parent !== null ? labeller.title(state) : labeller.anyState
  }
  const renderTargets = ({ targets, ignores }: ChartTransition) => {
    if (targets.length > 0) return m.format.list(targets.map(titleOf))
    return <span className={css.muted}>{ignores ? details.ignores : details.stays}</span>
  }
  const sources =
    from === undefined
      ? chart.states
      : chart.states.filter(({ path }) => path === from || isAncestor(path, from)).reverse()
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
                      <LabelText label={{ ...labeller.label(transition), guard: labeller.fullGuard(transition) }} />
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

function LabelText({ label }: { readonly label: TransitionLabel }) {
  const { trigger, guard } = label
  return (
    <span className={css.label}>
      <StandaloneTriggerIcon label={label} />
      <span>
        <span>{trigger}</span>
        {trigger !== '' && guard !== '' && ' '}
        <span className={css.guard}>{guard}</span>
      </span>
    </span>
  )
}

/** The icon of a transition's trigger, for use outside the statechart. */
export function StandaloneTriggerIcon({ label }: { readonly label: Pick<TransitionLabel, 'triggerKind' | 'tone'> }) {
  return (
    <svg width={14} height={14} viewBox="-7 -7 14 14" aria-hidden="true">
      <TriggerIcon label={label} x={0} y={0} />
    </svg>
  )
}
