// Divides a design's requests by route, so that the impact of a fault can name the route that is down.
import type { ImpactRules } from '../../pattern-api/impact.ts'
import { NNBSP } from '../../text/punctuation.ts'
import type { DesignTrace } from '../messages.ts'

export const IMPACT_BY_ROUTE: ImpactRules<unknown, DesignTrace> = {
  groups: {
    keyOf: ({ operation: { route } }) => (typeof route === 'string' ? route : undefined),
    name: (routes) => ({
      en: `${routes.map((route) => `“${route}”`).join(' or ')} request`,
      fr: `requête ${routes.map((route) => `«${NNBSP}${route}${NNBSP}»`).join(' ou ')}`,
    }),
  },
}
