// What went wrong when a consumer rejects or misreads a message.

import { messagesOfType, required } from '../../../pattern-parts/accounts/events.ts'
import { type Milestone, timelineOf } from '../../../pattern-parts/accounts/timeline.ts'
import type { Account, Violation } from '../../../sim/violation.ts'
import type { LocalizedText } from '../../../text/localizedText.ts'
import { OPTIONAL_FIELDS } from '../content/fieldNames.ts'
import type { VersioningSettings } from '../parameters.ts'
import { resolve } from '../protocol/schemas.ts'
import type { VersioningTrace } from '../protocol/trace.ts'
import { type Reading, schemaOf, versionFields } from '../protocol/versions.ts'
import { outcomeOf, readingIn } from './readings.ts'

type ReadingViolation = Violation<VersioningSettings, VersioningTrace>

export function explainReading(violation: ReadingViolation): Account {
  const event = required(violation.cited('node.context')[0])
  const reading = required(readingIn(event))
  const isMisread = outcomeOf(reading, violation.settings) === 'wrong'
  const { what, content, label, says } = isMisread
    ? describeMisreading(event.node, reading)
    : describeMissingField(event.node, reading, violation.variant)
  const { by, written, record } = reading
  const publication = messagesOfType(violation.all('message.sent'), 'publish').find(
    ({ message }) => message.call === record.order,
  )
  const earlier = [
    publication && {
      event: publication,
      label: `v${written}`,
      says: {
        en: `@${by} publishes order ${record.order} in version ${written}, ${content.en}.`,
        fr: `@${by} publie la commande ${record.order} en version ${written}, ${content.fr}.`,
      },
    },
    findUpgrade(violation, by, written),
    findUpgrade(violation, event.node, reading.as),
  ]
  return {
    what,
    ...timelineOf(violation, earlier, { event, node: event.node, label, says }),
    limit: isMisread ? ONLY_SHAPE : undefined,
  }
}

function findUpgrade({ all }: ReadingViolation, node: string, version: number): Milestone | undefined {
  if (version === 1) return undefined
  const event = all('node.context').find((one) => one.node === node && versionFields.changedBy(one).version === version)
  const says = {
    en: `@${node} starts to use version ${version} of the schema.`,
    fr: `@${node} passe à la version ${version} du schéma.`,
  }
  return event && { event, node, label: { en: `schema v${version}`, fr: `schéma v${version}` }, says }
}

/** `content` says what the message holds, as the end of a sentence. */
function describeMissingField(node: string, { record, written, as, taken }: Reading, variant: string) {
  const [name = ''] = resolve(record, schemaOf(variant, written), schemaOf(variant, as)).missing
  const { one, none } = required(OPTIONAL_FIELDS[name])
  const content = { en: `which has ${none.en}`, fr: `qui n’a ${none.fr}` }
  const requirement = {
    en: `@${node} reads the order with version ${as}, which requires ${one.en},`,
    fr: `@${node} lit la commande avec la version ${as}, qui exige ${one.fr},`,
  }
  if (taken === null)
    return {
      content,
      label: { en: 'rejected', fr: 'rejetée' },
      what: {
        en: `@${node} rejected order ${record.order}, because it had ${none.en} and version ${as} of the schema requires one.`,
        fr: `@${node} a rejeté la commande ${record.order}, car elle n’avait ${none.fr} alors que la version ${as} du schéma l’exige.`,
      },
      says: { en: `${requirement.en} and rejects it.`, fr: `${requirement.fr} et la rejette.` },
    }
  return {
    content,
    label: none,
    what: {
      en: `@${node} accepted order ${record.order} with ${none.en} and reported no error, although its schema requires one.`,
      fr: `@${node} a accepté en silence la commande ${record.order}, qui n’avait ${none.fr} alors que son schéma l’exige.`,
    },
    says: {
      en: `${requirement.en} but accepts it and leaves the field empty.`,
      fr: `${requirement.fr} mais l’accepte en laissant ce champ vide.`,
    },
  }
}

function describeMisreading(node: string, { by, record, as, taken }: Reading) {
  const reason = taken?.currency
    ? { en: 'and fills in the default currency, EUR', fr: 'et applique la devise par défaut, EUR' }
    : { en: 'which has no currency, and assumes euros', fr: 'qui n’a pas de devise, et suppose qu’il s’agit d’euros' }
  return {
    content: record.currency
      ? { en: 'with the currency USD', fr: 'avec la devise USD' }
      : {
          en: 'which cannot say that the price is in dollars',
          fr: 'qui ne peut pas préciser que le prix est en dollars',
        },
    label: { en: '$ read as €', fr: '$ lu comme €' },
    what: {
      en: `@${node} read the price of order ${record.order} as euros, although @${by} meant dollars.`,
      fr: `@${node} a lu le prix de la commande ${record.order} en euros, alors que @${by} l’exprimait en dollars.`,
    },
    says: {
      en: `@${node} reads the order with version ${as}, ${reason.en}.`,
      fr: `@${node} lit la commande avec la version ${as}, ${reason.fr}.`,
    },
  }
}

const ONLY_SHAPE: LocalizedText = {
  en: 'Validation and compatibility rules check the fields of a message, but not what their values mean.',
  fr: 'La validation et les règles de compatibilité vérifient les champs d’un message, mais pas le sens de leurs valeurs.',
}
