// The start page: a live simulation, a way in for each kind of visitor, the catalogue and the course plans. The
// list of lessons, the glossary and the other pages without a run are shown in the same frame.

import { useEffect, useLayoutEffect } from 'react'
import {
  GLOSSARY_LINK,
  isDesignerHash,
  isGlossaryHash,
  isQuizHash,
  isTextbooksHash,
  LESSONS_LINK,
  MARKING_LINK,
  PRACTICE_LINK,
  STATEMENT_LINK,
} from '../../../session/navigation/router.ts'
import { useSession } from '../../../session/store.ts'
import { Icon } from '../../../view/icons.tsx'
import { usePlan } from '../../learn/course/followedPart.ts'
import { planIdFromHash } from '../../learn/course/navigation.ts'
import { QUIZ_TITLE } from '../../learn/course/quiz.ts'
import { loadAllTerms } from '../../learn/glossary/loadGlossary.ts'
import { PRACTICE_TITLE } from '../../learn/practice/texts.ts'
import { CoursePlans } from '../../teach/plans/CoursePlans.tsx'
import { useHash } from '../../ui/browser/useHash.ts'
import controls from '../../ui/components/controls.module.css'
import { IconButton } from '../../ui/components/IconButton.tsx'
import { LanguageSwitch } from '../../ui/components/LanguageSwitch.tsx'
import { useMessages, useText } from '../../ui/i18n/messages.ts'
import { preloadSoon, startPageQueue } from '../../ui/lazy/componentLoader.ts'
import { lazyComponent } from '../../ui/lazy/lazyComponent.tsx'
import { Notices } from '../../ui/notices/Notices.tsx'
import { useSaveOffline } from '../../ui/offline/useSaveOffline.ts'
import { useScreenHas } from '../../ui/state/screenMode.ts'
import { openDialog, select, useUiStore } from '../../ui/state/uiStore.ts'
import { Dialogs } from '../dialogs/Dialogs.tsx'
import { lazyScreen } from '../loading/lazyScreen.tsx'
import { DropTarget } from '../open/DropTarget.tsx'
import { useShortcuts } from '../shortcuts/useShortcuts.ts'
import { Logo } from '../topBar/Logo.tsx'
import { ThemeSwitch } from '../topBar/ThemeSwitch.tsx'
import { Catalogue, LessonList } from './Catalogue.tsx'
import { Footer } from './Footer.tsx'
import css from './StartPage.module.css'
import { COURSES_ID } from './sections.ts'
import { TeacherTools } from './TeacherTools.tsx'
import { useStartTexts } from './texts.ts'
import { Welcome } from './Welcome.tsx'

/** The designer is large, so it is not preloaded with the other screens. */
const LazyDesignerHome = lazyScreen(async () => (await import('../../design/home/DesignerHome.tsx')).DesignerHome, {
  preload: false,
})

/** The glossary page, downloaded together with all the terms. It is too large to preload with the other screens. */
const LazyGlossaryPage = lazyScreen(
  async () => {
    const [{ GlossaryPage }, terms] = await Promise.all([
      import('../../learn/glossary/GlossaryPage.tsx'),
      loadAllTerms(),
    ])
    return () => <GlossaryPage terms={terms} />
  },
  { preload: false },
)

/** Only teachers need the marking page, so it is not preloaded with the other screens. */
const LazyMarkingPage = lazyScreen(async () => (await import('../../teach/marking/MarkingPage.tsx')).MarkingPage, {
  preload: false,
})

const LazyTextbooksPage = lazyScreen(
  async () => (await import('../../learn/textbooks/TextbooksPage.tsx')).TextbooksPage,
  {
    preload: false,
  },
)

const LazyPracticePage = lazyScreen(async () => (await import('../../teach/practice/PracticePage.tsx')).PracticePage, {
  preload: false,
})

const LazyQuizPage = lazyScreen(async () => (await import('../../teach/quiz/QuizPage.tsx')).QuizPage, {
  preload: false,
})

const LazyStatementPage = lazyScreen(async () => (await import('./StatementPage.tsx')).StatementPage, {
  preload: false,
})

const ProjectedPlan = lazyComponent(async () => (await import('../../teach/projector/ProjectedPlan.tsx')).ProjectedPlan)

export function StartPage() {
  const [hash] = useHash()
  const isGlossaryOpen = isGlossaryHash(hash)
  const isMarkingOpen = hash === MARKING_LINK
  const dialog = useUiStore((ui) => ui.dialog)
  const isProjected = useScreenHas('slides')
  const isPlanLoading = usePlan(planIdFromHash(hash)) === 'loading'
  usePageTitle(hash)
  useShortcuts()
  useSaveOffline()
  useEffect(() => {
    // Clear the UI state that belonged to the previous run.
    select(null)
    useUiStore.setState({
      leftTab: 'lab',
      mobilePanel: null,
      suspendedWalkthrough: null,
      walkthroughOrigin: 'start',
      visibleRange: null,
      markedNodes: [],
    })
    // Preload the next screens while the user reads, so that they open immediately.
    void preloadSoon(startPageQueue)
  }, [])
  if (isProjected)
    return (
      <>
        {!isPlanLoading && <ProjectedPlan hash={hash} />}
        <Dialogs pattern={null} run={null} />
      </>
    )
  return (
    <div className={css.page}>
      <Header isGlossaryOpen={isGlossaryOpen} />
      {dialog === null && (
        <div className={css.notices}>
          <Notices />
        </div>
      )}
      <Content hash={hash} />
      {/* Under a table of students, “Saved in this browser” would seem to be about their answers. */}
      {!isMarkingOpen && <Footer />}
      <Dialogs pattern={null} run={null} />
      <DropTarget />
    </div>
  )
}

function usePageTitle(hash: string): void {
  const { page } = useMessages()
  const text = useText()
  const { statement } = useStartTexts()
  const names: Readonly<Record<string, string>> = {
    [LESSONS_LINK]: page.lessons,
    [MARKING_LINK]: page.markHomework,
    [PRACTICE_LINK]: text(PRACTICE_TITLE),
    [STATEMENT_LINK]: statement,
    ...(isDesignerHash(hash) && { [hash]: page.designer }),
    ...(isGlossaryHash(hash) && { [hash]: page.glossary }),
    ...(isQuizHash(hash) && { [hash]: text(QUIZ_TITLE) }),
    ...(isTextbooksHash(hash) && { [hash]: page.textbooks }),
  }
  const name = names[hash]
  const title = name ? page.title(name) : 'Faultline'
  useEffect(() => {
    document.title = title
  }, [title])
}

function Content({ hash }: { readonly hash: string }) {
  // These pages would otherwise open as far down as the link that led to them.
  useLayoutEffect(() => {
    if (hash === LESSONS_LINK || isDesignerHash(hash)) scrollTo(0, 0)
  }, [hash])
  if (isGlossaryHash(hash)) return <LazyGlossaryPage />
  if (isDesignerHash(hash)) return <LazyDesignerHome />
  if (isTextbooksHash(hash)) return <LazyTextbooksPage />
  if (isQuizHash(hash)) return <LazyQuizPage />
  if (hash === MARKING_LINK) return <LazyMarkingPage />
  if (hash === PRACTICE_LINK) return <LazyPracticePage />
  if (hash === STATEMENT_LINK) return <LazyStatementPage />
  if (hash === LESSONS_LINK)
    return (
      <main id="stage" className={css.main}>
        <LessonList />
      </main>
    )
  return (
    <main id="stage" className={css.main}>
      <Welcome />
      <div className={css.columns}>
        <Catalogue />
        <div id={COURSES_ID} className={css.courses} tabIndex={-1}>
          <CoursePlans />
          <TeacherTools />
        </div>
      </div>
    </main>
  )
}

function Header({ isGlossaryOpen }: { readonly isGlossaryOpen: boolean }) {
  const m = useMessages()
  const isOpening = useSession((session) => session.pendingPatternId !== null)
  return (
    <header className={css.bar} aria-busy={isOpening}>
      <Logo />
      <div className={css.lookUp}>
        <button
          type="button"
          className={css.paletteButton}
          aria-haspopup="dialog"
          aria-keyshortcuts="/ Control+K Meta+K"
          onClick={() => openDialog('palette')}
        >
          <Icon name="search" size={20} />
          <span>{m.palette.placeholder}</span>
          <kbd translate="no" className={controls.key}>
            /
          </kbd>
        </button>
        <a className={css.glossaryLink} href={GLOSSARY_LINK} aria-current={isGlossaryOpen ? 'page' : undefined}>
          {m.palette.groups.term}
        </a>
      </div>
      <div className={css.actions}>
        <LanguageSwitch />
        <ThemeSwitch />
        <IconButton
          icon="open"
          aria-haspopup="dialog"
          aria-label={m.topBar.open}
          title={m.open.title}
          onClick={() => openDialog('open')}
        />
      </div>
    </header>
  )
}
