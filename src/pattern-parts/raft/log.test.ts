// Checks the log against the figures of the Raft paper, and against a naive entry-by-entry implementation.
import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import {
  entriesFrom,
  isConsistent,
  isUpToDate,
  type Log,
  lastEntry,
  nextIndexAfter,
  termAt,
  withEntries,
  withEntry,
} from './log.ts'
import { pendingAppends, startProgress, withResponse } from './progress.ts'
import { committedIndex } from './replication.ts'

/**
 * Builds a log from one digit per entry. For example, '1114' is a log of four entries, with the terms 1, 1, 1 and 4.
 */
const log = (terms: string): Log => [...terms].reduce<Log>((before, term) => withEntry(before, Number(term)), [])
const formatLog = (entries: Log): string =>
  Array.from({ length: lastEntry(entries).lastLogIndex }, (_, index) => termAt(entries, index + 1)).join('')

describe('figure 7: a new leader and six followers', () => {
  const leader = log('1114455666')
  const followers = {
    a: '111445566',
    b: '1114',
    c: '11144556666',
    d: '111445566677',
    e: '1114444',
    f: '11122233333',
  }

  it('followers a, b, e and f may vote for the leader, whereas c and d are more up to date', () => {
    const votes = Object.entries(followers).filter(([, terms]) => isUpToDate(lastEntry(leader), lastEntry(log(terms))))
    expect(votes.map(([follower]) => follower)).toEqual(['a', 'b', 'e', 'f'])
  })

  it.each(Object.entries(followers))(
    'follower %s converges to the leader’s log, in at most four messages',
    (_, terms) => {
      let followerLog = log(terms)
      // The leader has appended an eleventh entry, in its own term 8.
      let progress = startProgress(['follower'], withEntry(leader, 8))
      for (let sent = 1; progress.matchIndex.follower !== 11; sent++) {
        expect(sent).toBeLessThan(5)
        const [{ appended } = { appended: entriesFrom([], 1) }] = pendingAppends(progress, withEntry(leader, 8))
        if (isConsistent(followerLog, appended)) followerLog = withEntries(followerLog, appended)
        const response = {
          success: isConsistent(followerLog, appended),
          nextIndex: nextIndexAfter(followerLog, appended),
        }
        progress = withResponse(progress, 'follower', response)
      }
      expect(formatLog(followerLog)).toBe('11144556668')
    },
  )
})

describe('figure 8: counting replicas commits only entries of the leader’s own term', () => {
  const followers = ['S2', 'S3', 'S4', 'S5']
  const replicateTo = (leaderLog: Log, index: number) =>
    ['S2', 'S3'].reduce(
      (progress, follower) => withResponse(progress, follower, { success: true, nextIndex: index + 1 }),
      startProgress(followers, leaderLog),
    )

  it('case (c): the entry of term 2 is on a majority, but S5 may still overwrite it', () => {
    expect(committedIndex(replicateTo(log('124'), 2), log('124'), 4)).toBe(0)
    expect(isUpToDate(lastEntry(log('13')), lastEntry(log('12')))).toBe(true)
  })

  it('case (e): once the entry of term 4 is on a majority, S5 can no longer win an election', () => {
    expect(committedIndex(replicateTo(log('124'), 3), log('124'), 4)).toBe(3)
    expect(isUpToDate(lastEntry(log('13')), lastEntry(log('124')))).toBe(false)
  })
})

describe('the follower’s rule (figure 2, AppendEntries)', () => {
  it('a stale AppendEntries message does not shorten the log', () => {
    expect(formatLog(withEntries(log('1122'), entriesFrom(log('112'), 2)))).toBe('1122')
    expect(formatLog(withEntries(log('1122'), entriesFrom(log('11'), 3)))).toBe('1122')
  })

  it('matches a naive implementation of the paper’s rule', async () => {
    const terms = fc.array(fc.integer({ min: 1, max: 4 }), { maxLength: 8 }).map((values) => values.sort().join(''))
    await fc.assert(
      fc.property(terms, terms, fc.integer({ min: 0, max: 8 }), (followerTerms, leaderTerms, prevIndex) => {
        // Only logs with the Log Matching property (figure 3) can occur.
        fc.pre(
          [...leaderTerms].every(
            (term, index) =>
              term !== followerTerms[index] || followerTerms.slice(0, index) === leaderTerms.slice(0, index),
          ),
        )
        const appended = entriesFrom(log(leaderTerms), Math.min(prevIndex, leaderTerms.length) + 1)
        const { prevLogIndex, prevLogTerm } = appended
        const passes = prevLogIndex === 0 || Number(followerTerms[prevLogIndex - 1] ?? 0) === prevLogTerm
        expect(isConsistent(log(followerTerms), appended)).toBe(passes)
        if (!passes) return
        let result = followerTerms
        for (let index = prevLogIndex; index < leaderTerms.length; index++) {
          if (result[index] !== undefined && result[index] !== leaderTerms[index]) result = result.slice(0, index)
          if (result[index] === undefined) result += leaderTerms[index]
        }
        expect(formatLog(withEntries(log(followerTerms), appended))).toBe(result)
      }),
    )
  })
})
