// This notice needs the wording of every fault, which is too large for the first download, so it is loaded on demand.
import type { Intervention } from '../sim/intervention.ts'
import { describeInWords } from '../sim/interventions/wording/describeInWords.ts'
import { createWording } from '../sim/interventions/wording/wording.ts'
import type { Model, Topology } from '../sim/model.ts'
import type { Language, LocalizedText } from '../text/localizedText.ts'
import { pluralize } from '../text/pluralize.ts'

/** Lists the interventions that an edit made invalid. `topology` is that of the run before the edit. */
export function interventionsDropped(
  interventions: readonly Intervention[],
  model: Model,
  topology: Topology | null,
): LocalizedText {
  const describeAll = (lang: Language) =>
    interventions.map((intervention) => describeInWords(intervention, createWording(model, topology, lang)))
  const en = `“${describeAll('en').join('”, “')}”`
  const fr = `« ${describeAll('fr').join(' », « ')} »`
  return {
    en: pluralize(
      'en',
      interventions.length,
      `${en} is no longer valid after this change, so it was removed. Undo to get it back.`,
      `${en} are no longer valid after this change, so they were removed. Undo to get them back.`,
    ),
    fr: pluralize(
      'fr',
      interventions.length,
      `La ligne ${fr} n’est plus valide après cette modification et a été supprimée. Annulez pour la rétablir.`,
      `Les lignes ${fr} ne sont plus valides après cette modification et ont été supprimées. Annulez pour les rétablir.`,
    ),
  }
}
