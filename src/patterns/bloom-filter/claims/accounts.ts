// What went wrong when the filter reported a stored key as absent.

import { lostRecordStep } from '../../../pattern-parts/accounts/dataLoss.ts'
import { required } from '../../../pattern-parts/accounts/events.ts'
import { formatTyped } from '../../../pattern-parts/accounts/typedValues.ts'
import type { Account, AccountStep, Violation } from '../../../sim/violation.ts'
import type { BloomSettings } from '../parameters.ts'
import { positionsOf } from '../protocol/bits.ts'
import { filterFields } from '../protocol/filter.ts'
import { type BloomTrace, STORED_KEY } from '../protocol/trace.ts'
import { lookupsFold, verdictIn } from './lookups.ts'

type Run = Violation<BloomSettings, BloomTrace>

export function explainFalseNegative(violation: Run): Account {
  const answer = required(violation.cited('message.sent')[0])
  const key = required(verdictIn(answer, violation.fold(lookupsFold(violation.settings)))).name
  const { bits, hashes } = violation.settings
  const digits = required(filterFields.of(violation.nodes(answer).filter).bits)
  const bit = required(positionsOf(key, bits, hashes).find((position) => digits[position] === '0'))
  const { en, fr } = quote(key)
  const added = violation.all('message.sent').findLast(({ message }) => message.type === 'added' && message.key === key)
  const clearing = findClearing(violation, key, bit)
  const forgotten = clearing?.isRebuild
    ? lostRecordStep(violation, 'store', STORED_KEY, { en: 'the keys that it had added', fr: 'les clés ajoutées' })
    : []
  const absent = { node: 'filter', label: { en: 'false negative', fr: 'faux négatif' }, isWrong: true }
  const stored = { node: 'store', label: { en: 'key stored', fr: 'clé stockée' } }
  return {
    what: {
      en: `@filter reported ${en} as absent, although that key had been stored and not removed.`,
      fr: `@filter a déclaré la clé ${fr} absente, alors qu’elle avait été stockée et n’avait pas été supprimée.`,
    },
    marks: [absent],
    steps: [
      ...(added ? [{ event: added, says: { en: `@store adds ${en}.`, fr: `@store ajoute la clé ${fr}.` } }] : []),
      ...forgotten,
      ...(clearing ? [clearing] : []),
      {
        event: answer,
        says: {
          en: `@filter finds bit ${bit} at 0, and answers that ${en} is definitely absent.`,
          fr: `@filter trouve le bit ${bit} à 0, et répond que la clé ${fr} est absente à coup sûr.`,
        },
      },
    ],
    diagram: {
      kind: 'lanes',
      points: [
        ...(added ? [{ ...stored, t: added.t }] : []),
        ...(clearing ? [{ node: 'filter', t: clearing.event.t, label: `bit ${bit} = 0` }] : []),
        { ...absent, t: answer.t },
      ],
    },
    limit: forgotten.length > 0 ? ONLY_A_SUMMARY : undefined,
  }
}

const ONLY_A_SUMMARY = {
  en: 'The filter is only a summary of the store. It cannot remember keys that the store has lost.',
  fr: 'Le filtre n’est qu’un résumé du stockage. Il ne peut pas retenir les clés que celui-ci a perdues.',
}

const quote = (key: string) => ({ en: `“${formatTyped(key)}”`, fr: `« ${formatTyped(key)} »` })

/** The removal or the rebuild that last left the bit at 0. */
function findClearing(violation: Run, key: string, bit: number): (AccountStep & { isRebuild: boolean }) | undefined {
  const changes = violation.all('node.context').filter((event) => filterFields.changedBy(event).bits !== undefined)
  const change = changes[changes.findLastIndex((event) => filterFields.changedBy(event).bits?.[bit] !== '0') + 1]
  const cause = violation.trace[change?.cause ?? -1]
  const { en, fr } = quote(key)
  if (
    change &&
    cause?.type === 'message.delivered' &&
    (cause.message.type === 'remove' || cause.message.type === 'removed')
  ) {
    const removed = quote(cause.message.key)
    const says =
      cause.message.key === key
        ? {
            en: `A request to remove ${en} clears bit ${bit}, but the key ends up in the store.`,
            fr: `Une demande de suppression de la clé ${fr} remet le bit ${bit} à 0, mais cette clé reste finalement stockée.`,
          }
        : {
            en: `Removing ${removed.en} clears bit ${bit}, which ${en} needs too.`,
            fr: `La suppression de la clé ${removed.fr} remet à 0 le bit ${bit}, dont ${fr} a aussi besoin.`,
          }
    return { event: change, says, isRebuild: false }
  }
  const list = violation.all('message.delivered').findLast(({ message }) => message.type === 'names')
  if (list?.message.type !== 'names' || list.message.names.includes(key)) return undefined
  const says = {
    en: `@filter rebuilds its bits from a list of keys that lacks ${en}.`,
    fr: `@filter reconstruit ses bits à partir d’une liste de clés où ${fr} ne figure pas.`,
  }
  return { event: list, says, isRebuild: true }
}
