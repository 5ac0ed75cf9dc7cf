// What went wrong on the replicas: a write that was lost, or a copy that was never repaired.

import { barOf } from '../../../pattern-parts/accounts/diagrams.ts'
import { type DivergentCopy, explainDivergence } from '../../../pattern-parts/accounts/divergence.ts'
import { operationOf, required } from '../../../pattern-parts/accounts/events.ts'
import { lostMessageStep } from '../../../pattern-parts/accounts/lostMessage.ts'
import { entryLabel, formatEntry, formatTyped } from '../../../pattern-parts/accounts/typedValues.ts'
import { disksFold } from '../../../sim/replay/diskSnapshot.ts'
import type { MessageSent } from '../../../sim/trace.ts'
import type { Account, AccountStep } from '../../../sim/violation.ts'
import { copyCount } from '../parameters.ts'
import { hintRecord, hintRecords } from '../protocol/context.ts'
import { changedKeys, valuesOf } from '../protocol/fields.ts'
import { preferenceList, replicaIds } from '../protocol/ring.ts'
import { keyOfOperation, type QuorumTrace } from '../protocol/trace.ts'
import { replicasFold } from './convergence.ts'
import { durableVersions } from './durability.ts'
import { includesWrite, type StoreViolation, timestampStep } from './readAccount.ts'

const ALL_COPIES_LOST = {
  en: 'A write is acknowledged once W disks have it, so it cannot survive the loss of all those disks.',
  fr: 'Une écriture est acquittée dès que W disques la détiennent : elle ne survit donc pas à la perte de tous ces disques.',
}

export function explainLostWrite(violation: StoreViolation): Account {
  const acknowledgement = required(violation.cited('operation.completed')[0])
  const write = operationOf(violation, acknowledgement.id)
  const { client, operation } = write.invoked
  const key = keyOfOperation(operation)
  const values = [operation.value ?? null]
  const entry = formatEntry(key, values)
  const [survivor] = durableVersions({ disks: violation.fold(disksFold) }, key)
  const last = required(violation.evidence.at(-1))
  const holder = 'node' in last ? last.node : undefined
  const outranked = timestampStep(violation, acknowledgement.id, survivor)
  const steps: AccountStep[] = outranked ? [outranked] : []
  if (holder) {
    const acknowledged = {
      en: `@${client} receives the acknowledgement of ${entry}.`,
      fr: `@${client} reçoit l’acquittement de ${entry}.`,
    }
    const gone = {
      en: `The disk of @${holder} was the last to account for ${entry}, and no longer does.`,
      fr: `Le disque de @${holder} était le dernier à garder trace de ${entry}, et ce n’est plus le cas.`,
    }
    steps.push({ event: acknowledgement, says: acknowledged }, { event: last, says: gone })
  } else {
    const says = {
      en: `@${client} receives the acknowledgement of ${entry}, although no disk holds that write.`,
      fr: `@${client} reçoit l’acquittement de ${entry}, alors qu’aucun disque ne détient cette écriture.`,
    }
    steps.push({ event: acknowledgement, says })
  }
  const label = entryLabel(key, values)
  const lost = { label: { en: `${label} lost`, fr: `${label} perdu` }, isWrong: true }
  const rest = survivor
    ? {
        en: 'no disk held it or any write that supersedes it',
        fr: 'aucun disque ne contenait ni cette écriture, ni une autre qui la remplace',
      }
    : {
        en: `no disk held any value for ${formatTyped(key)}`,
        fr: `aucun disque ne détenait de valeur pour ${formatTyped(key)}`,
      }
  const older = survivor
    ? [barOf(operationOf(violation, survivor.op), { label: entryLabel(key, [survivor.value]) })]
    : []
  return {
    what: {
      en: `The write ${entry} by @${client} was acknowledged, but ${rest.en}.`,
      fr: `L’écriture ${entry} de @${client} a été acquittée, mais ${rest.fr}.`,
    },
    marks: [{ node: holder ?? client, ...lost }],
    steps,
    diagram: {
      kind: 'lanes',
      bars: [...older, barOf(write, { label, isWrong: !holder })],
      points: holder ? [{ node: holder, t: last.t, ...lost }] : [],
    },
    limit: last.type === 'disk.lost' || last.type === 'disk.corrupted' ? ALL_COPIES_LOST : undefined,
  }
}

export function explainStaleReplica(violation: StoreViolation): Account {
  const { settings } = violation
  const { versions, divergent } = violation.fold(replicasFold(settings))
  const citedKeys = violation.cited('node.context').flatMap(changedKeys)
  const key = required(divergent.find((one) => citedKeys.some(([cited]) => cited === one)) ?? divergent[0])
  const replicas = preferenceList(replicaIds(settings), key, copyCount(settings))
  const versionsOn = (node: string) => versions[key]?.[node] ?? []
  const lacks = (node: string, write: number) => !includesWrite(versionsOn(node), write)
  const disputed = replicas.flatMap(versionsOn).filter(({ op }) => replicas.some((node) => lacks(node, op)))
  const { op } = required(disputed.toSorted((a, b) => (a.atMs ?? 0) - (b.atMs ?? 0) || a.op - b.op).at(-1))
  const copyOn = (node: string): DivergentCopy => ({
    node,
    values: valuesOf(versionsOn(node)),
    stored:
      versionsOn(node).length > 0
        ? violation.all('disk.written').findLast((event) => event.node === node && event.key === key)
        : undefined,
  })
  const behind = required(replicas.find((node) => lacks(node, op)))
  const ahead = required(replicas.find((node) => !lacks(node, op)))
  return explainDivergence(violation, key, [copyOn(behind), copyOn(ahead)], missedWriteStep(violation, op, behind))
}

function missedWriteStep({ all, settings }: StoreViolation, write: number, replica: string): AccountStep | undefined {
  const isForReplica = ({ to, message }: Pick<MessageSent<QuorumTrace>, 'to' | 'message'>) =>
    to === replica && message.type === 'WRITE' && message.id === write
  const lost = all('message.dropped').find(isForReplica)
  if (lost) {
    const { event, says } = lostMessageStep(lost, { en: 'The newer write', fr: 'La nouvelle écriture' })
    const hints = all('disk.written').filter(({ key }) => key === hintRecord(replica))
    if (hints.some((record) => includesWrite(Object.values(hintRecords.writtenBy(record) ?? {}).flat(), write)))
      return { event, says }
    return {
      event,
      says: { en: `${says.en} No node saves a hint for it.`, fr: `${says.fr} Aucun nœud n’en garde de hint.` },
    }
  }
  const event = all('message.delivered').find(({ message }) => message.type === 'PUT' && message.id === write)
  if (settings.fanOut === 'all' || !event || event.to === replica || all('message.sent').some(isForReplica))
    return undefined
  const says = {
    en: `@${event.to} picks a random quorum for the newer write, and leaves out @${replica}.`,
    fr: `@${event.to} tire au sort un quorum pour la nouvelle écriture, sans y inclure @${replica}.`,
  }
  return { event, says }
}
