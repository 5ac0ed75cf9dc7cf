// What the searches made since the page was loaded have reached, by pattern.
import { createStore } from 'zustand/vanilla'
import { type Coverage, mergeCoverage } from '../sim/coverage.ts'

export const searchCoverage = createStore<Readonly<Record<string, Coverage>>>(() => ({}))

export function addSearchCoverage(patternId: string, coverage: Coverage): void {
  searchCoverage.setState((known) => ({ [patternId]: mergeCoverage(known[patternId] ?? {}, coverage) }))
}
