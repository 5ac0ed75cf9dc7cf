// The first slide of a course plan: its title, its objectives or else its parts, and the link that opens it. It replaces the start page while
// the projector is on.
import { useEffect, useLayoutEffect, useState } from 'react'
import type { Plan } from '../../../runs/plans/plan.ts'
import { useText } from '../../ui/i18n/messages.ts'
import { coverLink } from './classLinks.ts'
import { goToNextSlide, slidePosition } from './clicker.ts'
import { ProjectedLink } from './ProjectedLink.tsx'
import { ProjectorFrame } from './ProjectorFrame.tsx'
import { closeProjector } from './projectorMode.ts'
import css from './Slides.module.css'
import { shrinkBeyond } from './shrinkBeyond.ts'

export function ProjectedCover() {
  // The address changes before the first part has loaded, and the cover stays until then.
  const [plan] = useState(() => slidePosition()?.plan)
  useEffect(() => {
    if (!plan) closeProjector()
  }, [plan])
  return plan && <Cover plan={plan} />
}

function Cover({ plan }: { readonly plan: Plan }) {
  const text = useText()
  const outline = plan.objectives ? text(plan.objectives).split(/\n+/) : plan.parts.map(({ title }) => text(title))
  const [hash, setHash] = useState<string>()
  useEffect(() => void coverLink(plan).then(setHash), [plan])
  useLayoutEffect(() => {
    addEventListener('keydown', onKeyDown)
    return () => removeEventListener('keydown', onKeyDown)
  }, [])
  return (
    <ProjectorFrame title={text(plan.title)} headline={<p className={css.coverTitle}>{text(plan.title)}</p>} hasSlides>
      <div className={css.ending}>
        <ol className={css.outline} style={shrinkBeyond(6, outline.length)}>
          {outline.map((line, index) => (
            <li key={index}>{line}</li>
          ))}
        </ol>
        {hash && <ProjectedLink hash={hash} isLarge />}
      </div>
    </ProjectorFrame>
  )
}

/** On the other slides, these two keys belong to the story or to the lab. */
function onKeyDown(event: KeyboardEvent): void {
  if (document.querySelector('dialog[open]')) return
  if (event.key === ' ' && !(event.target instanceof HTMLButtonElement)) goToNextSlide()
  if (event.key !== 'Escape') return
  // The same key press would otherwise close the plan's dialog as it reappears.
  event.preventDefault()
  closeProjector()
}
