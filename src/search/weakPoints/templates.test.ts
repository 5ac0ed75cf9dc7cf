import { describe, expect, test } from 'vitest'
import { crash, tableOf, tryCase } from '../../../tests/tools/weakPoints.ts'
import { requireDesign } from '../../designer/document/readDesign.ts'
import { designWarnings } from '../../designer/document/warnings.ts'
import { mustSurvive } from '../../designer/objectives/assumptions.ts'
import { designOfTemplate } from '../../designer/templates/template.ts'
import { STARTER_TEMPLATES } from '../../designer/templates/templates.ts'
import { faultsOf, interventionsOf } from './faults.ts'
import { judgeCase } from './table.ts'
import { worstVerdict } from './weakPoints.ts'

/** The component whose crash breaks each template, and the remedy. */
const WEAK_POINTS: Readonly<Record<string, readonly [component: string, remedy: string]>> = {
  shop: ['suggestions', 'fallback'],
  'web-app': ['server', 'retry'],
  'news-site': ['cache', 'workers'],
  payments: ['billing', 'idempotency-key'],
}

describe.each(STARTER_TEMPLATES)('the template $id', (template) => {
  test.each(['en', 'fr'] as const)('has no warnings in %s', (lang) => {
    expect(designWarnings(requireDesign(designOfTemplate(template, lang)))).toEqual([])
  })

  test('is healthy without faults, and one remedy fixes all its weak points', { tags: 'long' }, async () => {
    const [weakest = '', remedyId] = WEAK_POINTS[template.id] ?? []
    const document = designOfTemplate(template, 'en')
    expect(worstVerdict([await judgeCase(await tableOf(document), null)])).toBe('held')

    const { remedies } = await tryCase(document, crash(weakest))
    const fixed = await tableOf(remedies.find(({ id }) => id === remedyId)?.run.design ?? {})
    const { design } = fixed
    const required = faultsOf(design).filter((fault) => mustSurvive(design, interventionsOf(design, fault)))
    expect(worstVerdict(await Promise.all([null, ...required].map((fault) => judgeCase(fixed, fault))))).toBe('held')
    expect(designWarnings(design)).toEqual([])
  })
})
