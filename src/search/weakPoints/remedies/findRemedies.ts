// Tries the standard remedies on one case of the table, and keeps those that work and are safe.
import { inBoth, joinSentences } from '../../../text/sentences.ts'
import type { Fault } from '../faults.ts'
import { judgeCase, type Table } from '../table.ts'
import type { Case } from '../weakPoints.ts'
import { findObstacle } from './obstacle.ts'
import { withShedding } from './relieveOverload.ts'
import { remediesFor } from './remedies.ts'
import { nameRemedies } from './remedyNames.ts'
import { withheld } from './remedyTexts.ts'
import { type TestedRemedy, type Trial, testSideEffects, tryUnderFault } from './tryRemedy.ts'

export interface Advice extends Pick<Case, 'obstacle' | 'tried'> {
  readonly remedies: readonly TestedRemedy[]
  readonly mitigations: readonly TestedRemedy[]
}

const MITIGATIONS_MAX = 2

/** An outage that ends comes before a milder one that lasts. */
const meritOf = ({ result }: Trial): number => result.successPercent + (result.outageMs === null ? 0 : 100)

export async function findRemedies(table: Table, fault: Fault | null): Promise<Advice> {
  const result = await judgeCase(table, fault)
  const tried: string[] = []
  const unsafe: string[] = []
  const remedies: TestedRemedy[] = []
  const partial: Trial[] = []
  const unfixed = () =>
    result.violations.filter(({ objective }) => !remedies.some(({ fixes }) => fixes.includes(objective)))

  async function keepSafe(trials: readonly Trial[]): Promise<TestedRemedy[]> {
    const tested = await Promise.all(trials.map((trial) => makeSafe(table, fault, trial)))
    unsafe.push(...trials.filter((_, index) => tested[index] === 'collapses').map(({ id }) => id))
    return tested.filter((remedy) => remedy !== null && remedy !== 'collapses')
  }

  for (const round of remediesFor(table.design, fault, result)) {
    const candidates = round.filter(({ targets }) => unfixed().some(({ objective }) => targets.includes(objective)))
    const results = await Promise.all(candidates.map((candidate) => tryUnderFault(table, fault, candidate)))
    const trials = results.filter((trial) => trial !== null)
    const useful = trials.filter(({ fixes }) => unfixed().some(({ objective }) => fixes.includes(objective)))
    tried.push(...candidates.map(({ id }) => id))
    const isVariant = ({ id }: Trial) =>
      partial.some((other) => other.id === id || (other.id === 'retry' && id === 'retry-once'))
    partial.push(...trials.filter((trial) => trial.fixes.length === 0 && !isVariant(trial)))
    const safe = await keepSafe(useful)
    remedies.push(...safe.filter((remedy) => !hasSimplerEqual(remedy, safe, useful)))
  }

  const lacksSuccess = unfixed().some(({ severity }) => severity.unit === 'success-percent')
  const best = partial.toSorted((a, b) => meritOf(b) - meritOf(a)).slice(0, MITIGATIONS_MAX)
  const mitigations = lacksSuccess ? await keepSafe(partial.filter((trial) => best.includes(trial))) : []
  const refused = unsafe.filter((id) => ![...remedies, ...mitigations].some((offered) => offered.id === id))
  const obstacle = joinSentences([
    findObstacle(table.design, fault, unfixed()),
    refused.length > 0 && withheld(inBoth((lang) => nameRemedies(refused, lang))),
  ])
  return { remedies, mitigations, tried, obstacle: obstacle.en ? obstacle : null }
}

/** A remedy that collapses gets a second chance, in which the servers whose calls it changes shed their excess load. */
async function makeSafe(table: Table, fault: Fault | null, trial: Trial): ReturnType<typeof testSideEffects> {
  const tested = await testSideEffects(table, fault, trial)
  if (tested !== 'collapses') return tested
  const own = new Set(table.design.connections.map((connection) => JSON.stringify(connection)))
  const callees = trial.design.connections
    .filter((connection) => !own.has(JSON.stringify(connection)))
    .map(({ to }) => to)
  const guarded = await tryUnderFault(table, fault, { ...trial, design: withShedding(trial.design, callees) })
  if (!guarded || guarded.fixes.join() !== trial.fixes.join()) return 'collapses'
  return (await testSideEffects(table, fault, guarded)) ?? 'collapses'
}

/** True if a remedy that this one contains fixes as much. */
function hasSimplerEqual(
  { id, fixes }: TestedRemedy,
  others: readonly TestedRemedy[],
  trials: readonly Trial[],
): boolean {
  const simpler: readonly string[] = trials.find((trial) => trial.id === id)?.contains ?? []
  return others.some((other) => simpler.includes(other.id) && fixes.every((fixed) => other.fixes.includes(fixed)))
}
