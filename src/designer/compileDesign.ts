// Turns a design into a pattern, so that everything that works on a pattern's run also works on a design's.
import { definePattern, type Pattern } from '../pattern-api/definePattern.ts'
import { US_PER_MS } from '../sim/time.ts'
import type { LocalizedText } from '../text/localizedText.ts'
import { hasSharedCache } from './components/cache.ts'
import { requestStreamsOf } from './components/client.ts'
import { requestFormOf } from './components/requestForm.ts'
import { rolesOf } from './components/roles.ts'
import { topologyOf } from './components/topology.ts'
import { reactionUs } from './control/reactionTime.ts'
import type { Design } from './design.ts'
import { captionsOf } from './measurements/captions.ts'
import { chartsOf } from './measurements/charts.ts'
import { metricsOf } from './measurements/metrics.ts'
import { asDesignEvents } from './messages.ts'
import { claimsOf } from './objectives/claimsOf.ts'
import { statusRulesOf } from './status/statusRules.ts'

const UNTIL_MS = 30_000

const TITLE: LocalizedText = { en: 'System design', fr: 'Architecture' }
const SUMMARY: LocalizedText = {
  en: 'A system that you describe, with its components, policies and objectives.',
  fr: 'Un système que vous décrivez, avec ses composants, ses politiques et ses objectifs.',
}

export function compileDesign(design: Design): Pattern {
  const title = design.name === undefined ? TITLE : { en: design.name, fr: design.name }
  const topology = topologyOf(design)
  const pattern = definePattern({
    card: { id: 'design', family: 'resilience', title, summary: SUMMARY, synonyms: [], symptoms: [] },
    variants: [{ id: 'design', title: TITLE, summary: SUMMARY }],
    parameters: [],
    roles: rolesOf(design),
    operations: { request: requestFormOf(design) },
    topology: () => topology,
    claims: claimsOf(design),
    situations: [],
    impact: () => statusRulesOf(design),
    charts: () => chartsOf(design),
    captions: () => captionsOf(design),
    metrics: (trace) => metricsOf(design, asDesignEvents(trace)),
    untilMs: UNTIL_MS + reactionUs(design) / US_PER_MS,
    speed: 1,
  })
  return {
    ...pattern,
    requestStreams: requestStreamsOf(design),
    ...(hasSharedCache(design) && { correctedInEngine: 7 }),
  }
}
