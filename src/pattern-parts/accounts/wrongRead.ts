// The account of every register check in sim/history: linearizability, stale reads, read-your-writes and monotonic reads.
import type { AccessOf } from '../../sim/history/calls.ts'
import type { Json } from '../../sim/json.ts'
import type { Settings } from '../../sim/run.ts'
import type { TraceTypes } from '../../sim/trace.ts'
import { type Account, type AccountStep, MAX_ACCOUNT_STEPS, type Violation } from '../../sim/violation.ts'
import type { LocalizedText } from '../../text/localizedText.ts'
import { barOf } from './diagrams.ts'
import { required } from './events.ts'
import { findReadAnomaly, type ReadAnomaly } from './readAnomaly.ts'
import { type RegisterCall, registerCallsOf } from './registerCalls.ts'
import { describeRead, entryLabel, formatEntry, formatTyped } from './typedValues.ts'

interface WrongReadOptions<T extends TraceTypes> {
  /** Up to two steps that show, in the pattern's own terms, why the read returned what it did. */
  findCauses?(anomaly: ReadAnomaly<T>): readonly AccountStep[]
  /** The values to show for a call, if `accessOf` encodes them. */
  shownValues?(call: RegisterCall<T>): readonly Json[]
  /** For monotonic reads: compares the read with an earlier read, even if an acknowledged write also shows it to be stale. */
  readonly prefersReads?: boolean
}

const MAX_BARS = 4

/** `accessOf` must be the one that the claim's monitor was given. */
export function explainWrongRead<T extends TraceTypes>(
  violation: Violation<Settings, T>,
  accessOf: AccessOf<T>,
  { findCauses, shownValues, prefersReads }: WrongReadOptions<T> = {},
): Account {
  const calls = registerCallsOf(violation, accessOf)
  const evidence = new Set(violation.event.evidence)
  const cited = calls.filter(({ start }) => evidence.has(start))
  const anomaly = findReadAnomaly(calls, cited, prefersReads)
  const shown = (call: RegisterCall<T>) => ({ ...call, values: shownValues?.(call) ?? call.values })
  const read = shown(anomaly.read)
  const witness = anomaly.witness && shown(anomaly.witness)
  const related = witness ? [anomaly.older ?? [], anomaly.missed ?? [], anomaly.witness ?? []].flat() : cited
  const others = [...new Set(related)]
    .filter((call) => call !== anomaly.read)
    .slice(1 - MAX_BARS)
    .map(shown)
  const causes = findCauses?.(anomaly) ?? []
  const room = Math.max(1, MAX_ACCOUNT_STEPS - 1 - causes.length)
  const isWitnessMarked = witness && witness.invoked.client !== read.invoked.client
  const line = anomaly.kind === 'outdated' && { t: required(witness?.completed).t, label: NEWER_FROM_HERE }
  return {
    what: describe({ kind: anomaly.kind, read, witness }),
    marks: [{ ...markOf(read), isWrong: true }, ...(isWitnessMarked ? [markOf(witness)] : [])],
    steps: [...others.slice(-room).map(stepOf), ...causes, stepOf(read)],
    diagram: {
      kind: 'lanes',
      bars: [
        ...others.map((call) => barOf(call, { label: labelOf(call) })),
        barOf(read, { label: labelOf(read), isWrong: true }),
      ],
      ...(line && { line }),
    },
  }
}

const NEWER_FROM_HERE = { en: 'new value in effect', fr: 'nouvelle valeur en vigueur' }

function labelOf({ kind, key, values }: RegisterCall): LocalizedText {
  const entry = entryLabel(key, values)
  return kind === 'read' ? { en: `read ${entry}`, fr: `lit ${entry}` } : { en: `write ${entry}`, fr: `écrit ${entry}` }
}

function markOf({ invoked, kind, key, values }: RegisterCall) {
  const entry = entryLabel(key, values)
  const label =
    kind === 'read' ? { en: `read ${entry}`, fr: `a lu ${entry}` } : { en: `wrote ${entry}`, fr: `a écrit ${entry}` }
  return { node: invoked.client, label }
}

/** A noun phrase without its article. It is feminine in French. */
function nameWrite({ key, values }: RegisterCall): LocalizedText {
  if (values.length === 0) return { en: `deletion of ${formatTyped(key)}`, fr: `suppression de ${formatTyped(key)}` }
  return { en: `write ${formatEntry(key, values)}`, fr: `écriture ${formatEntry(key, values)}` }
}

function theWrite(write: RegisterCall): LocalizedText {
  const { en, fr } = nameWrite(write)
  return { en: `the ${en}`, fr: write.values.length === 0 ? `la ${fr}` : `l’${fr}` }
}

function stepOf(call: RegisterCall): AccountStep {
  const { invoked, completed, kind, key, values } = call
  const client = `@${invoked.client}`
  const entry = formatEntry(key, values)
  if (kind === 'read') {
    const says =
      values.length === 0
        ? {
            en: `${client} finds no value for ${formatTyped(key)}.`,
            fr: `${client} ne trouve aucune valeur pour ${formatTyped(key)}.`,
          }
        : { en: `${client} reads ${entry}.`, fr: `${client} lit ${entry}.` }
    return { event: required(completed), says }
  }
  const { en, fr } = theWrite(call)
  if (completed?.outcome === 'ok')
    return {
      event: completed,
      says: { en: `${client} receives the acknowledgement of ${en}.`, fr: `${client} reçoit l’acquittement de ${fr}.` },
    }
  if (completed?.outcome === 'fail')
    return {
      event: completed,
      says: { en: `${client} is told that ${en} has failed.`, fr: `${client} apprend que ${fr} a échoué.` },
    }
  return { event: invoked, says: { en: `${client} starts ${en}.`, fr: `${client} lance ${fr}.` } }
}

function describe({ kind, read, witness }: ReadAnomaly): LocalizedText {
  const key = formatTyped(read.key)
  const { en, fr } = describeRead(read.invoked.client, read.key, read.values)
  switch (kind) {
    case 'outdated': {
      const newer = describeNewer(required(witness), read)
      return { en: `${en}, although ${newer.en}.`, fr: `${fr}, alors que ${newer.fr}.` }
    }
    case 'failedWrite':
      if (read.values.length === 0)
        return {
          en: `${en}, although its deletion was reported as failed.`,
          fr: `${fr}, alors que sa suppression a été déclarée en échec.`,
        }
      return {
        en: `${en}, although the write of that value was reported as failed.`,
        fr: `${fr}, alors que l’écriture de cette valeur a été déclarée en échec.`,
      }
    case 'neverWritten':
      // Only a key that starts with a value can be wrongly empty without any write.
      if (read.values.length === 0)
        return {
          en: `${en}, although that key had an initial value and no client had deleted it.`,
          fr: `${fr}, alors que cette clé avait une valeur initiale et qu’aucun client ne l’avait supprimée.`,
        }
      return {
        en: `${en}, a value that no client had written.`,
        fr: `${fr}, une valeur qu’aucun client n’avait écrite.`,
      }
    case 'siblings':
      return {
        en: `${en}, although a single copy of ${key} could only have one value.`,
        fr: `${fr}, alors qu’une copie unique de ${key} n’aurait qu’une valeur.`,
      }
    case 'contradiction':
      return {
        en: `${en}, which contradicts the other reads and writes of ${key}.`,
        fr: `${fr}, ce qui contredit les autres lectures et écritures de ${key}.`,
      }
  }
}

function describeNewer(witness: RegisterCall, read: RegisterCall): LocalizedText {
  const isOwn = witness.invoked.client === read.invoked.client
  if (witness.kind === 'write') {
    const { en, fr } = nameWrite(witness)
    const write = isOwn ? { en: `its own ${en}`, fr: `sa propre ${fr}` } : theWrite(witness)
    return { en: `${write.en} had already been acknowledged`, fr: `${write.fr} avait déjà été acquittée` }
  }
  const reader = `@${witness.invoked.client}`
  const { en, fr } = isOwn
    ? { en: 'its own earlier read', fr: 'sa propre lecture antérieure' }
    : { en: `an earlier read by ${reader}`, fr: `la lecture antérieure de ${reader}` }
  if (witness.values.length === 0)
    return { en: `${en} had found that value gone`, fr: `${fr} avait constaté la disparition de cette valeur` }
  const entry = formatEntry(witness.key, witness.values)
  return {
    en: `${en} had already returned the newer ${entry}`,
    fr: `${fr} avait déjà renvoyé une valeur plus récente, ${entry}`,
  }
}
