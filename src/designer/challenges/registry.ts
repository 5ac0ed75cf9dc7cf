// Joins each design challenge's card to its content.
import type { Language } from '../../text/localizedText.ts'
import { requireDesign } from '../document/readDesign.ts'
import { outageCards } from '../outages/outageCards.ts'
import { designOfOutage } from '../outages/outageDesigns.ts'
import { type DesignChallengeCard, designChallengeCards } from './cards.ts'
import type { DesignChallenge } from './challenge.ts'
import { chargedTwice } from './content/chargedTwice.ts'
import { coldStart } from './content/coldStart.ts'
import { failover } from './content/failover.ts'
import { flashSale } from './content/flashSale.ts'
import { lateAutoscaling } from './content/lateAutoscaling.ts'
import { loseAServer } from './content/loseAServer.ts'
import { loseAZone } from './content/loseAZone.ts'
import { noisyNeighbour } from './content/noisyNeighbour.ts'
import { oneHotKey } from './content/oneHotKey.ts'
import { OUTAGES } from './content/outages.ts'
import { slowRecommendations } from './content/slowRecommendations.ts'
import { tooManyRequests } from './content/tooManyRequests.ts'
import { twentySevenCalls } from './content/twentySevenCalls.ts'

const CONTENTS = {
  'lose-a-server': loseAServer,
  'charged-twice': chargedTwice,
  'one-hot-key': oneHotKey,
  'noisy-neighbour': noisyNeighbour,
  'slow-recommendations': slowRecommendations,
  'cold-start': coldStart,
  'twenty-seven-calls': twentySevenCalls,
  'flash-sale': flashSale,
  failover,
  'too-many-requests': tooManyRequests,
  'lose-a-zone': loseAZone,
  'late-autoscaling': lateAutoscaling,
}

/** The challenges that are listed, and that a teacher can assign. */
export const designChallenges: readonly (DesignChallenge & DesignChallengeCard)[] = designChallengeCards.map((card) => {
  const content = CONTENTS[card.id]
  return { ...card, ...content, start: requireDesign({ faultlineDesign: 1, ...content.start }) }
})

function outageChallenges(language: Language): readonly DesignChallenge[] {
  return outageCards.map((card) => ({
    ...OUTAGES[card.id],
    id: card.id,
    title: { en: card.name, fr: card.name },
    start: requireDesign(designOfOutage(card, language)),
    isOutage: true,
  }))
}

/** The language only decides the names of an outage's components. */
export const allChallenges: Readonly<Record<Language, readonly DesignChallenge[]>> = {
  en: [...designChallenges, ...outageChallenges('en')],
  fr: [...designChallenges, ...outageChallenges('fr')],
}

export function findDesignChallenge(id: unknown, language: Language = 'en'): DesignChallenge | undefined {
  return allChallenges[language].find((challenge) => challenge.id === id)
}

/** Returns the first unsolved challenge after this one, wrapping around, or the very next if all are solved. */
export function challengeAfter(id: string, isSolved: (id: string) => boolean): DesignChallenge {
  const all = allChallenges.en
  const index = all.findIndex((challenge) => challenge.id === id)
  const others = [...all.slice(index + 1), ...all.slice(0, index)]
  return others.find((other) => !isSolved(other.id)) ?? (others[0] as DesignChallenge)
}
