// The one thing to try next. It is offered only after a simulation has shown that it does what it says.
import { describeSetting, quote } from '../runs/why/texts.ts'
import type { Topology } from '../sim/model.ts'
import type { Run } from '../sim/run.ts'
import { joinWithAnd, uncapitalize, withDe } from '../text/grammar.ts'
import type { LocalizedText } from '../text/localizedText.ts'
import { NNBSP } from '../text/punctuation.ts'
import { counted, joinPhrases } from '../text/sentences.ts'
import type { Comparer, Difference } from './comparer.ts'
import { faultsUntil } from './faults.ts'
import { findRepair, isHarmLasting, type Repair } from './repair.ts'
import { labelRepairs, listRepairActions } from './repairWording.ts'
import { findLuck, findSafeguard, type Safeguard } from './safeguard.ts'
import { type BetterSetting, findBetterSetting } from './setting.ts'
import type { Repairs } from './withRepairs.ts'

interface StepTexts {
  /** The words on its button. */
  readonly label: LocalizedText
  /** One sentence on what the test showed. */
  readonly says: LocalizedText
}

/** It is plain data, so a worker can send it to the page. `run` is the run that was tested. */
export type NextStep = StepTexts &
  (
    | { readonly kind: 'setting'; readonly run: Run }
    /** The page makes these repairs at the playhead, wherever that is by then. */
    | ({ readonly kind: 'repair'; readonly run: Run } & Repairs)
    /** With the safeguard off, `claim` is violated at `at` (µs). */
    | { readonly kind: 'safeguard'; readonly run: Run; readonly claim: string; readonly at: number }
    | { readonly kind: 'search'; readonly claim: string }
  )

/** Unlike `why`, the page can start again. */
export type PageStep = NextStep | { readonly kind: 'startAgain' }

/** The step for the impact at `t` (µs). What helps comes before what makes things worse. It can take a few seconds. */
export async function findNextStep(comparer: Comparer, run: Run, t: number): Promise<NextStep | null> {
  const difference = comparer.compare(run, t)
  if (!difference) return null
  // After a violation, the next step is its explanation.
  return findCure(comparer, run, difference) ?? (difference.violated.length > 0 ? null : findSafetyStep(comparer, run))
}

/**
 * Returns the next step for the page. It gives up on a harm that would stay and has no cure. Most of the time goes to
 * `findSafetyStep`, and the page asks about many instants, so it passes a version that remembers its result.
 */
export async function findPageStep(
  comparer: Comparer,
  run: Run,
  t: number,
  findSafety = findSafetyStep,
): Promise<PageStep | null> {
  const difference = comparer.compare(run, t)
  const cure = difference && findCure(comparer, run, difference)
  if (cure) return cure
  if (isHarmLasting(comparer, run, t)) return { kind: 'startAgain' }
  return difference?.violated.length === 0 ? findSafety(comparer, run) : null
}

/** A better setting, or else a repair, which takes place in the next millisecond. */
function findCure(comparer: Comparer, run: Run, difference: Difference): NextStep | undefined {
  const setting = hasSettings(run) ? findBetterSetting(comparer, run, difference.t) : undefined
  if (setting) return { kind: 'setting', run: setting.run, ...describeBetterSetting(setting, difference.faults.length) }
  const repair = findRepair(comparer, run, difference)
  return repair && { kind: 'repair', ...repair, ...describeRepair(repair, comparer.topology) }
}

/** The safeguard that saves the whole run, or else the search if it is only lucky. */
export async function findSafetyStep({ pattern }: Comparer, run: Run): Promise<NextStep | null> {
  if (!hasSettings(run)) return null
  const safeguard = findSafeguard(run, pattern)
  if (safeguard) {
    const { claim, at } = safeguard
    const texts = describeSafeguard(safeguard, faultsUntil(run, pattern, run.until).length)
    return { kind: 'safeguard', run: safeguard.run, claim: claim.id, at, ...texts }
  }
  const claim = await findLuck(run, pattern)
  return claim ? { kind: 'search', claim: claim.id, ...describeLuck(claim.title) } : null
}

/** Designs and learners' programs have no safeguard to switch. */
const hasSettings = ({ program, design }: Run) => program === undefined && !design

function describeBetterSetting({ parameter, value, gain }: BetterSetting, faultCount: number): StepTexts {
  const change = describeSetting(parameter, value)
  const gains: Record<BetterSetting['gain'], LocalizedText> = {
    noHarm: counted(
      faultCount,
      ['we measure no harm from the same fault', 'we measure no harm from the same faults'],
      ['aucune gêne n’est mesurée avec la même panne', 'aucune gêne n’est mesurée avec les mêmes pannes'],
    ),
    onlyDelay: counted(
      faultCount,
      ['the same fault only causes a delay', 'the same faults only cause a delay'],
      ['la même panne ne cause qu’un retard', 'les mêmes pannes ne causent qu’un retard'],
    ),
    recovers: { en: 'the service comes back on its own', fr: 'le service reprend tout seul' },
    fewerFailures: { en: 'far fewer requests fail', fr: 'il y a beaucoup moins d’échecs' },
  }
  return {
    label: { en: 'Replay with this setting', fr: 'Rejouer avec ce réglage' },
    says: {
      en: `If you ${uncapitalize(change.en)}, ${gains[gain].en}.`,
      fr: `Essayez ${withDe(uncapitalize(change.fr))}${NNBSP}: ${gains[gain].fr}.`,
    },
  }
}

function describeRepair(repair: Repair, topology: Topology): StepTexts {
  const actions = listRepairActions(repair, topology)
  const result = {
    working: { en: 'the system recovers', fr: 'le système reparte' },
    degraded: { en: 'the system works again in part', fr: 'le système reparte en partie' },
  }[repair.level]
  const frenchActions = joinWithAnd(
    actions.map((action) => withDe(action.fr)),
    'fr',
  )
  return {
    label: labelRepairs(repair, topology),
    says: {
      en: `If you ${joinPhrases(actions).en}, ${result.en}.`,
      fr: `Il suffit ${frenchActions} pour que ${result.fr}.`,
    },
  }
}

function describeSafeguard({ parameter, value, claim }: Safeguard, faultCount: number): StepTexts {
  const change = describeSetting(parameter, value)
  const title = quote(claim.title)
  const [en, fr] =
    faultCount > 1
      ? ['the same faults violate', 'les mêmes pannes violent']
      : ['the same fault violates', 'la même panne viole']
  return {
    label: { en: 'Try without this safeguard', fr: 'Retirer cette protection' },
    says: {
      en: `If you ${uncapitalize(change.en)}, ${en} the claim ${title.en}.`,
      fr: `Essayez ${withDe(uncapitalize(change.fr))}${NNBSP}: ${fr} alors la propriété ${title.fr}.`,
    },
  }
}

function describeLuck(claimTitle: LocalizedText): StepTexts {
  const { en, fr } = quote(claimTitle)
  return {
    label: { en: 'Search for a violation', fr: 'Chercher une violation' },
    says: {
      en: `These settings do not guarantee the claim ${en}, and the search finds a run that violates it.`,
      fr: `Ces réglages ne garantissent pas la propriété ${fr}, et la recherche de pannes trouve une exécution qui la viole.`,
    },
  }
}
