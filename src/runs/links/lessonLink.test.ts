import { expect, test } from 'vitest'
import { lessonLink, readLessonLink, resolveLessonTarget } from './lessonLink.ts'

test.each([
  [lessonLink('retry'), { id: 'retry', section: null }],
  [lessonLink('retry', 'the-problem'), { id: 'retry', section: 'the-problem' }],
  ['#/Lesson/Retry/.', { id: 'retry', section: null }],
  ['#/lesson/retry/jitter?utm_source=mail', { id: 'retry', section: 'jitter' }],
  [
    '#/practice/consensus/Vote/shorter.',
    { id: 'consensus', section: null, practice: { id: 'vote', caseId: 'shorter' } },
  ],
  ['#/lesson/cqrs/costs', { id: 'event-sourcing', section: 'costs' }],
  ['#/lesson/cqrs/in-short', { id: 'cqrs', section: 'in-short' }],
  ['#/retry', null],
])('reads %s', (hash, lesson) => {
  expect(readLessonLink(hash)).toEqual(lesson)
})

test.each([
  ['try:storm', '#/retry?situation=storm&end'],
  ['#/saga', '#/lesson/saga'],
  ['#/health-check', '#/lesson/health-check'],
  ['#/saga?situation=refund', '#/saga?situation=refund'],
  ['#/glossary', '#/glossary'],
  ['https://example.org/', 'https://example.org/'],
  ['javascript:void(0)', undefined],
])('a lesson’s link to %s leads to %s', (href, target) => {
  expect(resolveLessonTarget(href, 'retry')?.href).toBe(target)
})
