// The design challenges on the designer's home, with a tick on those that the learner has solved. A card resumes
// the latest attempt, if there is one.

import { useMemo } from 'react'
import { type DesignChallengeCard, designChallengeLink } from '../../../designer/challenges/cards.ts'
import type { DesignChallenge } from '../../../designer/challenges/challenge.ts'
import { designChallenges } from '../../../designer/challenges/registry.ts'
import { writeDesign } from '../../../designer/document/writeDesign.ts'
import { challengeKey } from '../../../runs/progress/progress.ts'
import { DESIGN_ID } from '../../../runs/subjects/designOfRun.ts'
import { difficultyNames } from '../../learn/challenges/difficulties.ts'
import { useIsDone } from '../../learn/progress/progressStore.ts'
import { Tick } from '../../learn/progress/Tick.tsx'
import { useText, useTexts } from '../../ui/i18n/messages.ts'
import { CardSection, DesignCard } from '../cards/DesignCard.tsx'
import { useMyDesigns } from '../saved/designStore.ts'
import { resumeAttempt } from './resumeAttempt.ts'
import { designChallengeTexts } from './texts.ts'

export function DesignChallengeList() {
  const texts = useTexts(designChallengeTexts)
  return (
    <CardSection title={texts.list}>
      {designChallenges.map((challenge) => (
        <ChallengeCard key={challenge.id} challenge={challenge} />
      ))}
    </CardSection>
  )
}

function ChallengeCard({ challenge }: { readonly challenge: DesignChallenge & DesignChallengeCard }) {
  const { id, title, difficulty, start } = challenge
  const text = useText()
  const difficulties = useTexts(difficultyNames)
  const isDone = useIsDone(challengeKey(DESIGN_ID, id))
  const design = useMemo(() => writeDesign(start), [start])
  const attempt = useMyDesigns(({ designs }) => designs.find(({ challenge }) => challenge === id))
  const action = attempt ? { onClick: () => resumeAttempt(attempt) } : { href: designChallengeLink(id) }
  return (
    <DesignCard design={design} title={text(title)} subtitle={difficulties[difficulty]} {...action}>
      {isDone && <Tick />}
    </DesignCard>
  )
}
