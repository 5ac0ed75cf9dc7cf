// Finds what a table has not tested at all, and says what would test it. Such a table is no pass.
import type { Design, Objective } from '../../designer/design.ts'
import { objectivesById, outlastedIds, suspensionOf } from '../../designer/objectives/claimsOf.ts'
import { describeOutlasted, isOutlasted } from '../../designer/objectives/freshness.ts'
import type { LocalizedText } from '../../text/localizedText.ts'
import { joinSentences } from '../../text/sentences.ts'
import { type Case, requiredCasesOf, untestedIds, type WeakPoints } from '../weakPoints.ts'

/**
 * Says why the caches or a standby's lag rule out an objective that the run without faults happens not to miss. That is about the design, so a
 * table says it once, and no cell does.
 */
export function describeLuckyCaches(design: Design, normal: Pick<Case, 'verdicts'>): LocalizedText[] {
  return [...objectivesById(design)].flatMap(([id, objective]) =>
    normal.verdicts[id] === 'untested' ? (describeOutlasted(design, objective) ?? []) : [],
  )
}

interface Untested {
  readonly reasons: readonly LocalizedText[]
  /** True if an objective is untested without one of these reasons. */
  readonly isUnexplained: boolean
}

/** Says why a case leaves objectives untested, apart from those that the caches rule out. */
export function explainUntested(
  design: Design,
  tried: Pick<Case, 'verdicts' | 'sameWithoutFault' | 'tooFewRequests'>,
): Untested {
  const outlasted = outlastedIds(design)
  const toldOnce = design.objectives.map((objective) => describeOutlasted(design, objective)?.en)
  const reasons = tried.tooFewRequests.filter(({ en }) => !toldOnce.includes(en))
  const ids = untestedIds(tried).filter((id) => !outlasted.includes(id))
  return { reasons, isUnexplained: ids.length > reasons.length }
}

/**
 * Returns a text for each objective that is untested both without faults and under every fault that must be survived, or one
 * text if there is no objective. If the texts `followReport`, they do not repeat what its conclusion says of the caches.
 */
export function describeNeverTested(design: Design, result: WeakPoints, followReport: boolean): LocalizedText[] {
  if (design.objectives.length === 0) return [NO_OBJECTIVE]
  const cases = requiredCasesOf(result)
  const isTested = (id: string) => cases.some(({ verdicts }) => (verdicts[id] ?? 'untested') !== 'untested')
  const hasFault = cases.length > 1
  function adviceFor(objective: Objective): LocalizedText | undefined {
    if (isOutlasted(design, objective)) return followReport ? undefined : describeOutlasted(design, objective)
    if (objective.kind === 'recovery' && !hasFault) return NEEDS_FAULT
    const { suspension } = suspensionOf(design, objective)
    const isSuspended = cases.some(({ tooFewRequests }) => tooFewRequests.some(({ en }) => en === suspension?.en))
    return suspension && isSuspended ? suspension : NEEDS[objective.kind]
  }
  return [...objectivesById(design)]
    .filter(([id]) => !isTested(id))
    .map(([id, objective]) => joinSentences([neverTested(id), adviceFor(objective)]))
}

const neverTested = (id: string): LocalizedText => ({
  en: `No run tested the objective “${id}”.`,
  fr: `Aucune exécution n’a testé l’objectif «\u202f${id}\u202f».`,
})

const NO_OBJECTIVE: LocalizedText = {
  en: 'The design has no objective, so nothing was tested. Add one to "objectives", such as { "kind": "success" }.',
  fr: 'L’architecture n’a aucun objectif, donc rien n’a été testé. Ajoutez-en un dans "objectives", par exemple { "kind": "success" }.',
}

const NEEDS_FAULT: LocalizedText = {
  en: 'It needs a fault to recover from, so list one in "mustSurvive".',
  fr: 'Il porte sur la reprise après une panne\u00a0: indiquez-en une dans "mustSurvive".',
}

const NEEDS_MESSAGE: LocalizedText = {
  en: 'It needs a route with traffic that publishes to its queue, and workers that keep up with it.',
  fr: 'Il faut qu’une route reçoive du trafic et publie dans sa file, et que les workers suivent le rythme.',
}

const NEEDS_WRITE: LocalizedText = {
  en: 'It needs writes that reach a database. Check the routes in the client’s "writes", and their steps.',
  fr: 'Il faut que des écritures atteignent une base de données. Vérifiez les routes citées dans le champ "writes" du client, ainsi que leurs étapes.',
}

const NEEDS: Readonly<Record<Objective['kind'], LocalizedText>> = {
  success: {
    en: 'It needs more requests from its client, on its route.',
    fr: 'Il faut davantage de requêtes de son client, sur sa route.',
  },
  recovery: {
    en: 'It needs more requests from its client, and a fault in "mustSurvive" on a component that they reach.',
    fr: 'Il faut davantage de requêtes de son client et, dans "mustSurvive", une panne sur un composant qu’elles atteignent.',
  },
  'database-calls': {
    en: 'It needs more requests that reach a database.',
    fr: 'Il faut que davantage de requêtes atteignent une base de données.',
  },
  'fresh-reads': {
    en: 'It needs reads of keys that have been written, so a client must both write to a database and read from it.',
    fr: 'Il faut relire des clés déjà écrites\u00a0: un client doit donc à la fois écrire dans une base de données et y lire.',
  },
  backlog: NEEDS_MESSAGE,
  'no-lost-message': NEEDS_MESSAGE,
  'no-duplicate-write': NEEDS_WRITE,
  'no-lost-write': NEEDS_WRITE,
}
