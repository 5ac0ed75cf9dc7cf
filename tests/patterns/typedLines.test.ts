// Whatever the page shows for an intervention can be typed back, in every pattern and in both languages.
// @module-tag long

import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import type { Pattern } from '../../src/pattern-api/definePattern.ts'
import { resolveSettings } from '../../src/pattern-api/settings.ts'
import { registry } from '../../src/patterns/registry.ts'
import type { Intervention, InterventionKind } from '../../src/sim/intervention.ts'
import { linksFromNode, linksOfNode } from '../../src/sim/interventions/nodeLinks.ts'
import { parseScript } from '../../src/sim/interventions/syntax/parse.ts'
import { printIntervention } from '../../src/sim/interventions/syntax/print.ts'
import { parseTypedLine } from '../../src/sim/interventions/typed/parseTypedLine.ts'
import { createVocabulary, type Vocabulary } from '../../src/sim/interventions/typed/vocabulary.ts'
import { labelsOf } from '../../src/sim/interventions/wording/argumentLabels.ts'
import { describeInterventionWithTime } from '../../src/sim/interventions/wording/describe.ts'
import { createWording } from '../../src/sim/interventions/wording/wording.ts'
import { formatExactSeconds } from '../../src/text/durations.ts'
import { sample } from '../tools/level.ts'

const SEED = 1
const SAMPLES_PER_KIND = 3

const time = fc.oneof(
  fc.integer({ min: 0, max: 1e13 }),
  fc.nat(60_000).map((ms) => ms * 1000),
)
const thousandths = (min: number, max: number) => fc.integer({ min: min * 1000, max: max * 1000 }).map((n) => n / 1000)
const percent = thousandths(0, 100)
const factor = thousandths(0.001, 1000)
const message = fc.integer({ min: 1 })
const argument = fc.tuple(
  fc.constantFrom('x', 'key', 'to', 'amount'),
  fc.oneof(fc.boolean(), thousandths(-5, 5), fc.string(), fc.constantFrom('7', '1,250', 'b at 3 s', '# 1')),
)

/** Returns a generator for each kind of intervention, or null if the run has no node that accepts that kind. */
function generatorsFor(vocabulary: Vocabulary): Record<InterventionKind, fc.Arbitrary<object> | null> {
  const ids = vocabulary.nodes.map(({ id }) => id)
  const node = fc.constantFrom(...ids)
  const end = fc.oneof(node, fc.constant('*'))
  const link = fc.record({ a: end, b: end, way: fc.constantFrom('one', 'both') })
  const instant = (fields: object) => fc.record({ ...fields, at: time })
  const interval = (fields: object) =>
    fc.oneof(fc.record({ ...fields, from: time }), fc.record({ ...fields, from: time, to: time }))
  const command = (kind: 'ask' | 'do', toFields: (node: string, id: string) => object) => {
    const choices = ids.flatMap((id) =>
      vocabulary.commandsOf(id).flatMap((other) => (other.kind === kind ? [instant(toFields(id, other.id))] : [])),
    )
    return choices.length === 0 ? null : fc.oneof(...choices)
  }
  return {
    crash: instant({ node }),
    kill: instant({ node }),
    restart: instant({ node }),
    pause: interval({ node }),
    slow: interval({ node, factor }),
    slowCall: instant({ node, byUs: time, calls: fc.integer({ min: 1, max: 3 }) }),
    partition: instant({
      groups: fc.array(fc.array(node, { minLength: 1, maxLength: 3 }), { minLength: 2, maxLength: 3 }),
    }),
    heal: instant({}),
    cut: interval({ link }),
    drop: interval({ link, percent }),
    duplicate: interval({ link, percent }),
    delay: interval({ link, byUs: time }),
    reorder: interval({ link }),
    dropMessage: fc.oneof(fc.record({ message }), instant({ message })),
    delayMessage: instant({ message, byUs: time }),
    skew: instant({ node, byUs: fc.integer({ min: -1e7, max: 1e7 }) }),
    drift: interval({ node, rate: thousandths(0.01, 100) }),
    diskLose: instant({ node }),
    diskCorrupt: instant({ node }),
    diskFull: interval({ node }),
    diskSlow: interval({ node, factor }),
    fail: interval({ node, percent }),
    traffic: fc.oneof(interval({ factor }), fc.record({ first: factor, factor, from: time, to: time })),
    ask: command('ask', (client, operation) => ({
      client: fc.constant(client),
      operation: fc.constant(operation),
      arguments: fc.array(argument, { maxLength: 2 }),
    })),
    do: command('do', (id, action) => ({ node: fc.constant(id), action: fc.constant(action) })),
  }
}

/** Returns a request for each label of each operation. */
function labelledRequests({ model, topology: { nodes } }: Vocabulary): Intervention[] {
  const client = nodes.find(({ role }) => model.roles[role]?.client)?.id
  if (client === undefined) return []
  return Object.entries(model.operations).flatMap(([operation, form]) =>
    Object.keys(form.arguments === 'named' ? labelsOf(form) : {})
      .flatMap((key) => (key.includes('=') ? [key] : [`${key}=${nodes.at(-1)?.id}`, `${key}=2.5 x=1`]))
      .flatMap((args) => parseScript(`ask ${client} ${operation} ${args} at 1s`).interventions),
  )
}

function vocabulariesOf(pattern: Pattern): Vocabulary[] {
  return pattern.variants.map(({ id }) =>
    createVocabulary(pattern, pattern.topology(resolveSettings(pattern, id, {}), id, SEED)),
  )
}

function expectRoundTrip(intervention: Intervention, vocabulary: Vocabulary): void {
  const { model, topology } = vocabulary
  const english = describeInterventionWithTime(intervention, createWording(model, topology, 'en'), formatExactSeconds)
  const french = describeInterventionWithTime(intervention, createWording(model, topology, 'fr'), formatExactSeconds)
  const withoutAccents = french.normalize('NFD').replace(/\p{M}/gu, '')
  for (const line of [printIntervention(intervention), english, french, withoutAccents])
    expect(parseTypedLine(line, vocabulary, 'fr'), line).toEqual({ ok: true, intervention })
}

test.each(registry.map((entry, index) => [entry.id, entry, index] as const))(
  'every description of an intervention in %s parses back to it',
  async (_, { load }, index) => {
    const vocabularies = vocabulariesOf((await load()).default)
    for (const vocabulary of sample(vocabularies, 2, index))
      for (const { id } of vocabulary.nodes) {
        expectRoundTrip({ kind: 'crash', node: id, at: 0 }, vocabulary)
        expectRoundTrip({ kind: 'delay', link: linksFromNode(id), byUs: 400_000, from: 0 }, vocabulary)
        expectRoundTrip({ kind: 'drop', link: linksOfNode(id), percent: 30, from: 0 }, vocabulary)
        // In a list, a name of several words must not be read as several nodes.
        const other = vocabulary.nodes.find((node) => node.id !== id)
        if (other) expectRoundTrip({ kind: 'partition', groups: [[id], [other.id]], at: 0 }, vocabulary)
      }
    for (const vocabulary of vocabularies.slice(0, 1))
      for (const request of labelledRequests(vocabulary)) expectRoundTrip(request, vocabulary)
    for (const vocabulary of vocabularies.slice(0, 1))
      for (const [kind, generator] of Object.entries(generatorsFor(vocabulary)))
        for (const fields of generator
          ? await fc.sample(generator, { seed: SEED + index, numRuns: SAMPLES_PER_KIND })
          : [])
          expectRoundTrip({ kind, ...fields } as Intervention, vocabulary)
  },
)
