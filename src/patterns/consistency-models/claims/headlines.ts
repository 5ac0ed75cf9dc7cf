// Says in one sentence what is wrong with the transactions that prove an anomaly.

import { required } from '../../../pattern-parts/accounts/events.ts'
import { describeRead, formatEntry } from '../../../pattern-parts/accounts/typedValues.ts'
import type { Violation } from '../../../sim/history/consistencyModels.ts'
import { causes, isVisibleTo } from '../../../sim/history/dependencies.ts'
import { type ByKey, type History, isOlder, mergeNewest, type Transaction } from '../../../sim/history/transactions.ts'
import type { Json } from '../../../sim/json.ts'
import type { LocalizedText } from '../../../text/localizedText.ts'
import { mentionAll } from '../../../text/mentions.ts'

export interface Write {
  readonly op: number
  readonly client: string
  readonly key: string
  readonly value: Json
}

type Writes = ReadonlyMap<number, Write>

export interface Story {
  readonly what: LocalizedText
  /** The operations involved. The last one went wrong. */
  readonly ops: readonly number[]
  /** The write that it should have seen. */
  readonly missed?: Write
}

export const valuesOf = (value: Json | undefined) => (value === null || value === undefined ? [] : [value])

const formatWrite = ({ key, value }: Write) => formatEntry(key, valuesOf(value))

/** The write of a version in `newer` that is newer than its key's version in `older`. */
function findNewer(older: ByKey, newer: ByKey, writes: Writes): Write | undefined {
  const [, version] = Object.entries(newer).find(([key, candidate]) => isOlder(older[key], candidate)) ?? []
  return version && writes.get(version.op)
}

const describeReadOf = ({ client, reads }: Transaction, key: string, writes: Writes) =>
  describeRead(client, key, valuesOf(writes.get(required(reads[key]).op)?.value))

export function describeAnomaly({ anomaly, proof }: Violation, { forgotten }: History, writes: Writes): Story {
  if (anomaly === 'staleRead' || anomaly === 'staleWrite' || anomaly === 'divergence') {
    const witness = proof.at(-2) ?? forgotten
    const late = required(proof.at(-1))
    const versions = anomaly === 'staleWrite' ? late.writes : late.reads
    const missed = required(findNewer(versions, mergeNewest(witness.writes, witness.reads), writes))
    const what =
      anomaly === 'staleWrite'
        ? describeStaleWrite(required(writes.get(late.op)), missed)
        : describeStaleRead(describeReadOf(late, missed.key, writes), missed, anomaly === 'divergence')
    return { what, ops: [missed.op, late.op], missed }
  }
  if (anomaly === 'lostUpdate') return describeLostUpdate(proof, writes)
  const isChain = anomaly === 'causalityViolation' || anomaly === 'readSkew'
  return (
    (isChain && describeMissingCause(proof, anomaly === 'readSkew' ? isVisibleTo : causes, writes)) ||
    describeCycle(proof, anomaly === 'writeSkew', writes)
  )
}

function describeStaleRead(read: LocalizedText, missed: Write, isOverdue: boolean): LocalizedText {
  const entry = formatWrite(missed)
  if (isOverdue)
    return {
      en: `${read.en}, although the newer version ${entry} from @${missed.client} should have reached every replica by then.`,
      fr: `${read.fr}, alors que la version plus récente ${entry}, venue de @${missed.client}, aurait déjà dû atteindre tous les réplicas.`,
    }
  return {
    en: `${read.en}, although @${missed.client} had already written a newer version, ${entry}.`,
    fr: `${read.fr}, alors que @${missed.client} avait déjà écrit une version plus récente, ${entry}.`,
  }
}

function describeStaleWrite(later: Write, earlier: Write): LocalizedText {
  return {
    en: `@${later.client} wrote ${formatWrite(later)} after @${earlier.client} had written ${formatWrite(earlier)}, but the store ranked the earlier write as the newer one.`,
    fr: `@${later.client} a écrit ${formatWrite(later)} après l’écriture ${formatWrite(earlier)} de @${earlier.client}, mais le stockage a tenu celle-ci pour la plus récente.`,
  }
}

function describeLostUpdate(cycle: readonly Transaction[], writes: Writes): Story {
  const pairs = cycle.flatMap((blind) =>
    cycle.flatMap((other) => {
      const missed = findNewer(blind.reads, other.writes, writes)
      return missed && isOlder(other.writes[missed.key], blind.writes[missed.key]) ? { missed, blind } : []
    }),
  )
  const { missed, blind } = required(pairs[0])
  const [lost, winner] = [formatWrite(missed), formatWrite(required(writes.get(blind.op)))]
  const what = {
    en: `@${blind.client} wrote ${winner} without having read the write ${lost} by @${missed.client}, so that update was lost.`,
    fr: `@${blind.client} a écrit ${winner} sans avoir lu l’écriture ${lost} de @${missed.client} : cette mise à jour est donc perdue.`,
  }
  return { what, ops: [missed.op, blind.op], missed }
}

/** For a cycle that is a chain of dependencies, whose last transaction has not seen the write of its first. */
function describeMissingCause(
  cycle: readonly Transaction[],
  leadsTo: (a: Transaction, b: Transaction) => boolean,
  writes: Writes,
): Story | undefined {
  const gap = cycle.findIndex((transaction, index) => !leadsTo(cycle.at(index - 1) ?? transaction, transaction))
  if (gap < 0) return undefined
  const chain = [...cycle.slice(gap), ...cycle.slice(0, gap)]
  const [first, last] = [required(chain[0]), required(chain.at(-1))]
  const ops = chain.map(({ op }) => op)
  const missed = findNewer(last.reads, first.writes, writes)
  if (!missed) {
    const [earlier, later] = [writes.get(first.op), writes.get(last.op)]
    return earlier && later && { what: describeStaleWrite(later, earlier), ops }
  }
  const cause = formatWrite(missed)
  const effect = writes.get(required(chain.at(-2)).op)
  if (effect && last.reads[effect.key]?.op === effect.op) {
    const what = {
      en: `@${last.client} read ${formatWrite(effect)}, but not the write ${cause} by @${missed.client}, on which it depends.`,
      fr: `@${last.client} a lu ${formatWrite(effect)}, mais pas l’écriture ${cause} de @${missed.client}, dont cette valeur dépend.`,
    }
    return { what, ops, missed }
  }
  const read = describeReadOf(last, missed.key, writes)
  const what = {
    en: `${read.en}, although the newer write ${cause} by @${missed.client} was in the causal past of that read.`,
    fr: `${read.fr}, alors que l’écriture plus récente ${cause} de @${missed.client} précédait causalement cette lecture.`,
  }
  return { what, ops, missed }
}

function describeCycle(cycle: readonly Transaction[], isWriteSkew: boolean, writes: Writes): Story {
  const ordered = cycle.toSorted((a, b) => a.knownAt.id - b.knownAt.id)
  const ops = ordered.map(({ op }) => op)
  const last = required(ordered.at(-1))
  const [missed] = ordered
    .slice(0, -1)
    .flatMap((other) => findNewer(last.reads, mergeNewest(other.writes, other.reads), writes) ?? [])
  const { en, fr } = mentionAll([...new Set(cycle.map(({ client }) => client))].sort(), 'de')
  const isMutual = isWriteSkew && cycle.length === 2
  const what = isMutual
    ? {
        en: `Two transactions, by ${en}, each changed a key that the other had read, and neither saw the other’s write.`,
        fr: `Deux transactions, ${fr}, ont chacune modifié une clé que l’autre avait lue, sans voir l’écriture de l’autre.`,
      }
    : {
        en: `The transactions of ${en} could not have run one at a time, in any order, with the results that they got.`,
        fr: `Aucun ordre d’exécution séquentiel n’aurait pu donner aux transactions ${fr} les résultats qu’elles ont obtenus.`,
      }
  return { what, ops, ...(missed && { missed }) }
}
