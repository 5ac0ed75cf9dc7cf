// Checks what a chapter's plans promise a lecturer.
import { describe, expect, test } from 'vitest'
import { codeOf } from '../../../../runs/plans/abbreviations.ts'
import { type SimulationPart, totalMinutes } from '../../../../runs/plans/plan.ts'
import { parsePlanFile, writePlanFile } from '../../../../runs/plans/planFile.ts'
import { loadLibrary } from '../library.ts'
import { planIdFromHash, planLink } from '../navigation.ts'
import { isBuiltIn } from '../plans.ts'
import { loadChapterPlans } from './chapterPlans.ts'
import { canBeTaught, chapterPlanIds } from './textbookLinks.ts'
import { listChapters, selectMaterial, textbooks } from './textbooks.ts'

const library = (await loadLibrary()).flatMap(({ entries }) => entries.map(({ part }) => part))
const chapters = await Promise.all(
  listChapters(textbooks).map(async (found) => ({
    ...found,
    plans: await loadChapterPlans(chapterPlanIds(found)[0] ?? ''),
    material: selectMaterial(found.chapter, library, (part) => part),
  })),
)
const idsOf = (parts: readonly SimulationPart[]) => parts.flatMap((part) => ('id' in part ? part.id : []))

test('a chapter can be taught if it has both a story and something to do', () => {
  const hasBoth = ({ material }: (typeof chapters)[number]) =>
    new Set(material.map(({ kind }) => kind === 'story')).size === 2
  expect(chapters.filter((found) => canBeTaught(found) !== hasBoth(found))).toEqual([])
})

describe.each(chapters.filter(canBeTaught))('$book.id, chapter $number', ({ chapter, plans, material }) => {
  test('has classes that fit in 90 minutes, and alternate stories with something to do', () => {
    expect(plans).toHaveLength(chapter.classes?.length ?? 1)
    for (const { parts } of plans) {
      expect(totalMinutes(parts)).toBeLessThanOrEqual(85)
      expect(parts.map(({ kind }) => (kind === 'story' ? 'S' : 'a')).join('')).toMatch(/^(S{1,2}a{1,2})+$/)
    }
  })

  test('teaches everything that its table names, once and in that order', () => {
    const wanted = chapter.classes?.flat() ?? idsOf(material.filter(({ kind }) => kind === 'story'))
    const taught = plans.flatMap(({ parts }) => parts)
    expect(idsOf(taught).filter((id) => wanted.includes(id))).toEqual(wanted)
    expect(new Set(taught.map(codeOf)).size).toBe(taught.length)
    expect(
      chapter.material.filter((id) => id.includes('/') && !idsOf(material).includes(id.split('/')[1] ?? '')),
    ).toEqual([])
  })

  test('keeps all its material with each class, which has a short link and can be copied', () => {
    for (const plan of plans) {
      const { id, extras = [], chapterName: _name, ...content } = plan
      expect([...plan.parts, ...extras].map(codeOf).sort()).toEqual(material.map(codeOf).sort())
      expect([planIdFromHash(planLink(plan)), isBuiltIn(plan)]).toEqual([id, true])
      expect(parsePlanFile(writePlanFile(content))).toEqual({ plan: content })
    }
  })
})

test.each(['ddia-1-ch2', 'ddia-1-ch5b', 'ddia-1-ch99', 'ddia-9-ch1'])('no plan has the id %s', async (id) => {
  expect(await loadChapterPlans(id)).toEqual([])
})
