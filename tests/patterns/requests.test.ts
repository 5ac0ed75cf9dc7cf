// A user can discover and start every operation, and every example that the fault editor shows is valid in its run.
import { describe, expect, test } from 'vitest'
import { lineSyntaxOf, validateScript } from '../../src/app/lab/faults/script.ts'
import type { Pattern } from '../../src/pattern-api/definePattern.ts'
import { defaultRun } from '../../src/pattern-api/initialRuns.ts'
import { resolveSettings } from '../../src/pattern-api/settings.ts'
import { loadPattern } from '../../src/patterns/loadPattern.ts'
import { registry } from '../../src/patterns/registry.ts'
import { printIntervention } from '../../src/sim/interventions/syntax/print.ts'
import { checkInterventions } from '../../src/sim/interventions/validation/checkInterventions.ts'
import { offeredOperations } from '../../src/sim/operatorActions.ts'
import { requestFields, toArguments } from '../../src/sim/requestFields.ts'

const LANGUAGES = ['en', 'fr'] as const

/** Returns each variant's default run, with the operations that its nodes offer. */
function variantsOf(pattern: Pattern) {
  return pattern.variants.map(({ id: variant }) => {
    const run = { ...defaultRun(pattern), variant, parameters: {}, interventions: [] }
    const topology = pattern.topology(resolveSettings(pattern, variant, {}), variant, run.seed)
    const members = topology.nodes.filter(({ member }) => member !== 'away')
    const offers = members.flatMap((node) =>
      offeredOperations(node, pattern.roles[node.role], pattern.operations).map(([operation, form]) => ({
        client: node.id,
        operation,
        form,
      })),
    )
    return { run, topology, offers }
  })
}

describe.each(registry)('$id', ({ load }) => {
  test('every operation is offered by some node', async () => {
    const pattern = (await load()).default
    const offered = variantsOf(pattern).flatMap(({ offers }) => offers.map(({ operation }) => operation))
    expect(new Set(offered)).toEqual(new Set(Object.keys(pattern.operations)))
  })

  test('an operation with arguments has a form, whose initial values are valid', async () => {
    const pattern = (await load()).default
    for (const { run, topology, offers } of variantsOf(pattern))
      for (const { client, operation, form } of offers) {
        const fields = requestFields(client, form, topology.nodes)
        expect(fields.length > 0, `${operation} needs an example or optional arguments`).toBe(form.arguments !== 'none')
        expect(fields.filter(({ text, isOptional }) => text === '' && !isOptional)).toEqual([])
        const request = { kind: 'ask', client, operation, arguments: toArguments(fields), at: 0 } as const
        expect(checkInterventions([request], topology, pattern, run.until)).toEqual([])
      }
  })

  test.each(LANGUAGES)(
    'the examples form a valid script, with a request for each operation (%s)',
    { tags: 'long' },
    async (lang) => {
      const pattern = (await load()).default
      for (const { run, offers } of variantsOf(pattern)) {
        const script = lineSyntaxOf(run, pattern, lang).examples().join('\n')
        const { interventions, errors } = validateScript(script, run, pattern, lang)
        expect(errors).toEqual([])
        const requested = interventions.flatMap((example) => (example.kind === 'ask' ? [example.operation] : []))
        expect(new Set(requested)).toEqual(new Set(offers.map(({ operation }) => operation)))
      }
    },
  )
})

/** Returns the line in the standard syntax, or else its error. */
async function read(id: string, line: string, lang: 'en' | 'fr'): Promise<string> {
  const pattern = (await loadPattern(id)) as Pattern
  const { interventions, errors } = validateScript(line, defaultRun(pattern), pattern, lang)
  return [...interventions.map(printIntervention), ...errors.map(({ why }) => why[lang].replace(/\s/g, ' '))].join()
}

test.each([
  ['paxos', 'ask p1', 'en', 'Example: “ask p1 propose at 1s”'],
  ['paxos', 'crash p1', 'en', 'Example: “crash p1 at 5s”'],
  ['paxos', 'Proposant 1 : Proposer', 'fr', 'Exemple : « Proposant 1 : Proposer à 1 s »'],
  ['distributed-snapshot', 'ask n1 transfer 5', 'en', 'Example: “ask n1 transfer to=n2 amount=10 at 1s”'],
] as const)('in %s, the error for “%s” quotes an example from that pattern', async (id, line, lang, example) => {
  expect(await read(id, line, lang)).toContain(example)
})

test.each([
  'ask Bank A transfer to="Bank B" amount=5 at 1s',
  'ask n1 transfer to="Bank B" amount=5 at 1s',
  'ask Bank A transfer to=Bank B amount=5 at 1s',
  'ask n1 transfer to=bank b, amount=5 at 1s',
  'Banque A : Faire un virement, to=« Banque B », amount=5 à 1 s',
])('an argument can refer to a node by its name: %s', async (line) => {
  expect(await read('distributed-snapshot', line, 'en')).toBe('ask n1 transfer to=n2 amount=5 at 1s')
})

test('a name is only resolved in an argument that refers to a node, and only if it matches in full', async () => {
  const proposal = 'ask p1 propose value="Proposer 2" at 1s'
  expect(await read('paxos', proposal, 'en')).toBe(proposal)
  expect(await read('distributed-snapshot', 'ask n1 transfer to="Bank B 2" at 1s', 'en')).toContain('takes a recipient')
})
