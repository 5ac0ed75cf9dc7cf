// The messages between clients and replicas. `id` is always the id of the client's operation.

import type { CausalContext } from '../../../pattern-parts/algorithms/causalContext.ts'
import type { Versions } from '../../../pattern-parts/algorithms/versions.ts'
import type { Json } from '../../../sim/json.ts'
import type { Received } from '../../../sim/node.ts'

type Typed<Type extends string, Fields = unknown> = Readonly<{ type: Type } & Fields>

export type VersionsByKey = { readonly [key: string]: Versions }

/** `at` is the client's clock, in µs. `seen` is what the client has seen of the key (Dynamo's context). */
export type Put = Typed<'PUT', { id: number; key: string; value: Json; at: number; seen: CausalContext }>
type Get = Typed<'GET', { id: number; key: string }>

/** Anti-entropy, step 1: a hash of each range that both nodes store. */
type Tree = Typed<'TREE', { digests: { readonly [range: string]: number } }>
/** Anti-entropy, step 2: the data of the ranges that differ. `back` requests the receiver's data in return. */
type Sync = Typed<'SYNC', { ranges: readonly number[]; data: VersionsByKey; back: boolean }>

/** `standsFor` is the replica that a stand-in replaces, or null. `ops` lists the writes that a hint delivered. */
export type ToReplica =
  | Put
  | Get
  | Typed<'WRITE', { id: number; key: string; versions: Versions; standsFor: string | null }>
  | Typed<'WRITE_ACK', { id: number; standsFor: string | null }>
  | Typed<'READ', { id: number; key: string; standsFor: string | null }>
  | Typed<'READ_RESPONSE', { id: number; versions: Versions; standsFor: string | null }>
  | Typed<'REPAIR', { id: number; key: string; versions: Versions }>
  | Typed<'REPAIR_ACK', { id: number }>
  | Typed<'HINT', { data: VersionsByKey }>
  | Typed<'HINT_ACK', { ops: readonly number[] }>
  | Tree
  | Sync
  | Typed<'HEARTBEAT'>

/** `seen` is the context for the client's next put. `error` is present if the write was rejected without an attempt. */
export type ToClient =
  | Typed<'PUT_RESPONSE', { id: number; ok: boolean; seen: CausalContext; error?: 'tooManySiblings' }>
  | Typed<'GET_RESPONSE', { id: number; ok: boolean; versions: Versions }>

/** The event by which a replica receives a message of this type. */
export type Incoming<Type extends ToReplica['type']> = Received<Extract<ToReplica, { type: Type }>>

export type StoreMessage = ToReplica | ToClient

/** The operation that a message serves. Hints, anti-entropy and heartbeats serve none. */
export function operationIdOf(message: StoreMessage): number | undefined {
  switch (message.type) {
    case 'HINT':
    case 'HINT_ACK':
    case 'TREE':
    case 'SYNC':
    case 'HEARTBEAT':
      return undefined
    default:
      return message.id
  }
}
