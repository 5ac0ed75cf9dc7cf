// The lab's top bar: the logo, the open pattern with its tabs, and the actions on the run. The rest is in a menu.
// On a phone held sideways, only that menu's button is left.

import { useSession } from '../../../session/store.ts'
import { Icon } from '../../../view/icons.tsx'
import { toggleComparison } from '../../display/comparison/comparisonActions.ts'
import { useIsTurnOffered } from '../../display/narration/conclusionPlaces.ts'
import { isYourTurn, offersYourTurn, startYourTurn } from '../../display/narration/handOver.ts'
import { narrationTexts } from '../../display/narration/texts.ts'
import { statusTexts } from '../../display/status/texts.ts'
import { MenuTools } from '../../lab/stage/FoldedTools.tsx'
import { EnglishTitle } from '../../learn/glossary/EnglishTitle.tsx'
import { useCompact, useSideways } from '../../ui/browser/useMedia.ts'
import controls from '../../ui/components/controls.module.css'
import { TabList } from '../../ui/components/Tabs.tsx'
import { useMessages, useText, useTexts } from '../../ui/i18n/messages.ts'
import { showLeftTab } from '../../ui/state/panels.ts'
import { openDialog, useUiStore } from '../../ui/state/uiStore.ts'
import { labLessonLink } from '../panels/labLessonLink.ts'
import { LEFT_TABS_ID, leftTabsOf } from '../panels/leftTabs.ts'
import { PanelBar } from '../panels/PanelBar.tsx'
import type { PanelProps } from '../panels/props.ts'
import { Logo } from './Logo.tsx'
import { MoreMenu } from './MoreMenu.tsx'
import { ResumeWalkthroughButton } from './ResumeWalkthroughButton.tsx'
import css from './TopBar.module.css'

export function TopBar() {
  const text = useText()
  const compact = useCompact()
  const isSideways = useSideways()
  const pattern = useSession((session) => session.pattern)
  const run = useSession((session) => session.run)
  const hasPanels = !compact && pattern && run
  if (isSideways && pattern && run) return <FoldedBar pattern={pattern} run={run} />
  return (
    <header className={css.bar}>
      <div className={css.start}>
        <Logo compact={compact} />
      </div>
      {pattern && (
        <div className={css.titles}>
          <h1 className={css.title} title={text(pattern.card.title)}>
            {text(pattern.card.title)}
          </h1>
          <EnglishTitle title={pattern.card.title} />
        </div>
      )}
      {hasPanels && <PatternTabs pattern={pattern} run={run} />}
      <div className={css.actions}>
        <ResumeWalkthroughButton />
        <YourTurnButton />
        {!compact && <RunActions />}
        <MoreMenu panels={hasPanels ? ['left', 'right'] : []} />
      </div>
    </header>
  )
}

function FoldedBar({ pattern, run }: PanelProps) {
  const title = useText()(pattern.card.title)
  return (
    <header className={css.folded}>
      <h1 className="visually-hidden">{title}</h1>
      <MoreMenu panels={[]}>
        <div className={css.heading}>
          <Logo compact />
          <b className={css.title}>{title}</b>
          <div className={css.actions}>
            <ResumeWalkthroughButton />
            <YourTurnButton />
          </div>
        </div>
        <PanelBar pattern={pattern} run={run} />
        <MenuTools />
      </MoreMenu>
    </header>
  )
}

function PatternTabs({ pattern, run }: PanelProps) {
  const m = useMessages()
  const active = useUiStore((ui) => ui.leftTab)
  const isPanelShown = useUiStore((ui) => ui.leftOpen)
  const lesson = labLessonLink(pattern, run)
  return (
    <div className={css.navigation}>
      {lesson && (
        <a className={css.link} href={lesson}>
          {m.panels.lesson}
        </a>
      )}
      <TabList
        id={LEFT_TABS_ID}
        className={css.tabs}
        label={m.panels.pattern}
        tabs={leftTabsOf(pattern, run).map((id) => ({ id, title: m.panels[id] }))}
        active={active}
        isPanelShown={isPanelShown}
        onChange={showLeftTab}
      />
    </div>
  )
}

/** It steps aside while that situation is open and unedited, and while a conclusion offers it. */
function YourTurnButton() {
  const texts = useTexts(narrationTexts)
  const { startAgain } = useTexts(statusTexts)
  const isOffered = useSession((session) => offersYourTurn(session) && !isYourTurn(session))
  const isRestart = useSession(({ origin }) => origin?.situation.yourTurn !== undefined)
  const isInConclusion = useIsTurnOffered()
  if (!isOffered || isInConclusion) return null
  return (
    <button type="button" className={`${controls.button} ${css.yourTurn}`} onClick={startYourTurn}>
      {isRestart ? startAgain : texts.yourTurn}
    </button>
  )
}

export function RunActions() {
  const m = useMessages()
  const hasRun = useSession((session) => session.run !== null)
  const comparing = useSession((session) => session.comparison !== null)
  return (
    <>
      <button
        type="button"
        className={`${controls.button} ${css.action}`}
        aria-label={m.compare.compare}
        aria-pressed={comparing}
        aria-keyshortcuts="V"
        title={m.playback.withShortcut(m.compare.compare, 'V')}
        disabled={!hasRun}
        onClick={toggleComparison}
      >
        <Icon name="compare" size={16} />
        <span>{m.compare.compare}</span>
      </button>
      <button
        type="button"
        className={`${controls.button} ${css.action}`}
        aria-label={m.topBar.share}
        aria-haspopup="dialog"
        disabled={!hasRun}
        onClick={() => openDialog('share')}
      >
        <Icon name="share" size={16} />
        <span>{m.topBar.share}</span>
      </button>
    </>
  )
}
