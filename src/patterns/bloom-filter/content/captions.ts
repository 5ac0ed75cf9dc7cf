// Captions for the first addition, for a lookup that the filter stops, for a false positive and for a false negative.

import type { Caption, Captions } from '../../../pattern-api/caption.ts'
import { captionsFromFold } from '../../../pattern-parts/views/folds.ts'
import { lookupsFold, verdictIn } from '../claims/lookups.ts'
import type { BloomSettings } from '../parameters.ts'

const ADDITION: Caption = {
  node: 'filter',
  once: 'add',
  says: {
    en: 'On its way to the store, each new key sets a few bits.',
    fr: 'En route vers le stockage, chaque nouvelle clé met quelques bits à 1.',
  },
}

export function captions(settings: BloomSettings, variant: string): Captions {
  return captionsFromFold(lookupsFold(settings), (event, before): Caption | null => {
    if (event.type === 'message.sent' && event.from === 'filter' && event.message.type === 'add') return ADDITION
    const verdict = verdictIn(event, before)
    if (!verdict) return null
    const { name, isNegative, isStored } = verdict
    if (isNegative) return isStored ? falseNegativeCaption(name) : absentKeyCaption(name, variant)
    return isStored ? null : falsePositiveCaption(name, variant)
  })
}

const falseNegativeCaption = (name: string): Caption => ({
  node: 'filter',
  says: {
    en: `False negative: “${name}” is in the store, but one of its bits is 0, so the filter reports it as absent.`,
    fr: `Faux négatif : « ${name} » est dans le stockage, mais un de ses bits vaut 0. Le filtre déclare donc cette clé absente.`,
  },
})

function absentKeyCaption(name: string, variant: string): Caption {
  const gain =
    variant === 'spamList'
      ? { en: 'this sender is not blocked', fr: 'cet expéditeur n’est pas bloqué' }
      : { en: 'the store need not search', fr: 'le stockage n’a pas à chercher cette clé' }
  return {
    node: 'filter',
    once: 'no',
    says: {
      en: `A bit of “${name}” is 0, so ${gain.en}.`,
      fr: `Un des bits de « ${name} » vaut 0 : ${gain.fr}.`,
    },
  }
}

function falsePositiveCaption(name: string, variant: string): Caption {
  const harm =
    variant === 'spamList'
      ? { en: 'This sender is wrongly blocked.', fr: 'Cet expéditeur est bloqué à tort.' }
      : { en: 'The store wastes a search.', fr: 'Le stockage cherche pour rien.' }
  return {
    node: 'filter',
    once: 'alarm',
    says: {
      en: `Other keys have set every bit of “${name}”: a false positive. ${harm.en}`,
      fr: `D’autres clés ont mis à 1 tous les bits de « ${name} » : c’est un faux positif. ${harm.fr}`,
    },
  }
}
