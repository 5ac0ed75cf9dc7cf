// What a remedy costs under faults that it was not tested with. These follow from the design's settings.
import { nameComponents } from '../../../designer/causes/componentNames.ts'
import type { Design } from '../../../designer/design.ts'
import { mostRetriedChain } from '../../../designer/document/retryChains.ts'
import type { LocalizedText } from '../../../text/localizedText.ts'
import * as texts from './remedyTexts.ts'

/** From here on, at least three layers retry, or two do so often. */
const MULTIPLIED_ATTEMPTS = 10

export function describeRisks(before: Design, after: Design): LocalizedText[] {
  const databases = after.components.flatMap((database, index) => {
    const old = before.components[index]
    if (database.kind !== 'database' || old?.kind !== 'database' || !database.failover) return []
    if (old.failover && old.lagMs === database.lagMs) return []
    if (database.lagMs === undefined) return texts.STALLS_WITHOUT_STANDBY
    return nameComponents(texts.losesLag(database.id, database.lagMs), after)
  })
  const attemptsOf = (design: Design) => mostRetriedChain(design, () => true).attempts
  const attempts = attemptsOf(after)
  const multiplies = attempts >= MULTIPLIED_ATTEMPTS && attempts > attemptsOf(before)
  return [...new Set(databases), ...(multiplies ? [texts.retriesMultiply(attempts)] : [])]
}
