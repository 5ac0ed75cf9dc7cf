// Presents the result of a search, for both the page and the command line: a run to open and sentences that describe
// it.

import { findUnmetAssumptions, isGuaranteedAt, knownCounterexample } from '../pattern-api/claimLookups.ts'
import type { Pattern } from '../pattern-api/definePattern.ts'
import type { Parameter } from '../pattern-api/parameter.ts'
import { appliesToVariant, resolveSettings } from '../pattern-api/settings.ts'
import { NOTE_TEXT_MAX } from '../runs/reading/notes.ts'
import { withValidInterventions } from '../runs/scripts/validInterventions.ts'
import { DESIGN_ID } from '../runs/subjects/designOfRun.ts'
import { withTimeLimitAdvice } from '../runs/workers/machineSpeed.ts'
import type { Claim } from '../sim/claim.ts'
import { countCoverage } from '../sim/coverage.ts'
import { categoryOf } from '../sim/interventionCategory.ts'
import type { ParameterValue, Run } from '../sim/run.ts'
import { US_PER_S } from '../sim/time.ts'
import { enFormat, frFormat } from '../text/interfaceFormats.ts'
import type { LocalizedText } from '../text/localizedText.ts'
import type { Violation } from './attempt.ts'
import type { SearchProgress } from './search.ts'
import { isDraft } from './target.ts'

/**
 * Returns a run that ends soon after the violation, with `why` as a note at the time of the violation. The run no
 * longer counts as an attempt at a challenge.
 */
export function toPresentableRun({ run: { challenge: _, ...run }, at }: Violation, pattern: Pattern, why: string): Run {
  // Add 25% to the time of the violation, round up to a whole second, and add one more second.
  const until = Math.min(run.until, (Math.ceil((at * 1.25) / US_PER_S) + 1) * US_PER_S)
  return withValidInterventions({ ...run, until, notes: [{ at, text: why.slice(0, NOTE_TEXT_MAX) }] }, pattern)
}

/** Explains whether the settings, the faults or the pattern itself caused a violation. */
export function describeViolationCause(
  { run, at, isProgramError }: Violation,
  pattern: Pattern,
  claim: Claim,
): LocalizedText {
  if (isProgramError)
    return {
      en: 'The run stops there. Fix this error, then search again.',
      fr: 'L’exécution s’arrête là. Corrigez cette erreur, puis relancez la recherche.',
    }
  const isGuaranteed = isGuaranteedAt(run, pattern, claim, at)
  if (run.design)
    return isGuaranteed
      ? {
          en: 'The design must meet this objective in such a run, so this is one of its weak points.',
          fr: 'L’architecture doit atteindre cet objectif dans une telle exécution : c’est donc un de ses points faibles.',
        }
      : {
          en: `This goes beyond what the design must survive: “${claim.assumes.en}”`,
          fr: `Cela dépasse ce à quoi l’architecture doit résister : « ${claim.assumes.fr} »`,
        }
  if (isGuaranteed && claim.invariant)
    return {
      en: 'Either the program has a bug, or the invariant asks for too much.',
      fr: 'Soit le programme contient un bug, soit l’invariant est trop exigeant.',
    }
  if (isGuaranteed && run.program !== undefined)
    return {
      en: 'A correct program satisfies the claim in this run, so this program has a bug.',
      fr: 'Un programme correct respecte la propriété dans cette exécution. Celui-ci contient donc un bug.',
    }
  if (isGuaranteed && isDraft(run))
    return {
      en: 'Either the draft has a bug, or its claim promises too much.',
      fr: 'Soit le brouillon contient un bug, soit sa propriété promet trop.',
    }
  if (isGuaranteed)
    return {
      en: 'The claim is guaranteed in this run, so you have found a bug in Faultline. Please report it, with the link.',
      fr: 'La propriété est garantie dans cette exécution : vous avez donc trouvé un bug dans Faultline. Merci de le signaler en joignant le lien.',
    }
  const { en, fr } = claim.assumes
  return findUnmetAssumptions(run, pattern, claim) === 'faults'
    ? {
        en: `The claim is not guaranteed here, because these faults break its assumptions: “${en}”`,
        fr: `La propriété n’est pas garantie ici, car ces pannes ne respectent pas ses hypothèses : « ${fr} »`,
      }
    : {
        en: `The claim is not guaranteed here, because these settings do not meet its assumptions: “${en}”`,
        fr: `La propriété n’est pas garantie ici, car ces paramètres ne respectent pas ses hypothèses : « ${fr} »`,
      }
}

export function describeSearchOutcome(progress: SearchProgress, pattern: Pattern): LocalizedText {
  const { tried, counterexample } = progress
  if (!counterexample) return describeEmptySearch(progress, pattern)
  // Count the faults of the presented run, not those of the counterexample. If the search was stopped early, some of
  // the counterexample's faults may start after the presented run ends.
  const { interventions } = toPresentableRun(counterexample, pattern, '')
  const count = interventions.filter((intervention) => categoryOf(intervention) === 'fault').length
  const faults = [
    { en: 'It happens without any fault.', fr: 'Elle se produit sans aucune panne.' },
    { en: 'A single fault is enough to cause it.', fr: 'Une seule panne suffit à la provoquer.' },
  ][count] ?? { en: `It takes ${count} faults.`, fr: `Il faut ${count} pannes pour la provoquer.` }
  const runs = countRuns(tried)
  const found = counterexample.isProgramError
    ? { en: 'Program error', fr: 'Erreur du programme' }
    : { en: 'Violation', fr: 'Violation' }
  return {
    en: `${found.en} found after ${runs.en}. ${faults.en}`,
    fr: `${found.fr} trouvée après ${runs.fr}. ${faults.fr}`,
  }
}

function describeEmptySearch({ tried, withinAssumptions, cutShort }: SearchProgress, pattern: Pattern): LocalizedText {
  const runs = countRuns(tried)
  const shortRuns = countRuns(cutShort)
  const meaning =
    pattern.card.id === DESIGN_ID || withinAssumptions === tried
      ? { en: 'A search is not a proof, though.', fr: 'Une recherche ne constitue toutefois pas une preuve.' }
      : {
          en: 'The claim is not guaranteed under these conditions, so a longer search may find one.',
          fr: 'La propriété n’étant pas garantie dans ces conditions, une recherche plus longue pourrait en trouver une.',
        }
  const limit =
    cutShort > 0
      ? {
          en: ` A simulation limit ended ${shortRuns.en} early.`,
          fr: ` Une limite de la simulation a écourté ${shortRuns.fr}.`,
        }
      : { en: '', fr: '' }
  return {
    en: `No violation found in ${runs.en}. ${meaning.en}${limit.en}`,
    fr: `Aucune violation trouvée en ${runs.fr}. ${meaning.fr}${limit.fr}`,
  }
}

function countRuns(count: number): LocalizedText {
  return {
    en: `${enFormat.number(count)} ${enFormat.plural(count, 'run', 'runs')}`,
    fr: `${frFormat.number(count)} ${frFormat.plural(count, 'exécution', 'exécutions')}`,
  }
}

/** Neither the components of a design nor a learner's program has a statechart for the search to cover. */
export const hasStatecharts = ({ design, program }: Run) => design === undefined && program === undefined

export function describeSearchCoverage({ coverage }: SearchProgress, pattern: Pattern): LocalizedText {
  const { reached, total } = countCoverage(pattern, coverage)
  return {
    en: `The search covered ${reached} of the ${total} transitions in the nodes’ state machines.`,
    fr: `La recherche a couvert ${reached} des ${total} transitions des machines à états.`,
  }
}

/**
 * Returns the safeguards that the claim's known counterexample sets differently from this run, to suggest when a search
 * finds nothing.
 */
export function blockingSafeguards(run: Run, pattern: Pattern, claim: Claim): [Parameter, ParameterValue][] {
  const counterexampleParameters = knownCounterexample(pattern, claim)?.parameters ?? {}
  const settings = resolveSettings(pattern, run.variant, run.parameters)
  const safeguardsToDisable = pattern.parameters.flatMap((parameter): [Parameter, ParameterValue][] => {
    const value = counterexampleParameters[parameter.id]
    const differs = value !== undefined && value !== settings[parameter.id]
    return differs && parameter.safeguard && appliesToVariant(parameter, run.variant) ? [[parameter, value]] : []
  })
  // The known counterexample may disable a safeguard only to simplify the stage. Suggest these changes only if the
  // claim is guaranteed without them, and no longer guaranteed with them.
  const weakenedSettings = {
    ...settings,
    ...Object.fromEntries(safeguardsToDisable.map(([{ id }, value]) => [id, value])),
  }
  return claim.promised(settings, run.variant, []) && !claim.promised(weakenedSettings, run.variant, [])
    ? safeguardsToDisable
    : []
}

export const PROGRAM_TOO_SLOW: LocalizedText = withTimeLimitAdvice({
  en: 'The search stopped because one run took too long.',
  fr: 'La recherche s’est arrêtée, car une exécution a pris trop de temps.',
})
