// Stream windows: an operator counts events by when they happened, and a watermark tells it when to stop waiting.

import { definePattern } from '../../pattern-api/definePattern.ts'
import { inColumns } from '../../pattern-parts/topologies.ts'
import { type NodeName, nodeName } from '../../text/nodeNames.ts'
import { claims } from './claims/claims.ts'
import { captions } from './content/captions.ts'
import { card } from './content/card.ts'
import { challenges } from './content/challenges.ts'
import { operations, requestButton } from './content/operations.ts'
import { remedies } from './content/remedies.ts'
import { roles } from './content/roles.ts'
import { situations } from './content/situations.ts'
import { statusRules } from './content/status.ts'
import { whenToStopWaiting } from './content/walkthroughs/whenToStopWaiting.ts'
import { EVENT_TIME, parameters } from './parameters.ts'
import { charts, metrics } from './picture/measures.ts'
import { OPERATOR, SINK, SOURCES } from './protocol/trace.ts'

const NAMES: Readonly<Record<string, NodeName>> = {
  s1: nodeName('Source 1', 'la source 1'),
  s2: nodeName('Source 2', 'la source 2'),
  [OPERATOR]: nodeName('the operator', 'l’opérateur'),
  [SINK]: nodeName('the sink', 'le collecteur'),
}

export default definePattern({
  card,
  roles,
  parameters,
  operations,
  requestButton,
  claims,
  remedies,
  describeResult: () => 'sent',
  captions,
  impact: statusRules,
  situations,
  challenges,
  charts,
  metrics,
  walkthroughs: [whenToStopWaiting],
  variants: [
    {
      id: EVENT_TIME,
      title: { en: 'Event time', fr: 'Temps d’événement' },
      summary: {
        en: 'An event counts in the window of its timestamp, and a watermark decides when each window fires.',
        fr: 'Un événement compte dans la fenêtre de son horodatage, et un watermark décide du déclenchement de chaque fenêtre.',
      },
    },
    {
      id: 'processingTime',
      title: { en: 'Processing time', fr: 'Temps de traitement' },
      summary: {
        en: 'An event counts in the window in which it arrives, by the operator’s clock.',
        fr: 'Un événement compte dans la fenêtre où il arrive, selon l’horloge de l’opérateur.',
      },
    },
  ],
  topology: (settings) =>
    inColumns(settings, { source: SOURCES, operator: [OPERATOR], sink: [SINK] }, (id) => NAMES[id]),
  untilMs: 20_000,
  speed: 0.5,
})
