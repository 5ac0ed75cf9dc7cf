export type Value = string | number | boolean

/** The paper calls this pair a proposal, and the ballot its proposal number. */
export type Proposal = { readonly ballot: number; readonly value: Value }

/** The last proposal that an acceptor has accepted: 0 and null if there is none. */
export type LastAccepted = { readonly acceptedBallot: number; readonly acceptedValue: Value | null }

export type Prepare = { readonly type: 'Prepare'; readonly ballot: number }
export type Promised = { readonly type: 'Promise'; readonly ballot: number } & LastAccepted
export type Accept = { readonly type: 'Accept' } & Proposal
export type Accepted = { readonly type: 'Accepted' } & Proposal
export type Nack = { readonly type: 'Nack'; readonly ballot: number; readonly promised: number }
export type PaxosMessage = Prepare | Promised | Accept | Accepted | Nack

/** The operation that asks a proposer to get a value chosen. */
export type Propose = { readonly type: 'propose'; readonly value?: Value }

export const LEARNER = 'learner'

/** The number in the id of a proposer or an acceptor: 2 for `p2`. */
export const numberOf = (node: string) => Number(node.slice(1))

/** A ballot ends in its proposer's number, so two proposers never use the same one (§2.5). */
export const ballotOf = (round: number, proposer: string) => 10 * round + numberOf(proposer)
export const roundOf = (ballot: number) => Math.floor(ballot / 10)

export const majorityOf = (acceptors: number) => Math.floor(acceptors / 2) + 1

/** A request without a value proposes A at the first proposer, B at the second and C at the third. */
export const requestedValue = (proposer: string, { value }: Propose): Value =>
  value ?? 'ABC'.charAt(numberOf(proposer) - 1)
