// The accounts of a write that a failover has lost, and of a read that returns an outdated value.

import { diskLossLimit, findRestarts } from '../../../pattern-parts/accounts/dataLoss.ts'
import { arrowOf } from '../../../pattern-parts/accounts/diagrams.ts'
import { causesOf, operationOf, required } from '../../../pattern-parts/accounts/events.ts'
import type { ReadAnomaly } from '../../../pattern-parts/accounts/readAnomaly.ts'
import { entryLabel, formatEntry } from '../../../pattern-parts/accounts/typedValues.ts'
import { idsOf } from '../../../pattern-parts/topologies.ts'
import type { MessageSent, NodeContext, NodeState, TraceEvent, TraceTypes } from '../../../sim/trace.ts'
import type { Account, AccountStep, Violation } from '../../../sim/violation.ts'
import { mentionAll } from '../../../text/mentions.ts'
import type { ReplicationSettings } from '../parameters.ts'
import { serverFields } from '../protocol/context.ts'
import { entryIndex, entryRecords } from '../protocol/records.ts'
import type { ReplicationTrace } from '../protocol/trace.ts'
import { type Disks, entryAt, nextDisks } from './disks.ts'
import { acknowledgedWritesSurvive } from './durability.ts'

export type ReplicationViolation = Violation<ReplicationSettings, ReplicationTrace>

const NEEDS_DISKS = {
  en: 'Replication only keeps a write if a server that has it survives with its disk and takes part in the failover.',
  fr: 'La réplication ne conserve une écriture que si un serveur qui la possède survit avec son disque et participe au failover.',
}

/** Follows a client's write into the servers' logs. */
function traceWrite(violation: ReplicationViolation, call: number) {
  const event = violation.all('message.sent').find(({ message }) => message.type === 'saved' && message.call === call)
  const written = violation.all('disk.written').find((record) => entryRecords.writtenBy(record)?.call === call)
  const index = written ? entryIndex(written.key) : 0
  /** The servers that have the write in their logs just after an event. */
  const holdersAt = (after: TraceEvent<TraceTypes>) => {
    const disks = violation.fold<Disks>({ start: {}, next: nextDisks }, after)
    return idsOf(violation.topology.nodes, 'server').filter((server) => entryAt(disks, server, index)?.call === call)
  }
  return { acknowledgement: event, written, index, holdersAt }
}

export function explainLostWrite(violation: ReplicationViolation): Account {
  const completed = required(violation.cited('operation.completed')[0])
  const operation = operationOf(violation, completed.id)
  const { key = 'x', value = null } = operation.invoked.operation
  const [write, label] = [formatEntry(String(key), [value]), entryLabel(String(key), [value])]
  const { id: leader, term } = violation.fold(acknowledgedWritesSurvive).leader
  const { holdersAt, ...trail } = traceWrite(violation, completed.id)
  const acknowledgement = required(trail.acknowledgement)
  const holders = holdersAt(acknowledgement)
  const takeover = required(
    violation.all('node.state').findLast(({ node, state }) => node === leader && state === 'leader'),
  )
  const isLate = violation.evidence.length === 1
  const restart = findForgetfulRestart(violation, acknowledgement)
  const takesOver = {
    en: `@${leader} becomes the leader without ${write}.`,
    fr: `@${leader} devient leader sans avoir ${write}.`,
  }
  const arrives = {
    en: `@client receives the acknowledgement of ${write}.`,
    fr: `@client reçoit l’acquittement de ${write}.`,
  }
  const forgets = restart && {
    event: restart,
    says: { en: `@${restart.node} comes back without ${write}.`, fr: `@${restart.node} revient sans ${write}.` },
  }
  const cause = forgets ?? findUnheardHolder(violation, term, holdersAt(takeover), acknowledgement.from, write)
  return {
    what: isLate
      ? {
          en: `The write ${write} was acknowledged to @client, although the current leader, @${leader}, did not have it.`,
          fr: `L’écriture ${write} a été acquittée auprès de @client, alors que le leader en place, @${leader}, ne l’avait pas.`,
        }
      : {
          en: `@${leader} took over as the leader without ${write}, a write that had been acknowledged to @client.`,
          fr: `@${leader} a pris le rôle de leader sans ${write}, une écriture déjà acquittée auprès de @client.`,
        },
    marks: [
      { node: leader, label: { en: `lacks ${label}`, fr: `n’a pas ${label}` }, isWrong: true },
      { node: 'client', label: { en: `wrote ${label}`, fr: `a écrit ${label}` } },
    ],
    steps: [
      acknowledgementStep(violation, acknowledgement, holders, write),
      ...(cause ? [cause] : []),
      { event: takeover, says: takesOver },
      ...(isLate ? [{ event: completed, says: arrives }] : []),
    ],
    diagram: {
      kind: 'lanes',
      arrows: [arrowOf(violation, acknowledgement, { label: `${label} OK` })],
      points: [
        { node: leader, t: takeover.t, label: { en: 'leads without it', fr: 'leader sans l’écriture' }, isWrong: true },
      ],
    },
    limit: diskLossLimit(violation, restart, NEEDS_DISKS),
  }
}

function acknowledgementStep(
  violation: ReplicationViolation,
  event: MessageSent<ReplicationTrace>,
  holders: readonly string[],
  write: string,
): AccountStep {
  const { from: node } = event
  const followers = holders.filter((server) => server !== node)
  if (followers.length > 0) {
    const { en, fr } = mentionAll(followers)
    const says = {
      en: `@${node} acknowledges ${write}, which has also reached ${en}.`,
      fr: `@${node} acquitte ${write}, qui a aussi atteint ${fr}.`,
    }
    return { event, says }
  }
  const says = isFallback(violation, event)
    ? {
        en: `@${node} has stopped waiting for its followers, and acknowledges ${write} although none has it.`,
        fr: `@${node} a cessé d’attendre ses followers, et acquitte ${write} alors qu’aucun ne l’a.`,
      }
    : {
        en: `@${node} acknowledges ${write}, which no follower has.`,
        fr: `@${node} acquitte ${write}, qu’aucun follower ne possède.`,
      }
  return { event, says }
}

/** True if a semi-synchronous leader acknowledges the write at its timeout, or after it. */
function isFallback(violation: ReplicationViolation, event: MessageSent<ReplicationTrace>): boolean {
  return (
    violation.trace[event.cause ?? -1]?.type === 'timer.fired' || violation.nodes(event)[event.from]?.state === 'alone'
  )
}

function findForgetfulRestart(
  violation: ReplicationViolation,
  { t, message }: MessageSent<ReplicationTrace>,
): NodeContext | undefined {
  if (message.type !== 'saved') return undefined
  return findRestarts(violation, serverFields).findLast(
    ({ event, before, after }) =>
      event.t >= t && before.log?.includes(message.entry) && !after.log?.includes(message.entry),
  )?.event
}

/** Finds a promotion that was decided without the position of a follower that had the write. */
function findUnheardHolder(
  violation: ReplicationViolation,
  term: number,
  holders: readonly string[],
  oldLeader: string,
  write: string,
): AccountStep | undefined {
  const event = violation.all('message.sent').find(({ message }) => message.type === 'news' && message.term === term)
  if (event?.message.type !== 'news' || term === 1) return undefined
  const answers = violation.trace
    .slice(0, violation.trace.indexOf(event))
    .flatMap((one) =>
      one.type === 'message.delivered' && one.message.type === 'position' && one.message.term === term ? one.from : [],
    )
  const holder = holders.find((server) => server !== oldLeader && !answers.includes(server))
  if (!holder) return undefined
  const says = {
    en: `@monitor promotes @${event.message.leader} without having heard from @${holder}, which has ${write}.`,
    fr: `@monitor promeut @${event.message.leader} sans avoir eu la réponse de @${holder}, qui possède ${write}.`,
  }
  return { event, says }
}

/** Finds why the server that answered a read did not return the newer write. */
export function findStaleReplica(
  violation: ReplicationViolation,
  { read, missed }: ReadAnomaly<ReplicationTrace>,
): AccountStep[] {
  const response = causesOf(violation, required(read.completed)).find((event) => event.type === 'message.sent')
  if (!missed || response?.message.type !== 'found') return []
  const { from: server } = response
  const write = formatEntry(missed.key, missed.values)
  const { written, index, holdersAt } = traceWrite(violation, missed.invoked.id)
  const holders = holdersAt(response)
  if (holders.includes(server)) {
    const says = {
      en: `@${server} answers the read. It has ${write} in its log, but has not applied it yet.`,
      fr: `@${server} répond à la lecture. Il a ${write} dans son journal, mais ne l’a pas encore appliquée.`,
    }
    return response.message.at.lastLogIndex < index ? [{ event: response, says }] : []
  }
  const says = {
    en: `@${server} answers the read from its own log, which does not have ${write}.`,
    fr: `@${server} répond à la lecture d’après son propre journal, où ${write} ne figure pas.`,
  }
  const failover = violation
    .all('node.state')
    .findLast(
      ({ state, previous, t }) =>
        state === 'leader' && previous === 'follower' && t > missed.invoked.t && t <= response.t,
    )
  const isWrittenBefore = ({ t }: NodeState) => written !== undefined && written.t < t
  if (!failover || holdersAt(failover).includes(failover.node) || !isWrittenBefore(failover))
    return [{ event: response, says }]
  const loses = {
    en: `@${failover.node} becomes the leader without ${write}.`,
    fr: `@${failover.node} devient leader sans avoir ${write}.`,
  }
  return [
    { event: failover, says: loses },
    { event: response, says },
  ]
}
