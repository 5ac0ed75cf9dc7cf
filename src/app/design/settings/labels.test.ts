// A field that is added to the format must get a place in the settings panel.
import { expect, test } from 'vitest'
import { type ObjectSchema, ruleOf, schemaOfKind } from '../../../designer/document/fieldRules.ts'
import * as schema from '../../../designer/document/schema.ts'
import { findLessonId } from '../../../runs/links/lessonLink.ts'
import { AUTOSCALE_LABELS, COMPONENT_LABELS, FAILOVER_LABELS, LAG_LABELS } from './componentLabels.ts'
import { OBJECTIVE_FORMS, ROLLOUT_LABELS } from './designLabels.ts'
import { LESSONS } from './operationTexts.ts'
import { fieldsOfPolicy, POLICY_FORMS, POLICY_NAMES } from './policyLabels.ts'

const OWN_CONTROLS = ['id', 'kind', 'name', 'routes', 'writes', 'steps', 'healthCheck', 'client', 'route']
const OPERATIONS = ['zone', 'autoscale', 'failover', ...Object.keys(LAG_LABELS)]

function expectComplete({ shape }: ObjectSchema, labels: object, others: readonly string[] = []): void {
  const fields = Object.keys(shape).filter((name) => ![...OWN_CONTROLS, ...others].includes(name))
  expect(Object.keys(labels).sort()).toEqual(fields.sort())
  for (const [name, { options }] of Object.entries(labels)) {
    const rule = ruleOf(shape[name])
    if (rule.type === 'choice') expect(Object.keys(options)).toEqual(rule.options)
  }
}

test.each(Object.entries(COMPONENT_LABELS))('every field of a %s has a label', (kind, { main, more }) => {
  const fixed = kind === 'third-party' ? ['replicas'] : []
  expectComplete(schemaOfKind(schema.component, kind), { ...main, ...more }, [...OPERATIONS, ...fixed])
})

test.each([
  ['autoscale', schema.autoscale, AUTOSCALE_LABELS],
  ['failover', schema.failover, FAILOVER_LABELS],
  ['rollout', schema.rollout, ROLLOUT_LABELS],
] as const)('every field of %s has a label', (_, fields, labels) => {
  expectComplete(fields, labels)
})

test('every link leads to a lesson', () => {
  const forms = [...Object.values(POLICY_FORMS), ...Object.values(OBJECTIVE_FORMS)]
  const lessons = [...Object.values(LESSONS), ...forms.flatMap(({ lesson }) => lesson ?? [])]
  expect(lessons.map(findLessonId)).toEqual(lessons)
})

test.each(Object.entries(OBJECTIVE_FORMS))('every field of the objective %s has a label', (kind, { labels }) => {
  expectComplete(schemaOfKind(schema.objective, kind), labels, ['queue'])
})

test('every policy has a switch', () => {
  expect(['from', 'to', ...POLICY_NAMES.flatMap(fieldsOfPolicy)].sort()).toEqual(
    Object.keys(schema.connection.shape).sort(),
  )
})
