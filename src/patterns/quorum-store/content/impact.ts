// Whether each key still has its quorums, and how a replica gets the writes that it has missed.
import type { Effect, ImpactRules } from '../../../pattern-api/impact.ts'
import { mergeVersions, type Versions } from '../../../pattern-parts/algorithms/versions.ts'
import { explainStoppedClient, isAboutFailures } from '../../../pattern-parts/impact/failedRequests.ts'
import { explainLostQuorum, type Quorum } from '../../../pattern-parts/impact/majority.ts'
import {
  causeAnd,
  causeBut,
  causeSo,
  isHarmless,
  isOnly,
  OUTAGES,
  strikes,
  strikesOnly,
} from '../../../pattern-parts/impact/reasons.ts'
import {
  ANTI_ENTROPY,
  type Copies,
  copiesFold,
  explainCopies,
  findStaleCopies,
  LATER_WRITE,
} from '../../../pattern-parts/impact/staleCopies.ts'
import { ownValue } from '../../../pattern-parts/node/records.ts'
import type { LocalizedText } from '../../../text/localizedText.ts'
import { quoteText } from '../../../text/userText.ts'
import { copyCount, type QuorumSettings } from '../parameters.ts'
import { keyRecords } from '../protocol/context.ts'
import type { VersionsByKey } from '../protocol/messages.ts'
import { clientIds, preferenceList, replicaIds } from '../protocol/ring.ts'
import { keyOfOperation, type QuorumTrace, type StoreOperation } from '../protocol/trace.ts'

type Write = { readonly key: string; readonly versions: Versions }
type State = Copies<VersionsByKey, Write>
type StoreEffect = Effect<State, QuorumTrace>

const READ_REPAIR = { en: 'a read repair', fr: 'un read repair' }
const CATCH_UPS = {
  HINT: { en: 'hinted handoff', fr: 'le hinted handoff' },
  SYNC: ANTI_ENTROPY,
  REPAIR: READ_REPAIR,
  READ_RESPONSE: READ_REPAIR,
  WRITE: LATER_WRITE,
  PUT: LATER_WRITE,
}

const AFTER_TIMEOUT = {
  en: 'a silent node is only avoided once a request to it has timed out',
  fr: 'un nœud muet n’est évité qu’après un premier timeout',
}

export function impact(settings: QuorumSettings): ImpactRules<State, QuorumTrace> {
  return {
    fold: copiesFold<VersionsByKey, Write, QuorumTrace>({
      empty: {},
      contentAfter(event, store) {
        const versions = keyRecords.writtenBy(event)
        return versions && event.type === 'disk.written' ? { ...store, [event.key]: versions } : null
      },
      writeIn(event) {
        if (event.type !== 'message.sent' || event.message.type !== 'WRITE') return undefined
        const { key, versions, standsFor } = event.message
        return standsFor === null ? { stream: key, write: { key, versions }, nodes: [event.to] } : undefined
      },
      has(store, { key, versions }) {
        const local = ownValue(store, key) ?? []
        return mergeVersions(local, versions, settings.conflict) === local
      },
    }),
    groups: {
      keyOf: ({ operation }) => keyOfOperation(operation),
      name: (keys) => ({
        en: `request for key ${keys.map((key) => quoteText(key).en).join(' or ')}`,
        fr: `requête sur la clé ${keys.map((key) => quoteText(key).fr).join(' ou ')}`,
      }),
    },
    work: (runs) => findStaleCopies(runs),
    why: (effect) =>
      effect.isAboutWork || isHarmless(effect)
        ? explainReplicas(effect, settings)
        : (explainStoppedClient(effect, clientIds(settings)) ??
          explainRequests(effect, settings) ??
          explainFailures(effect)),
  }
}

function explainReplicas(effect: StoreEffect, settings: QuorumSettings): LocalizedText | undefined {
  const { W, R, antiEntropy } = settings
  const count = copyCount(settings)
  if (isOnly(effect, 'skew', 'drift'))
    return settings.conflict === 'lww'
      ? causeAnd(effect, {
          en: 'the clients’ timestamps decide which of two writes is kept',
          fr: 'ce sont les horodatages des clients qui départagent deux écritures',
        })
      : causeBut(effect, {
          en: 'version vectors order writes without clocks',
          fr: 'les vecteurs de versions ordonnent les écritures sans horloge',
        })
  if (isHarmless(effect) && !strikesOnly(effect, ...replicaIds(settings)) && !isOnly(effect, 'drop')) return undefined
  const hasHints = Object.values(effect.run.nodes).some(({ state }) => state.includes('hints.kept'))
  const repair =
    hasHints && settings.hintedHandoff
      ? { en: 'other nodes keep hints to deliver later', fr: 'd’autres nœuds gardent des hints à livrer plus tard' }
      : antiEntropy > 0
        ? {
            en: 'anti-entropy repairs replicas only one pair at a time',
            fr: 'l’anti-entropie ne répare les réplicas que deux par deux',
          }
        : { en: 'no anti-entropy repairs the replicas', fr: 'aucune anti-entropie ne répare les réplicas' }
  const needed = isHarmless(effect) ? Math.max(R, W) : W
  if (needed >= count && effect.kind !== 'slower') return isHarmless(effect) ? undefined : causeAnd(effect, repair)
  const [subject, sujet] = isHarmless(effect) ? ['a request', 'une requête'] : ['a write', 'une écriture']
  const independence = {
    en: `${subject} needs only ${needed} of its ${count} replicas`,
    fr: `${sujet} n’attend que ${needed} de ses ${count} réplicas`,
  }
  return explainCopies(effect, { independence, repair, catchUps: CATCH_UPS })
}

function quorumOf(operation: StoreOperation, settings: QuorumSettings): Quorum {
  const ring = replicaIds(settings)
  const key = keyOfOperation(operation)
  const { en, fr } = quoteText(key)
  const isSloppy = settings.quorum === 'sloppy'
  return {
    nodes: isSloppy ? ring : preferenceList(ring, key, copyCount(settings)),
    needed: operation.type === 'put' ? settings.W : settings.R,
    noun: isSloppy ? { en: 'nodes', fr: 'nœuds' } : { en: `replicas of ${en}`, fr: `réplicas de ${fr}` },
    purpose: operation.type === 'put' ? { en: 'a write', fr: 'une écriture' } : { en: 'a read', fr: 'une lecture' },
  }
}

function explainRequests(effect: StoreEffect, settings: QuorumSettings): LocalizedText | undefined {
  const { moment, badRequests } = effect
  const ring = replicaIds(settings)
  for (const { client, operation } of badRequests.toReversed()) {
    const quorum = quorumOf(operation, settings)
    const remaining = quorum.nodes.filter((node) => moment.canTalk(client, node))
    const lost = moment.statusOf(client) === 'up' && explainLostQuorum(effect, quorum, remaining)
    if (lost && ring.some((node) => moment.canTalk(client, node))) return lost
    if (lost)
      return causeSo(effect, {
        en: `@${client} ${effect.isNow ? 'cannot' : 'could not'} reach any replica`,
        fr: `@${client} ${effect.isNow ? 'ne peut' : 'ne pouvait'} joindre aucun réplica`,
      })
  }
  if (isOnly(effect, 'drop') && isAboutFailures(effect))
    return causeAnd(effect, {
      en: 'a quorum hides a lost message between replicas, but not several, nor one to or from a client',
      fr: 'un quorum masque un message perdu entre réplicas, mais pas plusieurs, ni ceux d’un client',
    })
  if (!strikesOnly(effect, ...ring))
    return isOnly(effect, 'partition') && strikes(effect, ...ring) ? causeAnd(effect, AFTER_TIMEOUT) : undefined
  if (settings.fanOut === 'quorum' || Math.max(settings.R, settings.W) >= copyCount(settings))
    return causeAnd(effect, {
      en: 'a request that contacts no more replicas than its quorum has to wait for each of them',
      fr: 'une requête qui ne contacte que son quorum doit attendre chacun de ces réplicas',
    })
  if (!isOnly(effect, 'slow', ...OUTAGES)) return undefined
  const [struck, another] = ring.filter((node) => strikes(effect, node))
  if (isOnly(effect, 'slow') ? another : effect.kind === 'down') return undefined
  // With two silent nodes, a request can also fail on the stand-in that it chooses.
  if (another || (effect.kind === 'slower' && !isOnly(effect, 'slow', 'pause'))) return causeAnd(effect, AFTER_TIMEOUT)
  const [failed, echoue] = isAboutFailures(effect) ? ['failed', 'échoué'] : ['were slow', 'été lentes']
  return causeSo(effect, {
    en: `requests with @${struck} as their coordinator ${failed}, although a quorum does not need it`,
    fr: `les requêtes dont @${struck} était le coordinateur ont ${echoue}, alors qu’un quorum peut s’en passer`,
  })
}

/** For a mix of faults, which no single rule explains. */
function explainFailures(effect: StoreEffect): LocalizedText | undefined {
  if (!isAboutFailures(effect) || !isOnly(effect, 'drop', 'traffic', ...OUTAGES)) return undefined
  return causeAnd(effect, {
    en: 'a request fails if either its coordinator or its quorum does not answer',
    fr: 'une requête échoue dès que son coordinateur ou son quorum ne répond pas',
  })
}
