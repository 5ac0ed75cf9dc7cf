// What the changes to a node's fields mean, for the evidence of a violation.
import type { ChangeDescriber } from '../../../pattern-api/evidence.ts'
import { consumerFields } from '../protocol/consumer.ts'

export const describeChange: ChangeDescriber = (changes) => {
  const { last } = consumerFields.read(changes)
  if (!last) return null
  const { record, written, as: version, taken } = last
  const { order } = record
  if (!taken)
    return {
      en: `rejects order ${order}, written in version ${written}`,
      fr: `rejette la commande ${order}, écrite en version ${written}`,
    }
  const { currency } = taken
  const reading = currency
    ? { en: `with the currency ${currency}`, fr: `avec la devise ${currency}` }
    : { en: 'with no currency', fr: 'sans devise' }
  return {
    en: `reads order ${order}, written in version ${written}, as version ${version} ${reading.en}`,
    fr: `lit la commande ${order}, écrite en version ${written}, comme une version ${version} ${reading.fr}`,
  }
}
