// The Weak points tab: which single faults break the open design, why, and what helps.
import { useEffect, useMemo, useRef, useState } from 'react'
import type { Design } from '../../../designer/design.ts'
import { screenWarnings } from '../../../designer/document/warnings.ts'
import { objectivesById } from '../../../designer/objectives/claimsOf.ts'
import { describeObjective } from '../../../designer/objectives/wording.ts'
import type { Pattern } from '../../../pattern-api/definePattern.ts'
import { quote } from '../../../runs/why/texts.ts'
import { useSession } from '../../../session/store.ts'
import type { DesignDocument, Run } from '../../../sim/run.ts'
import { joinPhrases, joinSentences } from '../../../text/sentences.ts'
import { emptyZonesOf, isSystemFault } from '../../../weakPoints/cases/faults.ts'
import type { TestedRemedy } from '../../../weakPoints/remedies/tryRemedy.ts'
import { shownViolations, shownWarnings } from '../../../weakPoints/report/findings.ts'
import { describeLuckyCaches } from '../../../weakPoints/report/neverTested.ts'
import { layOut, summarize, summarizeWarnings } from '../../../weakPoints/report/ranking.ts'
import { describeCase, describeEmptyZone } from '../../../weakPoints/report/tableTexts.ts'
import controls from '../../ui/components/controls.module.css'
import { useText, useTexts } from '../../ui/i18n/messages.ts'
import { useDesign } from '../state/currentDesign.ts'
import { showDesignTab } from '../state/designTab.ts'
import { CellDetails } from './CellDetails.tsx'
import { CellReport } from './CellReport.tsx'
import { acceptFaults, applyRemedy, comparedCell, playFaults } from './cellActions.ts'
import { type Change, changeOf, cureOf, fewerLossesOf, hasOtherLength } from './cellChanges.ts'
import {
  type Cell,
  casesOf,
  cellOfRun,
  conclude,
  countLongRuns,
  hasAllVerdicts,
  isViolated,
  obstacleOf,
  replayOf,
  statusOf,
  systemCasesOf,
} from './cells.ts'
import { FaultTable } from './FaultTable.tsx'
import { Remedies } from './Remedies.tsx'
import { ReportButton } from './ReportButton.tsx'
import { StatusIcon } from './StatusIcon.tsx'
import { weakPointsTexts } from './texts.ts'
import { useCellTitle } from './useCellTitle.ts'
import css from './WeakPoints.module.css'
import { startSearch, tableKey, useWeakPoints } from './weakPointsStore.ts'

interface Props {
  readonly pattern: Pattern
  readonly run: Run
}

export function WeakPointsPanel({ document, ...props }: Props & { readonly document: DesignDocument }) {
  const t = useTexts(weakPointsTexts)
  const text = useText()
  const design = useDesign(document)
  const obstacle = obstacleOf(design)
  if (obstacle === 'noObjectives') return <NotReady title={t.noObjectives} help={t.noObjectivesHelp} />
  if (obstacle) return <NotReady title={t.unfinished} help={text(obstacle.text)} />
  return <Results design={design} {...props} />
}

function NotReady({ title, help }: { readonly title: string; readonly help: string }) {
  const t = useTexts(weakPointsTexts)
  return (
    <div className={css.panel}>
      <div className={css.section}>
        <h2>{title}</h2>
        <p className={css.note}>{help}</p>
      </div>
      <button type="button" className={controls.button} onClick={() => showDesignTab('build')}>
        {t.toBuild}
      </button>
    </div>
  )
}

function Results({ design, pattern, run }: Props & { readonly design: Design }) {
  const t = useTexts(weakPointsTexts)
  const text = useText()
  const overloads = useMemo(() => screenWarnings(design).filter(({ kind }) => kind === 'overload'), [design])
  const { current, previous, status } = useWeakPoints()
  const heading = useRef<HTMLHeadingElement>(null)
  const overview = useRef<HTMLDivElement>(null)
  const report = useRef<HTMLDivElement>(null)
  const [clickedId, setClickedId] = useState<string | null>(null)
  const [remediedRun, setRemediedRun] = useState<Run | null>(null)
  useEffect(() => {
    if (useWeakPoints.getState().status === 'idle') startSearch(run, pattern)
  }, [status, run, pattern])

  const { cells, headroom } = current.key === tableKey(run) ? current : { cells: [], headroom: undefined }
  // A challenge has its own faults, so its cells are explained without being played.
  const isChallenge = run.challenge !== undefined
  const comparison = useSession((session) => session.comparison)
  // A remedy may be compared under a longer fault than its cell's.
  const compared = comparedCell(cells, run, comparison)
  const open = isChallenge ? cells.find(({ id }) => id === clickedId) : (cellOfRun(cells, run) ?? compared)
  // Every design starts without faults, which is only worth a report if something went wrong.
  const chosen = open && (open.fault || clickedId || !['held', 'pending'].includes(statusOf(open))) ? open : undefined
  const { kind, total } = conclude(design, cells)
  const worst = kind === 'failsWithoutFaults' ? null : summarize(design, casesOf(cells), systemCasesOf(cells))
  const normal = cells[0]?.result
  const missesNothing = kind === 'held' || kind === 'untested'
  const { unfinishedWork = null, wouldNotLast = null } =
    normal && missesNothing ? summarizeWarnings(design, normal, casesOf(cells), systemCasesOf(cells)) : {}
  const warned = unfinishedWork ? 'unfinished' : wouldNotLast && 'declining'
  const title = kind === 'violated' ? worst && text(worst.title) : t.conclusions[warned ?? kind](total)
  const warnings = warned && joinSentences([unfinishedWork, wouldNotLast])
  const lead = normal && kind === 'failsWithoutFaults' ? describeCase(design, null, normal) : (worst?.text ?? warnings)
  const luckyCaches = useMemo(() => (normal ? describeLuckyCaches(design, normal) : []), [design, normal])
  const hasOnlyLuckyCaches = normal && luckyCaches.length > 0 && normal.passes && shownWarnings(normal).length === 0
  const warningKinds = new Set(
    cells.flatMap(({ result }) => (result ? shownWarnings(result) : [])).map((one) => one.kind),
  )
  const units = cells
    .flatMap(({ result }) => (result ? shownViolations(result) : []))
    .map(({ severity }) => severity.unit)
  const hasFailed = status === 'failed'
  const longRuns = hasFailed ? null : countLongRuns(cells)
  const hasAdvice = Boolean(chosen?.advice)
  useEffect(() => {
    if (!clickedId) return
    overview.current?.querySelector('[aria-current="true"]')?.scrollIntoView({ block: 'nearest' })
    report.current?.scrollIntoView({ block: 'nearest' })
    // Under a table that stays in sight, a long report gives up its first lines for the buttons of the first remedy.
    if (overview.current && getComputedStyle(overview.current).position === 'sticky')
      report.current?.querySelector('li button')?.scrollIntoView({ block: 'nearest' })
  }, [clickedId, hasAdvice])

  function choose(cell: Cell): void {
    setClickedId(cell.id)
    const replay = replayOf(cell)
    if (!isChallenge && replay) playFaults(replay)
  }

  function apply(remedy: TestedRemedy): void {
    if (applyRemedy(remedy)) setRemediedRun(useSession.getState().run)
    setClickedId(null)
    // The focused button disappears with its table.
    heading.current?.focus()
  }

  function undoRemedy(): void {
    useSession.getState().undo()
    heading.current?.focus()
  }

  function accept(component: string): void {
    acceptFaults(design, component)
    heading.current?.focus()
  }

  return (
    <div className={css.panel} data-working={status === 'working'}>
      <div className={css.section} role="status">
        <h2 ref={heading} tabIndex={-1}>
          {hasFailed ? t.failed : title}
        </h2>
        {lead && <p>{text(lead)}</p>}
        {luckyCaches.length > 0 && <p>{text(joinSentences(luckyCaches))}</p>}
        <p className={css.note}>
          {hasFailed ? (
            t.failedHelp
          ) : (
            <Hint design={design} cells={cells} previous={previous.cells} isChallenge={isChallenge} />
          )}
        </p>
      </div>
      {longRuns && <p className={css.note}>{t.longRuns(longRuns.finished, longRuns.planned)}</p>}
      {run === remediedRun && (
        <button type="button" className={controls.button} onClick={undoRemedy}>
          {t.undoRemedy}
        </button>
      )}
      {hasFailed && (
        <button type="button" className={controls.button} onClick={() => startSearch(run, pattern)}>
          {t.retry}
        </button>
      )}
      {overloads.map((warning) => (
        <p key={warning.text.en} className={css.warning}>
          <StatusIcon status="stopped" />
          <span>{text(warning.text)}</span>
        </p>
      ))}
      <div ref={overview} className={css.overview} data-open={Boolean(chosen?.result)}>
        <FaultTable design={design} cells={cells} previous={previous.cells} chosen={chosen} onChoose={choose} />
      </div>
      <div ref={report} className={css.report}>
        <div aria-live="polite">
          {chosen?.result && <CellReport design={design} pattern={pattern} cell={chosen} result={chosen.result} />}
        </div>
        {chosen &&
          isViolated(chosen) &&
          !hasFailed &&
          (isChallenge ? (
            <p className={css.note}>{t.noRemedyInChallenge}</p>
          ) : (
            <Remedies pattern={pattern} cell={chosen} design={design} onApply={apply} onAccept={accept} />
          ))}
      </div>
      {chosen?.result && (
        <CellDetails pattern={pattern} seed={run.seed} cell={chosen} result={chosen.result} isPlayed={!isChallenge} />
      )}
      <p className={css.note}>
        {[
          ...emptyZonesOf(design).map((zone) => text(describeEmptyZone(zone))),
          t.columnsHelp,
          units.some((unit) => unit === 'wait-ms' || unit === 'duplicates') && t.unitsHelp,
          cells.some(({ result }) => result?.collapse) && t.collapseHelp,
          ...[...warningKinds].map((one) => t.warningsHelp[one]),
          cells.some((cell) => statusOf(cell) === 'same') && (hasOnlyLuckyCaches ? t.othersMetHelp : t.sameHelp),
          cells.some((cell) => !cell.isRequired && isViolated(cell)) && t.optionalHelp,
        ]
          .filter(Boolean)
          .join(' ')}
      </p>
      {!hasFailed && (
        <section className={css.section} aria-label={t.traffic}>
          <h3>{t.traffic}</h3>
          <p role="status">{headroom ? text(headroom.text) : t.tryingTraffic}</p>
          {headroom && headroom.factor > 0 && !isChallenge && (
            <button type="button" className={controls.button} onClick={() => playFaults(headroom.run)}>
              {t.watchSpike}
            </button>
          )}
        </section>
      )}
      {/* The report's remedies would be the answer to a challenge. */}
      {!hasFailed && !isChallenge && <ReportButton key={tableKey(run)} design={design} pattern={pattern} run={run} />}
    </div>
  )
}

interface HintProps {
  readonly design: Design
  readonly cells: readonly Cell[]
  readonly previous: readonly Cell[]
  readonly isChallenge: boolean
}

/** Says what the last change did, once every verdict is known. Otherwise, says what to do. */
function Hint({ design, cells, previous, isChallenge }: HintProps) {
  const t = useTexts(weakPointsTexts)
  const text = useText()
  const inTable = layOut(casesOf(cells)).shown.map(({ cell }) => cell)
  const shown = cells.filter((cell) => !cell.fault || isSystemFault(cell.fault) || inTable.includes(cell))
  const titleOf = useCellTitle(design)
  if (previous.length === 0 || !hasAllVerdicts(cells))
    return <span>{isChallenge ? t.chooseToRead : t.chooseToWatch}</span>
  const changed = (change: Change) => shown.filter((cell) => changeOf(cell, previous) === change)
  const worse = changed('worse').map((cell) => {
    const fewer = fewerLossesOf(cell, previous)
    return fewer ? t.missesWithFewerLosses(titleOf(cell), fewer.before, fewer.now) : titleOf(cell)
  })
  const summary = cells.some((cell) => hasOtherLength(cell, previous))
    ? t.otherLength
    : t.sinceChange(changed('better').length, worse.length)
  const tell = (sentence: (cells: string) => string, titles: readonly string[]) =>
    titles.length > 0 ? sentence(titles.join(' · ')) : []
  const cure = cureOf(cells, previous)
  const cured = [...objectivesById(design)].flatMap(([id, objective]) =>
    cure?.objectives.includes(id) ? quote(describeObjective(objective).title) : [],
  )
  const sentences = [
    cure ? t.cured(text(joinPhrases(cured)), cure.mayBeChance) : [],
    summary,
    tell(t.worse, worse),
    tell(t.nowMisses, changed('nowMisses').map(titleOf)),
    tell(t.nowMeets, changed('nowMeets').map(titleOf)),
  ]
  return <span>{sentences.flat().join(' ')}</span>
}
