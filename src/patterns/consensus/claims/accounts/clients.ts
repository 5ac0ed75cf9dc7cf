// The accounts of what clients see: a read that returns the wrong value, and a request that gets no result.

import { causesOf, required } from '../../../../pattern-parts/accounts/events.ts'
import { explainFailedOperation } from '../../../../pattern-parts/accounts/failedOperation.ts'
import type { ReadAnomaly } from '../../../../pattern-parts/accounts/readAnomaly.ts'
import type { RegisterCall } from '../../../../pattern-parts/accounts/registerCalls.ts'
import { formatEntry } from '../../../../pattern-parts/accounts/typedValues.ts'
import { explainWrongRead } from '../../../../pattern-parts/accounts/wrongRead.ts'
import { findElectionTrouble } from '../../../../pattern-parts/election/accounts.ts'
import { electionStep, listElections } from '../../../../pattern-parts/raft/accounts.ts'
import { isCommand } from '../../../../pattern-parts/raft/state.ts'
import { idsOf } from '../../../../pattern-parts/topologies.ts'
import type { AccessOf } from '../../../../sim/history/calls.ts'
import type { OperationInvoked } from '../../../../sim/trace.ts'
import type { Account, AccountStep } from '../../../../sim/violation.ts'
import { serverFields } from '../../protocol/fields.ts'
import type { ConsensusTrace } from '../../protocol/trace.ts'
import { EMPTY_SERVER_LOG, logLength } from '../serverLogs.ts'
import { type ConsensusViolation, findLostEntries } from './sightings.ts'

export function explainNonLinearizable(violation: ConsensusViolation, accessOf: AccessOf<ConsensusTrace>): Account {
  const loss = findLostEntries(violation, violation.event.t)
  const findCauses = ({ read }: ReadAnomaly<ConsensusTrace>) => {
    const causes = [findLocalRead(violation, read), findRepeatedWrite(violation, read), findIncompleteLeader(violation)]
    return causes.find((steps) => steps.length > 0) ?? loss.steps
  }
  return { ...explainWrongRead(violation, accessOf, { findCauses }), limit: loss.limit }
}

/** Finds a server that answered the read as soon as it arrived, although it was not known to be up to date. */
function findLocalRead(violation: ConsensusViolation, read: RegisterCall<ConsensusTrace>): AccountStep[] {
  const [, , response, request] = causesOf(violation, required(read.completed))
  if (response?.type !== 'message.sent' || request?.type !== 'message.delivered' || request.message.type !== 'request')
    return []
  const { from: node, to: client } = response
  const server = violation.nodes(response)[node]
  const log = { ...EMPTY_SERVER_LOG, ...serverFields.of(server) }
  const successor = listElections(violation).findLast(({ event, term }) => term > log.term && event.t <= response.t)
  if (server?.state === 'leader' && successor) {
    const says = {
      en: `@${node} still thinks that it leads, and answers @${client} from its own state.`,
      fr: `@${node} se croit toujours leader, et répond à @${client} d’après son propre état.`,
    }
    return [electionStep(successor), { event: response, says }]
  }
  if (log.committed >= logLength(log)) return []
  const says = {
    en: `@${node} answers @${client} from its own state, before it has applied the end of its log.`,
    fr: `@${node} répond à @${client} d’après son propre état, avant d’avoir appliqué la fin de son journal.`,
  }
  return [{ event: response, says }]
}

/** Finds a leader that appended a second entry for a write of the value that was read. */
function findRepeatedWrite(
  { all, settings }: ConsensusViolation,
  { key, values: [value = null] }: RegisterCall,
): AccountStep[] {
  if (settings.sessions) return []
  const firstIndexes = new Map<string, number>()
  for (const event of all('message.sent')) {
    if (event.message.type !== 'AppendEntries') continue
    // A learner's program sends no `commands`.
    const { prevLogIndex, commands = [] } = event.message
    for (const [offset, command] of commands.entries()) {
      if (!isCommand(command) || command.does === 'get' || String(command.key) !== key || command.value !== value)
        continue
      const request = `${command.client} ${command.id}`
      const firstIndex = firstIndexes.get(request) ?? prevLogIndex + offset
      firstIndexes.set(request, firstIndex)
      if (prevLogIndex + offset <= firstIndex) continue
      const write = formatEntry(key, value === null ? [] : [value])
      const says = {
        en: `@${event.from} has received the request for ${write} again, and replicates it as a new entry.`,
        fr: `@${event.from} a reçu une nouvelle fois la requête ${write}, et la réplique comme une nouvelle entrée.`,
      }
      return [{ event, says }]
    }
  }
  return []
}

function findIncompleteLeader({ all, trace }: ConsensusViolation): AccountStep[] {
  const event = trace[all('claim.violated').find(({ claim }) => claim === 'leader-completeness')?.evidence[1] ?? -1]
  if (event?.type !== 'node.state') return []
  const says = {
    en: `@${event.node} is elected although its log lacks a committed entry.`,
    fr: `@${event.node} remporte une élection alors qu’il manque une entrée validée dans son journal.`,
  }
  return [{ event, says }]
}

export function explainUnservedRequest(violation: ConsensusViolation): Account {
  const invoked = required(violation.cited('operation.invoked')[0])
  const trouble = findElectionTrouble(violation, idsOf(violation.topology.nodes, 'server'), invoked.t)
  const causes = [...trouble, ...findLastRefusal(violation, invoked)].slice(0, 2)
  return explainFailedOperation(violation, causes.length > 0 ? causes : undefined)
}

/** Finds what became of the last copy of the request to reach a server. */
function findLastRefusal(violation: ConsensusViolation, invoked: OperationInvoked<ConsensusTrace>): AccountStep[] {
  const delivery = violation
    .all('message.delivered')
    .findLast(
      ({ from, message }) =>
        from === invoked.client && message.type === 'request' && (message.operationId ?? message.id) === invoked.id,
    )
  if (!delivery) return []
  const { to: node } = delivery
  const server = violation.nodes(delivery)[node]
  if (server?.status !== 'up') return []
  if (server.state !== 'leader') {
    const says = {
      en: `@${node} receives the last attempt, but it is not the leader.`,
      fr: `@${node} reçoit la dernière tentative, mais n’est pas leader.`,
    }
    return [{ event: delivery, says }]
  }
  const says = {
    en: `@${node} receives the last attempt as the leader, but no response reaches the client in time.`,
    fr: `@${node} reçoit la dernière tentative en tant que leader, mais aucune réponse ne parvient à temps au client.`,
  }
  return [{ event: delivery, says }]
}
