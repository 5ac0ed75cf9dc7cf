// What the systems that store messages for their readers have in common.
import type { Status } from '../../pattern-api/status.ts'
import type { LocalizedText } from '../../text/localizedText.ts'
import { counted } from '../../text/sentences.ts'
import { isHeavyLoss, strainStatus, unsureIf } from './formulas.ts'
import { joinClauses } from './joinClauses.ts'
import { say } from './say.ts'
import type { Strain } from './strain.ts'

export function describeWaiting(count: number): LocalizedText {
  if (count === 0) return { en: 'no message is waiting yet', fr: 'aucun message n’attend pour l’instant' }
  return counted(
    count,
    ['# message is waiting', '# messages are waiting'],
    ['# message est en attente', '# messages sont en attente'],
  )
}

/** Like `strainStatus`, but a slow reader delays its messages, and no client's request. */
export function strainedDelivery(strain: Strain, tolerated?: LocalizedText): Status {
  if (strain.lossPercent > 0) return strainStatus(strain, false, tolerated)
  const { en, fr } = joinClauses([tolerated, strain.clause])
  return say(
    'degraded',
    `${en}, so deliveries can take longer.`,
    `${fr}, donc les livraisons peuvent prendre plus de temps.`,
  )
}

/** Under heavy loss or a delay, every exchange may time out, so `degraded` is not certain. */
export function allowingFor(strain: Strain | undefined, status: Status): Status {
  return unsureIf(isHeavyLoss(strain) || (strain?.delayMs ?? 0) > 0, status)
}
