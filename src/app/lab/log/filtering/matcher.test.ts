import { expect, test } from 'vitest'
import { resolveSettings } from '../../../../pattern-api/settings.ts'
import pattern from '../../../../patterns/leader-election/pattern.ts'
import { timeCaption } from '../../../../session/playback/captionFold.ts'
import { createTraceBuffer } from '../../../../sim/replay/traceBuffer.ts'
import type { TraceEvent } from '../../../../sim/trace.ts'
import { en, fr } from '../../../ui/i18n/allTexts.ts'
import { DEFAULT_KINDS, LOG_KINDS } from './kinds.ts'
import { createMatcher, type LogFilter, normalizeForSearch } from './matcher.ts'

const topology = pattern.topology(resolveSettings(pattern, 'raft', {}), 'raft', 1)
const message = { type: 'RequestVote', term: 4, candidateId: 'n2', lastLogTerm: 42 }
const events: readonly TraceEvent[] = [
  { type: 'node.state', t: 0, node: 'n2', state: 'candidate', previous: 'follower' },
  { type: 'node.context', t: 0, node: 'n2', changes: { term: 4 } },
  { type: 'message.sent', t: 1, id: 1, due: 9, from: 'n2', to: 'n1', message },
  { type: 'message.sent', t: 1, id: 2, due: 9, from: 'n2', to: 'n3', message },
  { type: 'message.dropped', t: 5, id: 1, from: 'n2', to: 'n1', message, reason: 'partition' },
  { type: 'intervention', t: 6, text: 'cut n1->n3 from 1s to 3s' },
  { type: 'intervention', t: 6, text: 'heal at 6us' },
  { type: 'claim.violated', t: 7, claim: 'one-leader-per-term', evidence: [0] },
  { type: 'timer.fired', t: 8, node: 'n10', timer: 'election' },
]

const says = { en: 'n2 hears no leader, so it stands for election.', fr: 'n2 n’entend aucun leader, et se présente.' }
const captions = [timeCaption({ node: 'n2', says }, createTraceBuffer(events), 0)]

function matchingIds(filter: Partial<LogFilter>, m = en): number[] {
  const match = createMatcher(
    { text: '', kinds: LOG_KINDS, nodes: null, ...filter },
    { m, pattern, topology },
    captions,
  )
  // Event 3 continues the broadcast that starts at event 2, so it has no row of its own.
  return events.flatMap((_, id) => (id !== 3 && match(events, id) ? [id] : []))
}

test('hides node internals (values and timers) unless their kinds are selected', () => {
  expect(matchingIds({ kinds: DEFAULT_KINDS })).toEqual([0, 2, 4, 5, 6, 7])
  expect(matchingIds({ kinds: ['values', 'timers'] })).toEqual([1, 8])
})

test('matches the events that name a node, global interventions, and violations with that node in the evidence', () => {
  expect(matchingIds({ nodes: ['n1'] })).toEqual([2, 4, 5, 6])
  expect(matchingIds({ nodes: ['n2'] })).toEqual([0, 1, 2, 4, 6, 7])
  expect(matchingIds({ nodes: ['n3', 'n10'] })).toEqual([2, 5, 6, 8])
})

test('matches words of the sentence, ignoring case, accents and punctuation', () => {
  expect(matchingIds({ text: 'follower → CANDIDATE' })).toEqual([0])
  expect(matchingIds({ text: 'n2: follower' })).toEqual([0])
  expect(matchingIds({ text: 'to n1 and n3' })).toEqual([2])
  expect(matchingIds({ text: 'perdu' })).toEqual([])
  expect(matchingIds({ text: 'perdu' }, fr)).toEqual([4])
  expect(matchingIds({ text: 'etait partitionne' }, fr)).toEqual([4])
})

test('matches words of the caption that a row carries', () => {
  expect(matchingIds({ text: 'stands for' })).toEqual([0, 1])
  expect(matchingIds({ text: 'se presente' }, fr)).toEqual([0, 1])
})

test('matches a field and its value in any notation, and never matches part of a number', () => {
  for (const text of ['term 4', 'term=4', '"term": 4']) expect(matchingIds({ text })).toEqual([1, 2, 4])
  expect(matchingIds({ text: 'lastLogTerm 4' })).toEqual([])
  expect(matchingIds({ text: 'candidateid n2' })).toEqual([2, 4])
  expect(matchingIds({ text: 'n1' })).toEqual([2, 4, 5])
})

test('does not treat the query as a regular expression', () => {
  expect(matchingIds({ text: '(4' })).toEqual([])
  expect(matchingIds({ text: '.*' })).toEqual([])
  expect(normalizeForSearch('Nœud «\u202fvoté\u202f»')).toBe('noeud vote')
})
