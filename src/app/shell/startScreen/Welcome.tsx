// The top of the start page: what Faultline is, one button to start or continue, a simulation to break,
// and the ways in.

import { loadPattern } from '../../../patterns/loadPattern.ts'
import { listNewestFirst, splitKey } from '../../../runs/progress/progress.ts'
import { Icon } from '../../../view/icons.tsx'
import { findPlan, useFollowedPart } from '../../learn/course/followedPart.ts'
import { PartAnchor } from '../../learn/course/PartAnchor.tsx'
import { useMyPlans } from '../../learn/course/planStore.ts'
import { createDownloadHook } from '../../learn/lesson/useDownload.ts'
import { useProgress } from '../../learn/progress/progressStore.ts'
import { progressTexts } from '../../learn/progress/texts.ts'
import { useMessages, useText, useTexts } from '../../ui/i18n/messages.ts'
import { useCatalogue } from '../../ui/state/useCatalogue.ts'
import { DemoFrame } from './demo/DemoFrame.tsx'
import { findNextLink } from './findNextLink.ts'
import { useStartTexts } from './texts.ts'
import { WaysIn } from './WaysIn.tsx'
import css from './Welcome.module.css'

const usePattern = createDownloadHook(loadPattern)

export function Welcome() {
  const texts = useStartTexts()
  return (
    <div className={css.welcome}>
      <div className={css.introduction}>
        <h1>{texts.title}</h1>
        <p className={css.tagline}>{texts.about}</p>
        <MainLink />
      </div>
      <div className={css.demo}>
        <DemoFrame />
      </div>
      <WaysIn />
    </div>
  )
}

function MainLink() {
  const { language: lang } = useMessages()
  const text = useText()
  const texts = useTexts(progressTexts)
  const { progress } = useProgress()
  const myPlans = useMyPlans(({ plans }) => plans)
  const followedPlan = findPlan(useFollowedPart(({ planId }) => planId))
  const [lastDone] = listNewestFirst(progress.done)[0] ?? []
  const { value: lastPattern } = usePattern((lastDone && splitKey(lastDone).ids[0]) ?? null)
  const next = findNextLink({ progress, catalogue: useCatalogue(), myPlans, followedPlan, lastPattern, lang })
  if (!next) return null
  const props = {
    className: css.mainLink,
    href: next.href,
    children: (
      <>
        <Icon name="play" size={22} />
        <span>
          <strong>{next.isStart ? texts.start : texts.continue}</strong> <span>{text(next.title)}</span>
        </span>
      </>
    ),
  }
  return next.position ? <PartAnchor {...next.position} {...props} /> : <a {...props} />
}
