// The values that the stories' conditions and captions read from an instant.

import type { RunInstant } from '../../../../pattern-api/walkthrough.ts'
import { participantFields } from '../../protocol/participant.ts'
import { accountsIn } from '../../protocol/shownAccounts.ts'
import type { TwoPhaseTrace } from '../../protocol/trace.ts'

const accountOf = ({ nodes }: RunInstant, account: string) =>
  Object.values(nodes)
    .flatMap((node) => accountsIn(participantFields.of(node)))
    .find(({ name }) => name === account)

export const balanceOf = (now: RunInstant, account: string) => accountOf(now, account)?.balance ?? Number.NaN

/** The transfer that holds the account's lock, such as `t1`, or null. */
export const lockOn = (now: RunInstant, account: string) => accountOf(now, account)?.holder ?? null

export const stateOf = ({ nodes }: RunInstant, id: string) => nodes[id]?.state

export const bothBanksAre = (state: string) => (now: RunInstant) =>
  stateOf(now, 'p1') === state && stateOf(now, 'p2') === state

/** True if the coordinator has sent a PREPARE since it last restarted. */
export function isVotingAgain({ trace }: RunInstant<TwoPhaseTrace>): boolean {
  const events = [...trace]
  const sinceRestart = events.slice(events.findLastIndex(({ type }) => type === 'node.restarted'))
  return sinceRestart.some((event) => event.type === 'message.sent' && event.message.type === 'PREPARE')
}
