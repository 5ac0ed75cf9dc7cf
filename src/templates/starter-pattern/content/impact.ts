// Why the user's faults had the impact that they had. What the clients saw is measured for every pattern.
import type { ImpactRules } from '../../../pattern-api/impact.ts'
import { causeSo } from '../../../pattern-parts/impact/reasons.ts'
import { isBlocked, tenseOf } from '../../../pattern-parts/impact/trouble.ts'

export const impact = (): ImpactRules => ({
  why(effect) {
    if (effect.badRequests.length === 0 || !isBlocked(effect, 'client', 'store')) return undefined
    const tense = tenseOf(effect)
    return causeSo(effect, {
      en: `@client ${tense('cannot', 'could not')} reach the only copy of the value`,
      fr: `@client ne ${tense('peut', 'pouvait')} pas accéder à l’unique copie de la valeur`,
    })
  },
})
