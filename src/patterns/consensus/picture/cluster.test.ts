import { expect, test } from 'vitest'
import { type Cluster, clusterFold, describeElection } from './cluster.ts'

const SERVERS = ['s1', 's2', 's3', 's4', 's5']

const withRivalIn = (term: number): Cluster => ({
  ...clusterFold.start,
  leader: { id: 's5', term: 2 },
  configurations: { s4: SERVERS, s5: SERVERS },
  ballots: [
    { candidate: 's5', term: 2, type: 'RequestVote', voters: ['s5', 's2', 's3'] },
    { candidate: 's4', term, type: 'RequestVote', voters: ['s4'] },
  ],
})

test.each([2, 3])('the votes shown are the leader’s, and not those of a rival in term %i', (term) => {
  expect(describeElection(withRivalIn(term))?.en).toBe('s5 has 3 of 5 votes')
})

test('once the leader has gone, the votes shown are those of a later candidate', () => {
  const withoutLeader = (cluster: Cluster) => describeElection({ ...cluster, ballots: cluster.ballots.slice(1) })
  expect(withoutLeader(withRivalIn(2))).toBeNull()
  expect(withoutLeader(withRivalIn(3))).toEqual({ en: 's4 has 1 of 5 votes', fr: 's4 a 1 voix sur 5' })
})
