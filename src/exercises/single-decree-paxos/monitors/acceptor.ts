// The acceptor's rules in "Paxos Made Simple", judged by its messages and its disk.
import { withKey } from '../../../pattern-parts/node/records.ts'
import { type AcceptorState, BLANK, STATE_KEY, stateRecord } from '../../../patterns/paxos/protocol/acceptor.ts'
import {
  type Accepted,
  type LastAccepted,
  LEARNER,
  type Promised,
  type Value,
} from '../../../patterns/paxos/protocol/messages.ts'
import type { PaxosTrace } from '../../../patterns/paxos/protocol/trace.ts'
import { EMPTY, lookUp, type PersistentMap, put } from '../../../sim/persistentMap.ts'
import type { TraceFold } from '../../../sim/replay/traceFold.ts'
import { ruleMonitor } from '../../common/ruleMonitor.ts'
import { sendsPromptly } from '../../common/sendsPromptly.ts'
import { sending } from '../sending.ts'

interface Acceptor {
  /** What its responses have committed it to. A crash does not release it. */
  readonly announced: AcceptorState
  readonly written: AcceptorState
  readonly synced: AcceptorState
  readonly highestReceived: number
  /** The proposals that it was asked to accept. */
  readonly offers: PersistentMap<true>
}

type Acceptors = Readonly<Record<string, Acceptor>>

const NEW_ACCEPTOR: Acceptor = { announced: BLANK, written: BLANK, synced: BLANK, highestReceived: 0, offers: EMPTY }

const keyOf = (ballot: number, value: Value | null) => JSON.stringify([ballot, value])
const isResponse = sending('Promise', 'Accepted')

const acceptorsFold: TraceFold<Acceptors, PaxosTrace> = {
  start: {},
  next(acceptors, event) {
    const update = (id: string, change: (acceptor: Acceptor) => Partial<Acceptor>) => {
      const acceptor = acceptors[id] ?? NEW_ACCEPTOR
      return withKey(acceptors, id, { ...acceptor, ...change(acceptor) })
    }
    const written = stateRecord.writtenBy(event)
    if (event.type === 'disk.written' && written !== undefined) return update(event.node, () => ({ written }))
    if (event.type === 'disk.synced' && event.keys.includes(STATE_KEY))
      return update(event.node, (acceptor) => ({ synced: acceptor.written }))
    if (isResponse(event))
      return update(event.from, ({ announced }) => ({ announced: afterResponse(announced, event.message) }))
    if (event.type !== 'message.delivered') return acceptors
    const { message } = event
    if (message.type !== 'Prepare' && message.type !== 'Accept') return acceptors
    return update(event.to, ({ highestReceived, offers }) => ({
      highestReceived: Math.max(highestReceived, message.ballot),
      offers: message.type === 'Accept' ? put(offers, keyOf(message.ballot, message.value), true) : offers,
    }))
  },
}

function afterResponse(state: AcceptorState, response: Promised | Accepted): AcceptorState {
  const promised = Math.max(state.promised, response.ballot)
  return response.type === 'Promise'
    ? { ...state, promised }
    : { promised, acceptedBallot: response.ballot, acceptedValue: response.value }
}

function responseRule(isAllowed: (response: Promised | Accepted, acceptor: Acceptor) => boolean | null) {
  return ruleMonitor(acceptorsFold, isResponse, ({ from, message }, acceptors) =>
    isAllowed(message, acceptors[from] ?? NEW_ACCEPTOR),
  )
}

function hasAccepted({ acceptedBallot, acceptedValue }: LastAccepted, ballot: number, value: Value | null): boolean {
  return keyOf(acceptedBallot, acceptedValue) === keyOf(ballot, value)
}

/** P1a (§2.2). Accepting counts as promising, or a late Accept could overwrite a chosen value. */
export const keepsPromises = () =>
  responseRule((response, { announced }) => {
    const isRepeated = response.type === 'Accepted' && hasAccepted(announced, response.ballot, response.value)
    if (response.ballot < announced.promised && !isRepeated) return false
    // A program that makes no promises has not shown that it keeps them.
    return response.type === 'Promise' ? true : null
  })

/** Phase 1b (§2.2). Only a promise counts as a test of this rule. */
export const reportsTruthfully = () =>
  responseRule((response, { announced, synced, offers }) => {
    const wasOffered = (ballot: number, value: Value | null) => lookUp(offers, keyOf(ballot, value)) === true
    if (response.type === 'Accepted') return wasOffered(response.ballot, response.value) ? null : false
    const { acceptedBallot: ballot, acceptedValue: value } = response
    if (ballot <= 0 && value === null) return announced.acceptedValue === null
    // A crash can come between saving an acceptance and announcing it.
    const isUnannounced =
      ballot > announced.acceptedBallot && hasAccepted(synced, ballot, value) && wasOffered(ballot, value)
    return hasAccepted(announced, ballot, value) || isUnannounced
  })

/** §2.5: an acceptor records its response in stable storage before it sends it. */
export const savesFirst = () =>
  responseRule((response, { synced }) =>
    response.type === 'Promise'
      ? Math.max(synced.promised, synced.acceptedBallot) >= response.ballot
      : hasAccepted(synced, response.ballot, response.value),
  )

/** An acceptor is free to ignore a duplicate, and an Accept whose Prepare it has missed. */
export const responds = () =>
  sendsPromptly(acceptorsFold, (event, acceptors) => {
    if (event.type !== 'message.delivered') return []
    const { message } = event
    const { ballot } = message
    const { announced, highestReceived, offers } = acceptors[event.to] ?? NEW_ACCEPTOR
    if (message.type === 'Prepare' && ballot > highestReceived)
      return [{ from: event.to, to: event.from, type: 'Promise' }]
    if (message.type !== 'Accept' || lookUp(offers, keyOf(ballot, message.value))) return []
    const isAwaited = ballot === highestReceived && ballot === announced.promised && ballot > announced.acceptedBallot
    return isAwaited ? [event.from, LEARNER].map((to) => ({ from: event.to, to, type: 'Accepted' })) : []
  })
