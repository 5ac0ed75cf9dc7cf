// The designs in examples/designs, which the docs, the tests and the benchmarks share.
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import type { Design } from '../../src/designer/design.ts'
import { requireDesign } from '../../src/designer/document/readDesign.ts'

export const EXAMPLE_DESIGNS = ['cold-cache', 'five-tier', 'marketplace', 'two-zones'] as const

type ExampleName = (typeof EXAMPLE_DESIGNS)[number]

export function exampleDesignPath(name: ExampleName): string {
  return join(import.meta.dirname, '../../examples/designs', `${name}.json`)
}

export function exampleDesign(name: ExampleName): Design {
  return requireDesign(JSON.parse(readFileSync(exampleDesignPath(name), 'utf8')))
}
