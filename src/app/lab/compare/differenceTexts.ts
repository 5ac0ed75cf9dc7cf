// The parts of the sentence above a comparison. Each clause is about the twin, and a figure ends with the open run's.
import type { UnmetAssumptions } from '../../../pattern-api/claimLookups.ts'
import { UNMET_ASSUMPTIONS } from '../../../runs/why/texts.ts'
import { capitalize } from '../../../text/grammar.ts'
import { enFormat, frFormat } from '../../../text/interfaceFormats.ts'

const unguaranteedEn = (count: number, unmet: UnmetAssumptions) =>
  `${enFormat.plural(count, 'is no longer violated, though it is', 'are no longer violated, though they are')} not guaranteed ${UNMET_ASSUMPTIONS[unmet].en}`

const unguaranteedFr = (count: number, unmet: UnmetAssumptions) =>
  `${frFormat.plural(count, 'n’est plus violée, sans être garantie', 'ne sont plus violées, sans être garanties')} ${UNMET_ASSUMPTIONS[unmet].fr}`

const en = {
  /** `change` is a phrase such as “without ‘Circuit breaker’”. */
  sentence: (change: string, clauses: readonly string[]) => `${capitalize(change)}, ${clauses.join(', and ')}.`,
  noDifference: 'the outcomes are the same so far',
  unsharedClaims: (claims: string) => `Only one of the two runs checks ${claims}.`,

  insteadOf: (clause: string, other: string) => `${clause} instead of ${other}`,
  successes: (count: number) =>
    `${enFormat.number(count)} ${enFormat.plural(count, 'request has', 'requests have')} succeeded`,
  series: (chart: string, series: string) => `“${chart}: ${series}”`,
  measures: {
    count: (chart: string, value: string) => `the total for ${chart} is ${value}`,
    level: (chart: string, value: string) => `${chart} is at ${value}`,
    spread: (chart: string, value: string) => `the p95 of ${chart} is ${value}`,
  },
  leaders: (names: readonly string[]) =>
    `the ${enFormat.plural(names.length, 'leader is', 'leaders are')} ${enFormat.list(names)}`,
  noLeader: 'there is no leader',
  onlyLeaders: (names: readonly string[]) =>
    names.length === 1 ? 'there is a leader' : `there are ${names.length} leaders`,

  /** The subject of `verdicts`. Several claims are only counted. */
  claims: (titles: readonly string[], areOthers: boolean) =>
    titles.length === 1 ? `“${titles[0]}”` : `${titles.length} ${areOthers ? 'other ' : ''}claims`,
  verdicts: {
    fixed: (count: number) => `${enFormat.plural(count, 'is', 'are')} no longer violated`,
    settings: (count: number) => unguaranteedEn(count, 'settings'),
    faults: (count: number) => unguaranteedEn(count, 'faults'),
    broken: (count: number) => `${enFormat.plural(count, 'is', 'are')} violated`,
    kept: (count: number) => `${enFormat.plural(count, 'is', 'are')} still violated`,
  },
  objectives: (titles: readonly string[]) => (titles.length === 1 ? `“${titles[0]}”` : `${titles.length} objectives`),
  missedByOne: (design: string, objectives: string) => `only “${design}” misses ${objectives}`,
  missedByBoth: (objectives: string) => `Over the whole run, both designs miss ${objectives}.`,
  wholeRun: 'over the whole run',
}

const fr: typeof en = {
  sentence: (change, clauses) => `${capitalize(change)}, ${clauses.join(', et ')}.`,
  noDifference: 'les résultats sont les mêmes pour l’instant',
  unsharedClaims: (claims) => `Une seule des deux exécutions teste ${claims}.`,

  insteadOf: (clause, other) => `${clause} au lieu de ${other}`,
  successes: (count) => `${frFormat.number(count)} ${frFormat.plural(count, 'requête a', 'requêtes ont')} abouti`,
  series: (chart, series) => `«\u202f${chart}\u202f: ${series}\u202f»`,
  measures: {
    count: (chart, value) => `le total de ${chart} est de ${value}`,
    level: (chart, value) => `la courbe ${chart} est à ${value}`,
    spread: (chart, value) => `le p95 de ${chart} est de ${value}`,
  },
  leaders: (names) => `${frFormat.plural(names.length, 'le leader est', 'les leaders sont')} ${frFormat.list(names)}`,
  noLeader: 'il n’y a pas de leader',
  onlyLeaders: (names) => (names.length === 1 ? 'il y a un leader' : `il y a ${names.length} leaders`),

  claims: (titles, areOthers) =>
    titles.length === 1
      ? `la propriété «\u202f${titles[0]}\u202f»`
      : `${titles.length} ${areOthers ? 'autres ' : ''}propriétés`,
  verdicts: {
    fixed: (count) => frFormat.plural(count, 'n’est plus violée', 'ne sont plus violées'),
    settings: (count) => unguaranteedFr(count, 'settings'),
    faults: (count) => unguaranteedFr(count, 'faults'),
    broken: (count) => frFormat.plural(count, 'est violée', 'sont violées'),
    kept: (count) => frFormat.plural(count, 'reste violée', 'restent violées'),
  },
  objectives: (titles) =>
    titles.length === 1 ? `l’objectif «\u202f${titles[0]}\u202f»` : `${titles.length} objectifs`,
  missedByOne: (design, objectives) => `seule l’architecture «\u202f${design}\u202f» manque ${objectives}`,
  missedByBoth: (objectives) => `Sur l’ensemble de l’exécution, les deux architectures manquent ${objectives}.`,
  wholeRun: 'sur l’ensemble de l’exécution',
}

export const differenceTexts = { en, fr }
