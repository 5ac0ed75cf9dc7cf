// The panel to the left of the stage. It shows the tab that is selected in the top bar.
import type { ReactNode } from 'react'
import { useSession } from '../../../session/store.ts'
import { useHasCard } from '../../display/status/statusStore.ts'
import { NoteList } from '../../lab/notes/NoteList.tsx'
import { RequestLine } from '../../lab/ownRequest/RequestLine.tsx'
import { RunSettings } from '../../lab/parameters/RunSettings.tsx'
import { hasChanges } from '../../lab/situations/hasChanges.ts'
import { OpenSituation } from '../../lab/situations/OpenSituation.tsx'
import { WhatYouDid } from '../../lab/situations/WhatYouDid.tsx'
import { ReturnButton } from '../../lab/status/ReturnButton.tsx'
import { StatusSection } from '../../lab/status/StatusSection.tsx'
import { ExercisePanel } from '../../learn/exercise/lazyComponents.ts'
import { ChallengeList } from '../../learn/lesson/ChallengeList.tsx'
import { ExerciseList } from '../../learn/lesson/ExerciseList.tsx'
import { WalkthroughList } from '../../learn/lesson/WalkthroughList.tsx'
import { TabPanel } from '../../ui/components/Tabs.tsx'
import { useMessages } from '../../ui/i18n/messages.ts'
import { type LeftTab, useUiStore } from '../../ui/state/uiStore.ts'
import { LEFT_TABS_ID } from './leftTabs.ts'
import { NewcomerOffer } from './NewcomerOffer.tsx'
import type { PanelProps } from './props.ts'
import css from './SidePanels.module.css'

/** `children` stay above the content of every tab. */
export function LeftPanel({ pattern, run, children }: PanelProps & { readonly children: ReactNode }) {
  const m = useMessages()
  const tab = useUiStore((ui) => ui.leftTab)
  return (
    <aside className={css.left} aria-label={m.panels.pattern}>
      {children}
      <TabPanel key={pattern.card.id} id={LEFT_TABS_ID} active={tab} contentScrolls={tab === 'exercise'}>
        <LeftTabContent tab={tab} pattern={pattern} run={run} />
      </TabPanel>
    </aside>
  )
}

export function LeftTabContent({ tab, pattern, run }: PanelProps & { readonly tab: LeftTab }) {
  const exercise = useSession((session) => session.exercise)
  const hasCard = useHasCard()
  const isChanged = useSession(hasChanges)
  const hasAllParameters = useUiStore((ui) => ui.parametersOpen)
  switch (tab) {
    case 'stories':
      return <WalkthroughList pattern={pattern} />
    case 'lab':
      return (
        <div className={css.sections} data-has-card={hasCard} data-has-all-parameters={hasAllParameters}>
          <ReturnButton />
          {!hasCard && <NewcomerOffer pattern={pattern} run={run} />}
          {run.challenge === undefined && <OpenSituation pattern={pattern} />}
          {hasCard ? <StatusSection pattern={pattern} /> : <RequestLine layout="panel" />}
          {isChanged && <WhatYouDid pattern={pattern} run={run} />}
          <NoteList notes={run.notes} />
          <div className={css.settings} data-run-settings>
            <RunSettings pattern={pattern} run={run} />
          </div>
        </div>
      )
    case 'challenges':
      return (
        <div className={css.sections}>
          <ChallengeList pattern={pattern} run={run} />
          <ExerciseList patternId={run.pattern} run={run} />
        </div>
      )
    case 'exercise':
      return exercise && <ExercisePanel exercise={exercise} run={run} />
  }
}
