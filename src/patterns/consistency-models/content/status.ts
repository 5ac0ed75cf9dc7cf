// The status: what faults cost each model. Strong consistency loses requests, and the others let replicas fall behind.
import type { Present, Status, StatusRules } from '../../../pattern-api/status.ts'
import { strainStatus } from '../../../pattern-parts/status/formulas.ts'
import { joinClauses } from '../../../pattern-parts/status/joinClauses.ts'
import { type Copies, copiesFold, findDivergence } from '../../../pattern-parts/status/missingWrites.ts'
import { describeMissing, describeOut } from '../../../pattern-parts/status/obstacles.ts'
import { largestGroup } from '../../../pattern-parts/status/quorum.ts'
import { say } from '../../../pattern-parts/status/say.ts'
import { findStrain, STRAINS } from '../../../pattern-parts/status/strain.ts'
import { isBehind } from '../../../sim/history/dependencies.ts'
import { counted } from '../../../text/sentences.ts'
import { type ConsistencySettings, PEOPLE, PRIMARY } from '../parameters.ts'
import { replicaFields, storeRecord } from '../protocol/replica.ts'
import { type Data, EMPTY } from '../protocol/store.ts'
import type { ConsistencyTrace } from '../protocol/trace.ts'

type Now = Present<Copies<Data>, ConsistencyTrace>

const REPLICAS = { en: 'replicas', fr: 'réplicas' }

/** A count would mislead, since a replica’s own writes supersede those that it has missed. */
const describeLag = (person: string) => ({ en: `@${person} has a stale copy`, fr: `@${person} a une copie obsolète` })

const fold = copiesFold<Data, ConsistencyTrace>({
  empty: EMPTY,
  contentAfter: (event) => storeRecord.writtenBy(event)?.data,
  writeSentBy: (event) =>
    event.type === 'message.sent' && event.message.type === 'update'
      ? { to: event.to, stream: Object.keys(event.message.writes).join(), write: event.message.writes }
      : undefined,
  has: (data, writes) => !isBehind(data, writes),
})

export function statusRules(
  settings: ConsistencySettings,
  variant: string,
): StatusRules<Copies<Data>, ConsistencyTrace> {
  return {
    fold,
    examines: [...STRAINS, 'duplicate', 'skew'],
    status(present) {
      if (!PEOPLE.some(present.isRunning)) {
        const { en, fr } = describeMissing(present, PEOPLE, PEOPLE.length, REPLICAS)
        return say('stopped', `${en}, so no one can read or write.`, `${fr}, donc personne ne peut lire ni écrire.`)
      }
      return variant === 'strong' ? withPrimary(present, settings) : withOwnCopies(present, settings, variant)
    },
  }
}

function withPrimary(present: Now, { latency, callTimeout }: ConsistencySettings): Status {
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
  const strain = findStrain(present, PEOPLE)
  const isNearTimeout = 2 * (latency + (strain?.delayMs ?? 0)) > 0.8 * callTimeout
  if (strain) return strainStatus(strain, isNearTimeout)
  if (isNearTimeout)
    return say(
      null,
      `A round trip to the primary, @${PRIMARY}, is so long that requests may time out.`,
      `L’aller-retour vers le primaire, @${PRIMARY}, est si long que des requêtes risquent d’expirer.`,
    )
  return say(
    'working',
    `Everyone can reach the primary, @${PRIMARY}, which serves every read and write.`,
    `Tout le monde peut joindre le primaire, @${PRIMARY}, qui traite toutes les lectures et écritures.`,
  )
}

function withOwnCopies(present: Now, settings: ConsistencySettings, variant: string): Status {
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
  const strain = findStrain(present, PEOPLE)
  if (strain)
    return say(
      'degraded',
      `${strain.clause.en}, so writes take longer to spread, and reads may be stale.`,
      `${strain.clause.fr}\u00a0: les écritures se propagent moins vite, et les lectures risquent d’être obsolètes.`,
    )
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
