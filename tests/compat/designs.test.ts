// A design file, a run file and a link in format 1 must keep opening as the same system.
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { requireDesign } from '../../src/designer/document/readDesign.ts'
import { readRunFile } from '../../src/runs/files/readRunFile.ts'
import { readLink } from '../../src/runs/links/link.ts'
import availabilityDefaults from './design-defaults-1-availability.json' with { type: 'json' }

const read = (name: string) => readFileSync(join(import.meta.dirname, 'files', name), 'utf8')
const written = JSON.parse(read('design.json'))

test('a design file opens with every value that it sets', async () => {
  const result = await readRunFile(read('design.json'))
  const design = requireDesign(result.ok && result.run.design)
  const { connections, ...otherFields } = written
  expect(design).toMatchObject(otherFields)
  for (const connection of connections)
    expect(design.connections.find(({ from, to }) => from === connection.from && to === connection.to)).toMatchObject(
      connection,
    )
})

test.each([
  ['design-run.json', readRunFile],
  ['design-link.txt', readLink],
])('%s opens with its design, its fault and its twin', async (name, open) => {
  const result = await open(read(name))
  if (!result.ok) throw new Error(result.why.en)
  const interventions = [{ kind: 'crash', node: 'catalogue-2', at: 3_000_000 }]
  expect(result.run).toMatchObject({ pattern: 'design', seed: 7, until: 12_000_000, interventions })
  expect(requireDesign(result.run.design)).toEqual(requireDesign(written))
  expect(requireDesign(result.comparison?.design).components[4]).toMatchObject({ id: 'suggestions', replicas: 2 })
})

test('zones, a rollout, failover, autoscaling, a CDN and a third party keep the defaults of format 1', () => {
  expect(requireDesign(JSON.parse(read('design-availability.json')))).toEqual(availabilityDefaults)
})
