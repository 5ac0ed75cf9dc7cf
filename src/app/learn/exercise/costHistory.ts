// Remembers what each check cost before the last edit that changed its cost, until the page is closed.
import type { Check } from '../../../runs/grading/answer.ts'
import type { Cost } from '../../../runs/grading/cost.ts'

const history = new Map<string, { readonly latest: Cost; readonly previous: Cost | undefined }>()

export function recordCost(exercise: string, { id, cost }: Check): void {
  const previous = history.get(`${exercise}/${id}`)?.latest
  if (cost && JSON.stringify(cost) !== JSON.stringify(previous))
    history.set(`${exercise}/${id}`, { latest: cost, previous })
}

export function previousCostOf(exercise: string, { id }: Check): Cost | undefined {
  return history.get(`${exercise}/${id}`)?.previous
}
