// Captions for a consumer that leaves its group, and for a group that falls behind or catches up.

import type { Caption, Captions } from '../../../pattern-api/caption.ts'
import { combineCaptions, eventCaptions } from '../../../pattern-parts/views/folds.ts'
import { US_PER_MS } from '../../../sim/time.ts'
import type { LogSettings } from '../parameters.ts'
import { type Lags, lagOf, NO_LAGS, nextLags } from '../picture/lags.ts'
import { groupsOf } from '../protocol/config.ts'
import type { LogTrace } from '../protocol/trace.ts'
import { groupLetter } from './names.ts'

interface State {
  readonly lags: Lags
  /** The groups that have fallen behind, and have not caught up yet. */
  readonly behind: readonly string[]
  /** The group that the last caption said was behind. */
  readonly reported?: string
}

/** A group is behind once this many records are waiting, the oldest for this long. */
const BEHIND_RECORDS = 5
const BEHIND_US = 2000 * US_PER_MS
/** It has caught up once no record has waited longer than this. */
const CAUGHT_UP_US = 700 * US_PER_MS

export function lagCaptions(settings: LogSettings): Captions {
  return combineCaptions(departureCaptions, backlogCaptions(groupsOf(settings)))
}

const departureCaptions = eventCaptions<LogTrace>(
  (event) =>
    event.type === 'message.sent' &&
    event.message.type === 'LEAVE_GROUP' &&
    consumerLeft(event.from, event.message.group),
)

function backlogCaptions(groups: readonly string[]): Captions<State> {
  return {
    start: { lags: NO_LAGS, behind: [] },
    next(before, event, emit) {
      const lags = nextLags(before.lags, event, groups)
      if (lags === before.lags) return before
      const isBehind = (group: string) => {
        const waitedUs = oldestWaitOf(lags, group, event.t)
        return before.behind.includes(group)
          ? waitedUs > CAUGHT_UP_US
          : lagOf(lags, group).total >= BEHIND_RECORDS && waitedUs >= BEHIND_US
      }
      const behind = groups.filter(isBehind)
      // An outage delays every group. The first to fall behind stands for them all, until they have all caught up.
      const { reported = behind[0] } = before
      if (reported === undefined) return { lags, behind }
      if (before.reported === undefined) emit(fellBehind(reported))
      if (behind.length > 0) return { lags, behind, reported }
      emit(caughtUp(reported))
      return { lags, behind }
    },
  }
}

function consumerLeft(consumer: string, group: string): Caption {
  const says = {
    en: `@${consumer} leaves Group ${groupLetter(group)} and stops reading.`,
    fr: `@${consumer} quitte le groupe ${groupLetter(group)} et cesse de lire.`,
  }
  return { node: consumer, series: 'left', says }
}

/** The caption of a group that falls behind. The picture gives the lag, which changes too fast for a caption. */
function fellBehind(group: string): Caption<State> {
  const says = {
    en: `Group ${groupLetter(group)} falls behind, and its records wait in the log.`,
    fr: `Le groupe ${groupLetter(group)} prend du retard, et ses messages attendent dans le journal.`,
  }
  return {
    says,
    // A lag that only peaked between two commits is soon back under both thresholds.
    staysTrue: ({ behind, lags }, { t }) =>
      behind.includes(group) &&
      (lagOf(lags, group).total >= BEHIND_RECORDS || oldestWaitOf(lags, group, t) >= BEHIND_US),
  }
}

function caughtUp(group: string): Caption<State> {
  const says = {
    en: `Group ${groupLetter(group)} has caught up: its lag is back to normal.`,
    fr: `Le groupe ${groupLetter(group)} a rattrapé son retard : son lag est revenu à la normale.`,
  }
  return {
    says,
    staysTrue: ({ lags }, { t }) =>
      lagOf(lags, group).total < BEHIND_RECORDS || oldestWaitOf(lags, group, t) <= 2 * CAUGHT_UP_US,
  }
}

const oldestWaitOf = (lags: Lags, group: string, t: number) => t - (lagOf(lags, group).since ?? t)
