// The learner of "Paxos Made Simple", §2.3. It learns a value once a majority has accepted it in the same ballot.
// Simplified: it only listens. If it misses Accepted messages, it has to wait for another ballot.

import { diskRecords } from '../../../pattern-parts/node/diskRecords.ts'
import { SYNC } from '../../../pattern-parts/node/effects.ts'
import { withKey } from '../../../pattern-parts/node/records.ts'
import { reducerMachine } from '../../../pattern-parts/node/reducerMachine.ts'
import { shownFields } from '../../../pattern-parts/node/shownFields.ts'
import type { Received } from '../../../sim/node.ts'
import type { TraceEvent, TraceTypes } from '../../../sim/trace.ts'
import type { PaxosSettings } from '../parameters.ts'
import { type Accepted, majorityOf, type Value } from './messages.ts'

interface Learner {
  readonly settings: PaxosSettings
  readonly learned: Value | null
  /** The acceptors heard from, by ballot, or by value if `countPerBallot` is off. */
  readonly tallies: Readonly<Record<string, readonly string[]>>
}

export const learnerFields = shownFields(({ learned }: Learner) => ({ learned }))

export const LEARNED_KEY = 'learned'
export const learnedRecord = diskRecords<Value>((key) => key === LEARNED_KEY)

export const learnerMachine = reducerMachine<Learner, Received<Accepted>, PaxosSettings>({
  id: 'learner',
  start: ({ settings, disk }) => ({
    settings,
    learned: learnedRecord.read(LEARNED_KEY, disk[LEARNED_KEY]) ?? null,
    tallies: {},
  }),
  on: {
    Accepted: ({ settings, learned, tallies }, { from, message: { ballot, value } }) => {
      if (learned !== null) return {}
      const key = JSON.stringify(settings.countPerBallot ? ballot : value)
      const voters = [...new Set([...(tallies[key] ?? []), from])]
      if (voters.length < majorityOf(settings.acceptors)) return { update: { tallies: withKey(tallies, key, voters) } }
      return { update: { learned: value, tallies: {} }, effects: [learnedRecord.write(LEARNED_KEY, value), SYNC] }
    },
  },
  states: {
    waiting: { guard: 'noValue', when: ({ learned }) => learned === null },
    learned: { guard: 'hasValue', when: ({ learned }) => learned !== null },
  },
})

/** The value that the learner writes to its disk in this event, if any. */
export const learnedIn = (event: TraceEvent<TraceTypes>): Value | null => learnedRecord.writtenBy(event) ?? null
