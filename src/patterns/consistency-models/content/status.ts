// The status: what faults cost each model. Strong consistency loses requests, and the others let replicas fall behind.

import { joinClauses } from '../../../pattern-api/joinClauses.ts'
import { counting, say } from '../../../pattern-api/say.ts'
import type { Present, Ruling, StatusRules } from '../../../pattern-api/status.ts'
import { absorbing } from '../../../pattern-parts/status/absorbed.ts'
import { withFullDisk } from '../../../pattern-parts/status/fullDisk.ts'
import { findDivergence } from '../../../pattern-parts/status/missingWrites.ts'
import { describeMissing, describeOut } from '../../../pattern-parts/status/obstacles.ts'
import { findOffPathStrain } from '../../../pattern-parts/status/offPath.ts'
import { largestGroup } from '../../../pattern-parts/status/quorum.ts'
import { kindByClient } from '../../../pattern-parts/status/requestKinds.ts'
import { findStrain, roundTrips, STRAINS } from '../../../pattern-parts/status/strain.ts'
import { counted } from '../../../text/sentences.ts'
import { type ConsistencySettings, PEOPLE, PRIMARY } from '../parameters.ts'
import { replicaFields } from '../protocol/replica.ts'
import type { ConsistencyTrace } from '../protocol/trace.ts'
import { type Replicas, replicasFold } from './copies.ts'

type Now = Present<Replicas, ConsistencyTrace>

const REPLICAS = { en: 'replicas', fr: 'réplicas' }

/** A count would mislead, since a replica’s own writes supersede those that it has missed. */
const describeLag = (person: string) => ({ en: `@${person} has a stale copy`, fr: `@${person} a une copie obsolète` })

const describeLostUpdates = (count: number) =>
  counted(
    count,
    ['# committed update was overwritten', '# committed updates were overwritten'],
    ['# mise à jour validée a été écrasée', '# mises à jour validées ont été écrasées'],
  )

export function statusRules(settings: ConsistencySettings, variant: string): StatusRules<Replicas, ConsistencyTrace> {
  // More transactions abort each other.
  const feelsTraffic = variant === 'strong' && settings.workload === 'transactions'
  return {
    fold: replicasFold,
    examines: [...STRAINS, 'skew', 'diskFull'],
    absorbs: absorbing({
      duplicate: {
        en: 'a replica ignores a write that it already has',
        fr: 'un réplica ignore une écriture qu’il a déjà',
      },
      drift: { en: 'logical clocks order the writes', fr: 'ce sont des horloges logiques qui ordonnent les écritures' },
      ...(!feelsTraffic && {
        traffic: { en: 'no request waits for another', fr: 'aucune requête n’en attend une autre' },
      }),
    }),
    kindOf: kindByClient(PEOPLE),
    findLoss: ({ folded }) =>
      folded.lostUpdates > 0 ? { ...describeLostUpdates(folded.lostUpdates), count: folded.lostUpdates } : undefined,
    status(present) {
      if (!PEOPLE.some(present.isRunning)) {
        const { en, fr } = describeMissing(present, PEOPLE, PEOPLE.length, REPLICAS)
        return say('stopped', `${en}, so no one can read or write.`, `${fr}, donc personne ne peut lire ni écrire.`)
      }
      const ruling = variant === 'strong' ? withPrimary(present) : withOwnCopies(present, settings, variant)
      return withFullDisk(present, ruling)
    },
  }
}

function withPrimary(present: Now): Ruling {
  if (!present.isRunning(PRIMARY)) {
    const { en, fr } = describeOut(present, PRIMARY)
    return say(
      'stopped',
      `${en}. To be linearizable, every read and write must go through that replica, the primary.`,
      `${fr}. Pour être linéarisable, toute lecture ou écriture doit passer par ce réplica, le primaire.`,
    )
  }
  const missing = PEOPLE.filter((person) => !present.canTalk(person, PRIMARY))
  if (missing.length > 0) {
    const { en, fr } = describeMissing(present, missing, PEOPLE.length, REPLICAS)
    return say(
      'partly-down',
      `${en}. Only those who can reach the primary, @${PRIMARY}, can read and write.`,
      `${fr}. Seuls ceux qui peuvent joindre le primaire, @${PRIMARY}, peuvent lire et écrire.`,
    )
  }
  const strain = findStrain(present, roundTrips([PRIMARY], PEOPLE))
  if (strain)
    return counting(strain.clause, {
      en: `Every request goes through @${PRIMARY}, the primary.`,
      fr: `Toute requête passe par le primaire, @${PRIMARY}.`,
    })
  return (
    findOffPathStrain(present) ??
    say(
      'working',
      `Everyone can reach the primary, @${PRIMARY}, which serves every read and write.`,
      `Tout le monde peut joindre le primaire, @${PRIMARY}, qui traite toutes les lectures et écritures.`,
    )
  )
}

function withOwnCopies(present: Now, settings: ConsistencySettings, variant: string): Ruling {
  const out = PEOPLE.filter((person) => !present.isRunning(person))
  if (out.length > 0) {
    const group = largestGroup(present, PEOPLE)
    const cutOff = PEOPLE.filter((person) => present.isRunning(person) && !group.includes(person))
    const { en, fr } = joinClauses(
      [out, cutOff].map((people) => people.length > 0 && describeMissing(present, people, PEOPLE.length, REPLICAS)),
    )
    return say(
      'partly-down',
      `${en}. Only running replicas answer, each from its own copy.`,
      `${fr}. Seuls les réplicas en marche répondent, chacun avec sa propre copie.`,
    )
  }
  const antiEntropyMs = settings.antiEntropy ? settings.syncInterval : 0
  const divergence = findDivergence(present, {
    ids: PEOPLE,
    noun: REPLICAS,
    network: settings,
    antiEntropyMs,
    describeLag,
  })
  if (divergence) return divergence
  const heldBy = (person: string) => replicaFields.of(present.nodes[person]).held ?? 0
  const holder = PEOPLE.find((person) => heldBy(person) > 0)
  if (holder) {
    const { en, fr } = counted(
      heldBy(holder),
      ['# update whose', '# updates whose'],
      ['# mise à jour dont', '# mises à jour dont'],
    )
    return say(
      'working',
      `@${holder} hides ${en} dependencies have not arrived.`,
      `@${holder} masque ${fr} les dépendances ne sont pas arrivées.`,
    )
  }
  return variant === 'causal'
    ? say(
        'working',
        'Each replica answers from its own copy, and shows a write only after those that it depends on.',
        'Chaque réplica répond avec sa propre copie, et ne montre une écriture qu’après celles dont elle dépend.',
      )
    : say(
        'working',
        'Each replica answers from its own copy, and shows writes in the order in which they arrive.',
        'Chaque réplica répond avec sa propre copie, et montre les écritures dans l’ordre où elles arrivent.',
      )
}
