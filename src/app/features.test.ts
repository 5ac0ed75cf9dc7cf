// The features of the app form no cycle. The order of its layers is checked in build/layers/.
import { expect, test } from 'vitest'
import { readModules, resolveImport } from '../../build/layers/checkImports.ts'
import { readImports } from '../../build/layers/readImports.ts'

/** For each feature, the other features that it imports. */
type FeatureGraph = ReadonlyMap<string, ReadonlySet<string>>

/** A feature is a folder directly inside a layer, with its subfolders. A file outside any feature stands for itself. */
function featureOf(path: string): string {
  return path.split('/').slice(1, 3).join('/')
}

function readFeatureGraph(): FeatureGraph {
  const graph = new Map<string, Set<string>>()
  for (const [path, source] of readModules('app')) {
    const feature = featureOf(path)
    const imported = graph.get(feature) ?? new Set()
    for (const specifier of readImports(path, source)) {
      const target = resolveImport(path, specifier)
      if (target?.startsWith('app/')) imported.add(featureOf(target))
    }
    imported.delete(feature)
    graph.set(feature, imported)
  }
  return graph
}

/** Returns a chain of imports that ends where it starts, or null if there is none. */
function findCycle(graph: FeatureGraph): readonly string[] | null {
  const visited = new Set<string>()
  function search(features: Iterable<string>, chain: readonly string[]): readonly string[] | null {
    for (const feature of features) {
      if (chain.includes(feature)) return [...chain.slice(chain.indexOf(feature)), feature]
      if (visited.has(feature)) continue
      visited.add(feature)
      const cycle = search(graph.get(feature) ?? [], [...chain, feature])
      if (cycle) return cycle
    }
    return null
  }
  return search(graph.keys(), [])
}

const features = readFeatureGraph()

test('features do not import each other in a cycle', () => {
  expect(findCycle(features)).toBeNull()
})

test('a cycle would be found, even through a lazy import', () => {
  // The shell imports the help dialog only on demand.
  const graph = new Map(features).set('shell/help', new Set(['shell/dialogs']))
  expect(findCycle(graph)).toEqual(expect.arrayContaining(['shell/dialogs', 'shell/help']))
})
