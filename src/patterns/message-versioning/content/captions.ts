// Captions for upgrades, for the first time that a consumer reads a message of another version, and for a rejected schema.

import type { Caption, Captions } from '../../../pattern-api/caption.ts'
import { combineCaptions, eventCaptions } from '../../../pattern-parts/views/folds.ts'
import type { LocalizedText } from '../../../text/localizedText.ts'
import { outcomeOf, readingIn } from '../claims/readings.ts'
import type { VersioningSettings } from '../parameters.ts'
import { type Reading, schemaOf, versionFields } from '../protocol/versions.ts'
import { OPTIONAL_FIELDS } from './fieldNames.ts'

export function captions(settings: VersioningSettings, variant: string): Captions {
  return combineCaptions(upgradeCaptions, readingCaptions(settings, variant))
}

const upgradeCaptions = eventCaptions((event) => {
  if (event.type !== 'node.context') return null
  const { node } = event
  const { version = 1, barred = 0 } = versionFields.changedBy(event)
  const captions: Caption[] = []
  if (version > 1) captions.push({ node, series: 'upgrade', says: upgraded(node, version) })
  if (barred > 0) captions.push({ node, once: 'barred', says: rejectedVersion(barred) })
  return captions
})

function readingCaptions(settings: VersioningSettings, variant: string): Captions {
  return eventCaptions((event) => {
    const reading = readingIn(event)
    if (event.type !== 'node.context' || !reading) return null
    const says = describeReading(reading, event.node, settings, variant)
    return says && { node: event.node, says, once: `${outcomeOf(reading, settings)} ${reading.written} ${reading.as}` }
  })
}

const upgraded = (node: string, version: number): LocalizedText => ({
  en: `@${node} now uses schema v${version}.`,
  fr: `@${node} passe au schéma v${version}.`,
})

const rejectedVersion = (version: number): LocalizedText => ({
  en: `The registry rejects version ${version} as incompatible, so no node can install it.`,
  fr: `Le registre rejette la version ${version}, jugée incompatible : aucun nœud ne peut l’installer.`,
})

/** Returns null if the message and the consumer have the same fields. */
function describeReading(
  reading: Reading,
  node: string,
  settings: VersioningSettings,
  variant: string,
): LocalizedText | null {
  const { written, as, record, taken, by } = reading
  const outcome = outcomeOf(reading, settings)
  if (outcome === 'wrong')
    return {
      en: `Order ${record.order} was for 20 dollars, but @${node} records 20 euros and reports no error.`,
      fr: `La commande ${record.order} s’élevait à 20 dollars, mais @${node} enregistre 20 euros, sans signaler d’erreur.`,
    }
  const expected = schemaOf(variant, as).map(({ name }) => name)
  const name = Object.keys(OPTIONAL_FIELDS).find((field) => field in record !== expected.includes(field)) ?? ''
  const field = OPTIONAL_FIELDS[name]
  if (!field) return null
  if (outcome === 'empty')
    return {
      en: `Order ${record.order} has ${field.none.en}. @${node} doesn’t validate messages, so it accepts the order anyway.`,
      fr: `La commande ${record.order} n’a ${field.none.fr}. @${node} ne valide pas les messages et l’accepte quand même.`,
    }
  if (outcome === 'refused')
    return {
      en: `@${node} requires ${field.one.en}, so it rejects version ${written} messages.`,
      fr: `@${node} exige ${field.one.fr} : il rejette les messages en version ${written}.`,
    }
  if (name in record)
    return {
      en: `Version ${written} messages have ${field.one.en}, which @${node} ignores.`,
      fr: `Les messages en version ${written} contiennent ${field.one.fr}, que @${node} ignore.`,
    }
  if (variant === 'upcasting')
    return {
      en: `An old message has ${field.none.en}. It comes from @${by}, so the upcaster adds ${taken?.[name]}.`,
      fr: `Un ancien message n’a ${field.none.fr}. Comme il vient de @${by}, l’upcaster ajoute ${taken?.[name]}.`,
    }
  return {
    en: `An old message has ${field.none.en}, so @${node} uses the default value, ${taken?.[name]}.`,
    fr: `Un ancien message n’a ${field.none.fr} : @${node} utilise la valeur par défaut, ${taken?.[name]}.`,
  }
}
