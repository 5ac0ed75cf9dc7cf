// What the changes to a node's fields mean, for the evidence of a violation.

import { type ChangeDescriber, joinPhrases } from '../../../pattern-api/evidence.ts'
import type { LocalizedText } from '../../../text/localizedText.ts'
import { brokerFields, type LeaderLog, leaderLogsIn, leadershipsIn } from '../protocol/broker/fields.ts'

/** A broker that takes over several partitions at once is described by those whose log it shows. */
export const describeChange: ChangeDescriber = (changes) => {
  const shown = brokerFields.read(changes)
  const logs = leaderLogsIn(shown)
  const newlyLed = leadershipsIn(shown).map(([partition]) => partition)
  if (logs.length === 0) return joinPhrases(newlyLed.map(describeLeadership))
  return joinPhrases(logs.map(([partition, log]) => describeLog(partition, log, newlyLed.includes(partition))))
}

function describeLeadership(partition: string): LocalizedText {
  return { en: `leads partition ${partition}`, fr: `est leader de la partition ${partition}` }
}

function describeLog(partition: string, { end }: LeaderLog, isNewlyLed: boolean): LocalizedText {
  if (!isNewlyLed && end > 0)
    return {
      en: `has records up to offset ${end - 1} in partition ${partition}`,
      fr: `a des messages jusqu’à l’offset ${end - 1} dans la partition ${partition}`,
    }
  const { en, fr } = describeLeadership(partition)
  return end === 0
    ? { en: `${en} with an empty log`, fr: `${fr} avec un journal vide` }
    : {
        en: `${en} with a log that ends at offset ${end - 1}`,
        fr: `${fr} avec un journal qui s’arrête à l’offset ${end - 1}`,
      }
}
