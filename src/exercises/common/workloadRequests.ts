// The requests that a node receives in each workload, and the replies that they expect.
import type { LocalizedText } from '../../text/localizedText.ts'
import type { Fields, ValueType } from '../contract.ts'

interface WorkloadRequest {
  /** What the client asks for, and what to reply. */
  readonly help: LocalizedText
  /** The operation's arguments. */
  readonly fields?: Fields
  /** The type of the reply's value. Without it, the reply is only an acknowledgement. */
  readonly result?: ValueType
}

/** By the name of the operation. */
export type WorkloadRequests = Readonly<Record<string, WorkloadRequest>>
