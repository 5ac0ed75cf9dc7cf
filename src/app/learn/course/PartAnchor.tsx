// A link to one part of a course plan. Following it also records the user's position in the plan.
import type { ComponentProps } from 'react'
import { useMessages } from '../../ui/i18n/messages.ts'
import { followPart } from './followedPart.ts'
import { type PlanPosition, slideLink } from './navigation.ts'
import { openingLink } from './openingStory.ts'

/** Renders nothing if the plan has no part at `index`. */
export function PartAnchor({ plan, index, ...props }: PlanPosition & ComponentProps<'a'>) {
  const { language } = useMessages()
  const part = plan.parts[index]
  return (
    part && (
      <a
        href={part.kind === 'slide' ? slideLink({ plan, index }) : openingLink(part, language, plan)}
        onClick={({ ctrlKey, metaKey, shiftKey }) => {
          // With one of these keys, the link opens in another tab or window.
          if (!ctrlKey && !metaKey && !shiftKey) followPart(plan, index)
        }}
        {...props}
      />
    )
  )
}
