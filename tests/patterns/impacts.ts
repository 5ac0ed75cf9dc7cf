// Keeps the impact of a crash, a partition, a slow node, a second fault and a repair as readable text, in impacts/<pattern>.md.
import { expect, test } from 'vitest'
import { healthyRunOf } from '../../src/impact/faults.ts'
import { isOngoing } from '../../src/impact/kind.ts'
import { type Impact, reportImpact } from '../../src/impact/whyReport.ts'
import type { Pattern, Situation } from '../../src/pattern-api/definePattern.ts'
import { defaultRun, situationRun } from '../../src/pattern-api/initialRuns.ts'
import { resolveSettings } from '../../src/pattern-api/settings.ts'
import { fullTrace } from '../../src/runs/report/fullTrace.ts'
import type { Intervention } from '../../src/sim/intervention.ts'
import { printIntervention } from '../../src/sim/interventions/syntax/print.ts'
import type { Run } from '../../src/sim/run.ts'
import { US_PER_MS, US_PER_S } from '../../src/sim/time.ts'

const UNTIL_MAX_US = 15 * US_PER_S
const ROUNDING_US = 100 * US_PER_MS

export function testImpacts(pattern: Pattern): void {
  test('the impact of a crash, a partition, a slow node and later actions is as pinned', { tags: 'long' }, async () => {
    const { run, node, second, others, otherRoles, at } = chooseTarget(pattern)
    const crash: Intervention = { kind: 'crash', node, at }
    const gap = Math.min(3 * US_PER_S, Math.floor((run.until - at) / 3 / ROUNDING_US) * ROUNDING_US)
    // A pattern with a single server has it isolated while it is down.
    const secondFault: Intervention = second
      ? { ...crash, node: second, at: at + gap }
      : { kind: 'partition', groups: [[node], others], at: at + gap }
    const cases: Intervention[][] = [
      [crash],
      [crash, { kind: 'restart', node, at: at + 3 * US_PER_S }],
      [{ kind: 'partition', groups: [[node], others], at }],
      [{ kind: 'slow', node, factor: 10, from: at }],
      ...otherRoles.map((other) => [{ ...crash, node: other }]),
      [crash, secondFault],
      [crash, secondFault, { kind: 'restart', node, at: at + 2 * gap }],
    ]
    const sections: string[] = []
    for (const faults of cases) {
      const impact = await reportImpact({ ...run, interventions: [...run.interventions, ...faults] }, pattern)
      const { kind, status, says } = impact as Impact
      expect(kind === 'down' || status.level !== 'stopped', says.en).toBe(true)
      expect(isOngoing(kind) && status.level === 'working', says.en).toBe(false)
      const heading = faults.map(printIntervention).join('; ')
      sections.push(`## ${heading}\n\n${kind}, ${status.level ?? 'no level'}\n\n${says.en}\n\n${says.fr}\n`)
    }
    await expect(sections.join('\n')).toMatchFileSnapshot(`${import.meta.dirname}/impacts/${pattern.card.id}.md`)
  })
}

/**
 * The server that receives the most messages, a quarter of the way through them, in a run without faults. `otherRoles` has
 * the busiest node of up to two more roles, and `second` is the next busiest server.
 */
function chooseTarget(pattern: Pattern) {
  const deliveriesIn = (run: Run) => [...fullTrace(run, pattern)].filter((event) => event.type === 'message.delivered')
  const usual = defaultRun(pattern)
  // A pattern that is idle by default takes the requests of its first situation.
  const base =
    deliveriesIn({ ...usual, until: 5 * US_PER_S }).length > 0
      ? usual
      : healthyRunOf(situationRun(pattern, pattern.situations[0] as Situation), pattern)
  const run = { ...base, until: Math.min(Math.max(base.until, usual.until), UNTIL_MAX_US) }
  const deliveries = deliveriesIn(run)
  const { nodes } = pattern.topology(resolveSettings(pattern, run.variant, run.parameters), run.variant, run.seed)
  const servers = nodes.filter(({ role }) => !pattern.roles[role]?.client)
  const countOf = (id: string) => deliveries.filter(({ to }) => to === id).length
  const ranked = (servers.length > 0 ? servers : nodes).toSorted((a, b) => countOf(b.id) - countOf(a.id))
  const [node = '', ...otherRoles] = ranked
    .filter(({ id, role, member }) => member !== 'away' && ranked.find((other) => other.role === role)?.id === id)
    .slice(0, 3)
    .map(({ id }) => id)
  const at = Math.floor((deliveries[Math.floor(deliveries.length / 4)]?.t ?? 0) / ROUNDING_US) * ROUNDING_US
  const second = ranked.find(({ id, member }) => id !== node && member !== 'away')?.id
  return { run, node, second, others: nodes.map(({ id }) => id).filter((id) => id !== node), otherRoles, at }
}
