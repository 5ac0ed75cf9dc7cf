// No lesson is a dead end or an island.
import { expect, test } from 'vitest'
import { primer, registry } from '../../src/patterns/registry.ts'
import { readLink } from '../../src/runs/link.ts'
import { lessonsOf } from './shape/lesson.ts'

const lessons = [primer.id, ...registry.map(({ id }) => id)]

function linksIn(markdown: string): string[] {
  return markdown.match(/(?<=\]\()#\/[^)]*/g) ?? []
}

/** The other lessons that its links open: a part's name leads to its pattern. */
function neighboursOf(lesson: string): Set<string> {
  const names = linksIn(lessonsOf(lesson).en).map((link) => /[\w-]+/.exec(link)?.[0] ?? '')
  const ids = names.map((name) => registry.find(({ parts }) => parts?.includes(name))?.id ?? name)
  return new Set(ids.filter((id) => id !== lesson))
}

test.each(lessons)('%s leads to two other lessons or more, the same in both languages', async (lesson) => {
  const { en, fr } = lessonsOf(lesson)
  expect(neighboursOf(lesson).size, 'link to related patterns: […](#/ID)').toBeGreaterThanOrEqual(2)
  expect(linksIn(fr)).toEqual(linksIn(en))
  for (const link of linksIn(en)) expect(await readLink(link), link).toMatchObject({ ok: true })
})

test('from the primer, links lead to every lesson', () => {
  const reached = new Set<string>([primer.id])
  for (const lesson of reached) for (const neighbour of neighboursOf(lesson)) reached.add(neighbour)
  expect(
    lessons.filter((id) => !reached.has(id)),
    'link to these from a related lesson',
  ).toEqual([])
})
