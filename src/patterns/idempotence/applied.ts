// What the service has done, and how often, by what is on its disk: a fold over the trace, from which picture, captions,
// measures and the claim follow.
import { ALL_BUT_DISK_LOSS, type Claim, violatedBy } from '../../sim/claim.ts'
import { EMPTY, lookUp, type PersistentMap, put } from '../../sim/persistentMap.ts'
import type { Past } from '../../sim/picture/past.ts'
import type { Operation, Outcome, TraceEvent } from '../../sim/trace.ts'
import { AT_FIRST, type Changed } from './account.ts'

type Name = 'email' | 'balance'

/** One request that changes something, from its beginning until the next one begins after its end. */
interface Followed {
  readonly call: number
  readonly operation: Operation
  /** The last attempt, and the key that it had. */
  readonly attempt: number
  readonly key: string | null
  /** How often it was done, and whether the last time undid what another request had changed since. */
  readonly times: number
  readonly hasUndone: boolean
  /** What it changes, before it and after each change since. */
  readonly values: readonly (number | string)[]
  /** What the service said last: a status, or that it has answered this before. */
  readonly said: number | 'replayed' | null
  /** Whether the network lost that answer, and the client has not asked again since. */
  readonly isAnswerLost: boolean
  /** How it ended for the client; null while that waits for an answer. */
  readonly outcome: Outcome | null
}

export interface Applied {
  readonly now: Readonly<Record<Name, number | string>>
  /** In the disk's buffer: it counts once it is forced. */
  readonly buffered: (Changed & { readonly name: Name }) | null
  readonly followed: Readonly<Partial<Record<Name, Followed>>>
  /** By addition, the trace event that told that it was done. */
  readonly added: PersistentMap<number>
  /** How often something was added that had been added before, and the proof of the first time. */
  readonly addedAgain: number
  readonly proof: readonly number[] | null
}

export const applied: Past<Applied> = {
  start: { now: AT_FIRST, buffered: null, followed: {}, added: EMPTY, addedAgain: 0, proof: null },
  next,
}

const nameOf = (type: string): Name => (type === 'set' ? 'email' : 'balance')

function next(before: Applied, event: TraceEvent, id: number): Applied {
  switch (event.type) {
    case 'operation.invoked': {
      const name = nameOf(event.operation.type)
      if (before.followed[name]?.outcome === null) return before
      const { id: call, operation } = event
      const nothing = {
        attempt: 0,
        key: null,
        times: 0,
        hasUndone: false,
        said: null,
        isAnswerLost: false,
        outcome: null,
      }
      const one = { call, operation, values: [before.now[name]], ...nothing }
      return { ...before, followed: { ...before.followed, [name]: one } }
    }
    case 'operation.completed':
      return following(before, event.id, () => ({ outcome: event.outcome }))
    case 'message.sent': {
      const { call, attempt, key, status, replayed } = event.message
      const said = replayed === true ? 'replayed' : Number(status)
      const asked = { attempt: Number(attempt), key: typeof key === 'string' ? key : null }
      return following(before, Number(call), () => ({
        isAnswerLost: false,
        ...(event.from === 'service' ? { said } : asked),
      }))
    }
    case 'message.dropped':
      if (event.from !== 'service') return before
      return following(before, Number(event.message.call), ({ outcome }) => ({ isAnswerLost: outcome === null }))
    case 'disk.written':
      if (event.key !== 'email' && event.key !== 'balance') return before
      return { ...before, buffered: { name: event.key, ...(event.value as unknown as Changed) } }
    case 'disk.synced':
      return before.buffered ? done(before, before.buffered, id) : before
    case 'node.crashed':
    case 'disk.failed':
      return before.buffered ? { ...before, buffered: null } : before
    default:
      return before
  }
}

function following(before: Applied, call: number, change: (one: Followed) => Partial<Followed>): Applied {
  const found = Object.entries(before.followed).find(([, one]) => one.call === call)
  if (!found) return before
  const [name, one] = found
  return { ...before, followed: { ...before.followed, [name]: { ...one, ...change(one) } } }
}

function done(before: Applied, { name, value, call }: Changed & { readonly name: Name }, id: number): Applied {
  const [one, last] = [before.followed[name], before.now[name]]
  const isIts = one?.call === call
  const followed = one && {
    ...one,
    values: [...one.values, value],
    ...(isIts && { times: one.times + 1, hasUndone: one.times > 0 && last !== value }),
  }
  const all = followed ? { ...before.followed, [name]: followed } : before.followed
  const after = { ...before, now: { ...before.now, [name]: value }, buffered: null, followed: all }
  if (name === 'email') return after
  const first = lookUp(before.added, String(call))
  if (first === undefined) return { ...after, added: put(before.added, String(call), id) }
  return { ...after, addedAgain: before.addedAgain + 1, proof: before.proof ?? [first, id] }
}

export const appliedOnce: Claim = {
  id: 'applied-once',
  kind: 'safety',
  title: { en: 'Added once', fr: 'Ajouté une seule fois' },
  sentence: {
    en: 'However often it is asked for, an amount is added to the balance once at most.',
    fr: 'Quel que soit le nombre de demandes, un montant est ajouté au solde une fois au plus.',
  },
  assumes: {
    en: 'All attempts carry the same key, and it is saved before the amount is, or in one step with it.',
    fr: 'Toutes les tentatives portent la même clé, enregistrée avant le montant, ou en une seule étape avec lui.',
  },
  tolerates: ALL_BUT_DISK_LOSS,
  counterexample: 'added-twice',
  promised: ({ key, oneKey }, variant) => key === true && oneKey === true && variant !== 'keyLast',
  monitor: () => ({ ...applied, judge: ({ proof }: Applied) => violatedBy(proof) }),
}
