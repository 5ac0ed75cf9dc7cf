// The claims of this pattern: no message is silently misread, and none is rejected if all versions are compatible.

import { ALL_BUT_DISK_LOSS, type Claim, exercisedBy, safetyMonitor } from '../../../sim/claim.ts'
import type { TraceEvent, TraceTypes } from '../../../sim/trace.ts'
import type { VersioningSettings } from '../parameters.ts'
import { areMutuallyReadable } from '../protocol/versions.ts'
import { explainReading } from './accounts.ts'
import { type Outcome, outcomeOf, readingIn } from './readings.ts'

/** Both claims are tested when a consumer reads a message that was written with another schema version. */
function crossesVersions(event: TraceEvent<TraceTypes>): boolean {
  const reading = readingIn(event)
  return reading !== null && reading.written !== reading.as
}

/** A monitor that is violated when a reading has one of these outcomes. */
const never =
  (...outcomes: readonly Outcome[]): Claim<VersioningSettings>['monitor'] =>
  (settings) =>
    exercisedBy(
      crossesVersions,
      safetyMonitor(null, (state, event, id, broken) => {
        const reading = readingIn(event)
        if (reading && outcomes.includes(outcomeOf(reading, settings))) broken(id)
        return state
      }),
    )

export const claims: readonly Claim<VersioningSettings>[] = [
  {
    id: 'every-message-understood-or-refused',
    kind: 'safety',
    title: { en: 'No silent misinterpretation', fr: 'Absence d’erreur d’interprétation silencieuse' },
    sentence: {
      en: 'A consumer either understands a message as its producer meant it, or rejects it.',
      fr: 'Soit un consommateur comprend un message comme son producteur l’entendait, soit il le rejette.',
    },
    assumes: {
      en: 'Every price is in euros. In addition, consumers validate messages, or all the registered versions are compatible with each other.',
      fr: 'Tous les prix sont en euros. De plus, soit les consommateurs valident les messages, soit toutes les versions enregistrées sont compatibles entre elles.',
    },
    tolerates: ALL_BUT_DISK_LOSS,
    counterexample: 'nobody-checks',
    explain: explainReading,
    candidates: ['upcast'],
    promised: (settings, variant) => !settings.abroad && (settings.checked || areMutuallyReadable(variant, settings)),
    monitor: never('empty', 'wrong'),
  },
  {
    id: 'no-message-refused',
    kind: 'safety',
    title: { en: 'Schema compatibility', fr: 'Compatibilité des schémas' },
    sentence: {
      en: 'No consumer rejects a message, whatever the order of the upgrades and the age of the message.',
      fr: 'Aucun consommateur ne rejette de message, quels que soient l’ordre des mises à jour et l’âge du message.',
    },
    assumes: {
      en: 'Either all the schema versions are compatible with each other (FULL_TRANSITIVE mode), or consumers convert old messages to the new schema.',
      fr: 'Toutes les versions sont compatibles entre elles (FULL_TRANSITIVE), ou les consommateurs convertissent les anciens messages.',
    },
    tolerates: ALL_BUT_DISK_LOSS,
    counterexample: 'consumers-first',
    explain: explainReading,
    promised: (settings, variant) => areMutuallyReadable(variant, settings),
    monitor: never('refused'),
  },
]
