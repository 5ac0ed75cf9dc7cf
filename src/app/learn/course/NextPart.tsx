// Leads on from an activity that is done: to the next part of the plan that the learner follows, if there is one.
import type { ReactNode } from 'react'
import type { Run } from '../../../sim/run.ts'
import { useTexts } from '../../ui/i18n/messages.ts'
import { planLink, useFollowedPosition } from './navigation.ts'
import { PartAnchor } from './PartAnchor.tsx'
import { nextTexts } from './texts.ts'

interface Props {
  readonly run: Run
  readonly className: string | undefined
  /** What is offered outside a plan. */
  readonly children: ReactNode
}

export function NextPart({ run, className, children }: Props) {
  const texts = useTexts(nextTexts)
  const position = useFollowedPosition(run)
  if (!position) return children
  const { plan, index } = position
  return index + 1 < plan.parts.length ? (
    <PartAnchor className={className} plan={plan} index={index + 1}>
      {texts.part}
    </PartAnchor>
  ) : (
    <a className={className} href={planLink(plan)}>
      {texts.backToPlan}
    </a>
  )
}
