import type { PaxosTrace } from '../../patterns/paxos/protocol/trace.ts'
import { sendingTests } from '../common/sentBy.ts'

export const { sending, sentBy } = sendingTests<PaxosTrace>()
