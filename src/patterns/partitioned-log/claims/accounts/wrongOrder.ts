// What went wrong when a group processes two records with the same key out of order.

import { messagesOfType, operationOf, required } from '../../../../pattern-parts/accounts/events.ts'
import { formatTyped } from '../../../../pattern-parts/accounts/typedValues.ts'
import type { MessageSent } from '../../../../sim/trace.ts'
import type { Account, Violation } from '../../../../sim/violation.ts'
import type { LocalizedText } from '../../../../text/localizedText.ts'
import { groupLetter } from '../../content/names.ts'
import type { LogSettings } from '../../parameters.ts'
import type { Write } from '../../protocol/messages.ts'
import type { LogTrace } from '../../protocol/trace.ts'
import { orderingMonitor } from '../ordering.ts'

type LogViolation = Violation<LogSettings, LogTrace>

const OLDER: LocalizedText = { en: 'older', fr: 'plus ancien' }
const NEWER: LocalizedText = { en: 'newer', fr: 'plus récent' }

export function explainWrongOrder(violation: LogViolation): Account {
  const inversion = required(violation.fold(orderingMonitor).state.inversion)
  const writes = messagesOfType(violation.cited('message.sent'), 'WRITE')
  const newer = locate(violation, required(writes[0]), inversion.newer)
  const older = locate(violation, required(writes.at(-1)), inversion.older)
  const producer = older.sent.client
  const key = formatTyped(older.key)
  const group = groupLetter(older.write.message.group)
  const [first, last] = [newer.write.from, older.write.from]
  return {
    what: {
      en: `Group ${group} processed a record with key ${key} only after a newer one that @${producer} had sent with the same key.`,
      fr: `Le groupe ${group} n’a traité un message de clé ${key} qu’après un message plus récent, envoyé par @${producer} avec la même clé.`,
    },
    marks: [
      { node: last, label: { en: 'out of order', fr: 'dans le désordre' }, isWrong: true },
      ...(first === last ? [] : [{ node: first, label: { en: 'newer record', fr: 'message plus récent' } }]),
    ],
    steps: [
      {
        event: older.sent,
        says: {
          en: `@${producer} sends a record with key ${key}, which ends up ${older.place.en}.`,
          fr: `@${producer} envoie un message de clé ${key}, qui se retrouve ${older.place.fr}.`,
        },
      },
      {
        event: newer.sent,
        says: {
          en: `@${producer} sends a newer record with the same key, which ends up ${newer.place.en}.`,
          fr: `@${producer} envoie ensuite un message de même clé, qui se retrouve ${newer.place.fr}.`,
        },
      },
      {
        event: newer.write,
        says: {
          en: `@${first} finishes processing the newer record.`,
          fr: `@${first} finit de traiter le message le plus récent.`,
        },
      },
      {
        event: older.write,
        says: {
          en: `@${last} finishes processing the older record only after that.`,
          fr: `@${last} ne finit de traiter le plus ancien qu’ensuite.`,
        },
      },
    ],
    diagram: {
      kind: 'lanes',
      arrows: [
        { from: producer, to: last, sentAt: older.sent.t, arrivedAt: older.write.t, label: OLDER, isWrong: true },
        { from: producer, to: first, sentAt: newer.sent.t, arrivedAt: newer.write.t, label: NEWER },
      ],
    },
  }
}

/** Finds a record in the batch that a consumer wrote to the database. */
function locate(violation: LogViolation, write: MessageSent<LogTrace> & { readonly message: Write }, id: number) {
  const { partition, offset, records } = write.message
  const index = records.findIndex((record) => record.id === id)
  return {
    write,
    sent: operationOf(violation, id).invoked,
    key: required(records[index]?.key),
    place: {
      en: `at offset ${offset + index} of partition ${partition}`,
      fr: `à l’offset ${offset + index} de la partition ${partition}`,
    },
  }
}
