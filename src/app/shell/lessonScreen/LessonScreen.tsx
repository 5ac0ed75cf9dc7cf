// The screen of a lesson: the essay or its practice questions, under the same top bar as the pattern's lab. No run is open.

import { useEffect, useMemo } from 'react'
import type { Card } from '../../../pattern-api/definePattern.ts'
import { unknownPattern } from '../../../patterns/loadPattern.ts'
import { findLessonId } from '../../../runs/links/lessonLink.ts'
import { START_HASH } from '../../../session/navigation/router.ts'
import type { LessonVisit } from '../../../session/state.ts'
import { useSession } from '../../../session/store.ts'
import { useFollowedPosition } from '../../learn/course/navigation.ts'
import { Lesson } from '../../learn/lesson/Lesson.tsx'
import { listLessons } from '../../learn/lesson/lessonList.ts'
import { PlanBar } from '../../teach/plans/PlanBar.tsx'
import { useMessages, useText } from '../../ui/i18n/messages.ts'
import { lazyComponent, lazyPanel } from '../../ui/lazy/lazyComponent.tsx'
import { Notices } from '../../ui/notices/Notices.tsx'
import { useSaveOffline } from '../../ui/offline/useSaveOffline.ts'
import { showLeftTab } from '../../ui/state/panels.ts'
import { useScreenHas } from '../../ui/state/screenMode.ts'
import { type LeftTab, select, useUiStore } from '../../ui/state/uiStore.ts'
import { useCatalogue } from '../../ui/state/useCatalogue.ts'
import { Dialogs } from '../dialogs/Dialogs.tsx'
import { DropTarget } from '../open/DropTarget.tsx'
import { useShortcuts } from '../shortcuts/useShortcuts.ts'
import { LessonBar } from './LessonBar.tsx'
import css from './LessonScreen.module.css'
import { useLightPrint } from './useLightPrint.ts'

const LazyPractice = lazyPanel(async () => (await import('./PracticeScreen.tsx')).PracticeScreen)

const LazyProjectedText = lazyComponent(
  async () => (await import('../../teach/projector/ProjectedText.tsx')).ProjectedText,
)

export function LessonScreen() {
  const visit = useSession((session) => session.lesson)
  const dialog = useUiStore((ui) => ui.dialog)
  useShortcuts()
  useSaveOffline()
  useLightPrint()
  useEffect(() => {
    // Clear the UI state that belonged to the previous run.
    select(null)
    useUiStore.setState({ leftTab: 'lab', mobilePanel: null, visibleRange: null, markedNodes: [] })
  }, [])
  return (
    <>
      {visit && <LessonPage visit={visit} />}
      {dialog === null && (
        <div className={css.notices}>
          <Notices />
        </div>
      )}
      <Dialogs pattern={null} run={null} />
      <DropTarget />
    </>
  )
}

function LessonPage({ visit }: { readonly visit: LessonVisit }) {
  const m = useMessages()
  const text = useText()
  const catalogue = useCatalogue()
  const lessonId = findLessonId(visit.id) ?? visit.id
  const card = listLessons(catalogue).find(({ id }) => id === lessonId)
  const visitAtPart = useMemo(() => withPartSection(visit, catalogue), [visit, catalogue])
  const position = useFollowedPosition()
  const isProjected = useScreenHas('slides')
  const title = card ? m.page.title(text(card.title)) : 'Faultline'
  useEffect(() => {
    document.title = title
  }, [title])
  if (!card)
    return (
      <main className={css.unknown}>
        <p role="alert">{text(unknownPattern(visit.id))}</p>
        <a href={START_HASH}>{m.topBar.home}</a>
      </main>
    )
  if (isProjected && position && !visit.practice) return <LazyProjectedText position={position} />
  const openLab = (tab: LeftTab) => {
    if (tab !== 'lab') showLeftTab(tab)
    visit.openLab()
  }
  return (
    <>
      <LessonBar card={card} onOpenLab={openLab} />
      {visit.practice ? (
        <LazyPractice key={visit.entryId} visit={visit} />
      ) : (
        <>
          {position && (
            <div className={css.planBar}>
              <PlanBar />
            </div>
          )}
          <Lesson key={card.id} card={card} visit={visitAtPart} onOpenLab={() => openLab('lab')} />
        </>
      )}
    </>
  )
}

/** A link to a part that has no lesson of its own leads to the section about the part's situation. */
function withPartSection(visit: LessonVisit, catalogue: readonly Card[]): LessonVisit {
  if (findLessonId(visit.id) === visit.id) return visit
  const part = catalogue.flatMap(({ parts = [] }) => parts).find(({ id }) => id === visit.id)
  return part && visit.section === null ? { ...visit, section: part.situation } : visit
}
