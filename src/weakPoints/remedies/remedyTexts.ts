// What a remedy gains and costs, and why there may be none. Components are mentioned as `@id`.
import type { Overload } from '../../designer/document/overloads.ts'
import { formatMs } from '../../designer/objectives/wording.ts'
import { quote } from '../../runs/why/texts.ts'
import { formatDuration } from '../../text/durations.ts'
import type { LocalizedText } from '../../text/localizedText.ts'
import { joinPhrases } from '../../text/sentences.ts'
import { formatPercent } from '../report/tableTexts.ts'
import { withQueueNeeds } from './queueAdvice.ts'

/** Says how the share of missed requests changes, by default over all routes. */
export function lossesChange(before: number, after: number, requests?: LocalizedText): LocalizedText {
  const [from, to] = [formatPercent(before), formatPercent(after)]
  return {
    en: `The share of ${requests?.en ?? 'all requests'} that fail or are late goes from ${from.en} to ${to.en}.`,
    fr: `${requests ? `La part des ${requests.fr}` : 'Toutes routes confondues, la part des requêtes'} en échec ou en retard passe de ${from.fr} à ${to.fr}.`,
  }
}

export function routeWorsens(before: number, after: number, requests: LocalizedText): LocalizedText {
  const [from, to] = [formatPercent(before), formatPercent(after)]
  return {
    en: `But more ${requests.en} fail or are late: ${to.en} instead of ${from.en}.`,
    fr: `En revanche, davantage de ${requests.fr} échouent ou arrivent trop tard : ${to.fr} au lieu de ${from.fr}.`,
  }
}

export const DATA_NAMES = {
  'lost-writes': { en: 'lost writes', fr: 'd’écritures perdues' },
  'lost-messages': { en: 'lost messages', fr: 'de messages perdus' },
  duplicates: { en: 'duplicate writes', fr: 'd’écritures en double' },
  dropped: { en: 'dead letters and stuck messages', fr: 'de messages bloqués ou au rebut' },
  partial: {
    en: 'failed requests that take effect at a third party, such as a charge without an order,',
    fr: 'de requêtes en échec qui prennent effet chez un service tiers, comme un débit sans commande,',
  },
} as const

export function harmsMoreData({ en, fr }: LocalizedText, before: number, after: number): LocalizedText {
  return {
    en: `Warning: the number of ${en} rises from ${before} to ${after}.`,
    fr: `Attention : le nombre ${fr} monte de ${before} à ${after}.`,
  }
}

export function fewerLateMessages(before: number, after: number): LocalizedText {
  return {
    en: `The number of late or dead messages goes from ${before} to ${after}.`,
    fr: `Le nombre de messages en retard ou au rebut passe de ${before} à ${after}.`,
  }
}

export function nowMet(harms: readonly LocalizedText[]): LocalizedText {
  const { en, fr } = joinPhrases(harms)
  const isOne = harms.length === 1
  return {
    en: `Without this change, ${en}. With it, ${isOne ? 'that objective is' : 'those objectives are'} met.`,
    fr: `Sans cette modification, ${fr}. Avec elle, ${isOne ? 'cet objectif est atteint' : 'ces objectifs sont atteints'}.`,
  }
}

export function remains({ en, fr }: LocalizedText): LocalizedText {
  return { en: `At worst, ${en}.`, fr: `Au pire, ${fr}.` }
}

export const RECOVERS: LocalizedText = { en: 'The system now recovers.', fr: 'Le système se rétablit désormais.' }
export const STAYS_DOWN: LocalizedText = {
  en: 'The system still stays down.',
  fr: 'Le système ne se rétablit toujours pas.',
}

export function degrades(count: number, total: number): LocalizedText {
  return { en: `${count} of ${total} responses are degraded.`, fr: `${count} réponses sur ${total} sont dégradées.` }
}

/** Says what a remedy that is not offered gains under the fault, and what it costs. `cost` is a clause. */
export function refusal(name: LocalizedText, fixed: readonly LocalizedText[], cost: LocalizedText): LocalizedText {
  const { en, fr } = joinPhrases(fixed.map(quote))
  const gain =
    fixed.length > 0
      ? { en: `this run meets ${en}`, fr: `cette exécution atteint ${fr}` }
      : { en: 'this run goes better', fr: 'cette exécution se passe mieux' }
  return {
    en: `With ${name.en}, ${gain.en}, but ${cost.en}, so that change is not offered.`,
    fr: `Avec ${name.fr}, ${gain.fr}, mais ${cost.fr} : cette modification n’est donc pas proposée.`,
  }
}

export function breaks(titles: readonly LocalizedText[]): LocalizedText {
  const { en, fr } = joinPhrases(titles.map(quote))
  return { en: `it does not pass ${en}`, fr: `elle ne valide pas ${fr}` }
}

export function breaksWithoutFault(titles: readonly LocalizedText[]): LocalizedText {
  const { en, fr } = joinPhrases(titles.map(quote))
  return { en: `the run without faults does not pass ${en}`, fr: `l’exécution sans panne ne valide pas ${fr}` }
}

export const COSTS = {
  staysDown: {
    en: 'the system stays down after the fault',
    fr: 'le système ne se rétablit pas après la panne',
  },
  holdsWorkers: {
    en: 'lost calls still hold workers or connections after the repair',
    fr: 'des appels perdus retiennent encore des workers ou des connexions après la réparation',
  },
  harmsData: {
    en: 'it loses, repeats or leaves unfinished at least as many writes as it saves requests',
    fr: 'il y a au moins autant d’écritures perdues, répétées ou inachevées que de requêtes sauvées',
  },
  wouldNotLast: {
    en: 'a longer run does not',
    fr: 'une exécution plus longue n’y parvient pas',
  },
  harmsHealthy: {
    en: 'more requests or messages fail or are late without any fault',
    fr: 'davantage de requêtes ou de messages échouent ou arrivent trop tard sans aucune panne',
  },
  collapses: {
    en: 'the system collapses under a spike of traffic that it now survives',
    fr: 'le système s’effondre lors d’un pic de trafic auquel il résiste actuellement',
  },
  harmsOtherFault: { en: 'another fault does more harm', fr: 'une autre panne fait plus de dégâts' },
} satisfies Record<string, LocalizedText>

export const NEEDS_KEYS: LocalizedText = {
  en: 'Without idempotency keys, this change duplicates writes.',
  fr: 'Sans clés d’idempotence, cette modification duplique des écritures.',
}

export function wouldNotLast({ en, fr }: LocalizedText): LocalizedText {
  return { en: `It only buys time: ${en}.`, fr: `Cela ne fait que gagner du temps : ${fr}.` }
}

export function refusesInCalm(before: number, after: number): LocalizedText {
  return {
    en: `In normal operation, the number of requests that succeed falls from ${before} to ${after}.`,
    fr: `En fonctionnement normal, le nombre de requêtes réussies tombe de ${before} à ${after}.`,
  }
}

export function noSpareCapacity({ id, arriving, capacity }: Overload): LocalizedText {
  const { en, fr } = formatPercent(Math.round((100 * arriving) / capacity))
  return {
    en: `This leaves little or no spare capacity: normal traffic takes about ${en} of what @${id} can process.`,
    fr: `Il ne reste alors que peu de marge, voire aucune\u00a0: le trafic normal occupe environ ${fr} de la capacité de @${id}.`,
  }
}

export const CAPS_TRAFFIC: LocalizedText = {
  en: 'A bulkhead also refuses calls when traffic rises, so check the headroom afterwards.',
  fr: 'Un bulkhead refuse aussi des appels quand le trafic augmente : vérifiez ensuite la marge.',
}

export const CUTS_WRITES: LocalizedText = {
  en: 'Compare this timeout with your slowest real calls: a write that times out may still be applied.',
  fr: 'Comparez ce timeout à vos appels réels les plus lents : une écriture dont l’appel expire peut tout de même être appliquée.',
}

export const CUTS_OPTIONAL_CALLS: LocalizedText = {
  en: 'Even without a fault, an optional call that takes longer gives a degraded response.',
  fr: 'Même sans panne, un appel facultatif qui dépasse ce délai donne une réponse dégradée.',
}

export const LOSES_AFFINITY: LocalizedText = {
  en: 'A key then no longer stays on one replica, which sticky sessions and local caches rely on. That cost is not simulated.',
  fr: 'Une clé ne reste alors plus sur le même réplica, ce dont dépendent les sessions persistantes et les caches locaux. Ce coût n’est pas simulé.',
}

export const RETRIES_MULTIPLY: LocalizedText = {
  en: 'Calls further down are also retried, so the attempts multiply, within this budget.',
  fr: 'Des appels en aval sont eux aussi retentés : les tentatives se multiplient, dans la limite de ce budget.',
}

export const STALLS_WITHOUT_STANDBY: LocalizedText = {
  en: 'If a standby goes silent, writes wait until it is given up.',
  fr: 'Si un réplica de secours ne répond plus, les écritures l’attendent jusqu’à ce qu’il soit écarté.',
}

export const LOWERS_HIT_RATE: LocalizedText = {
  en: 'A shorter TTL gives fewer hits, so the components behind the cache get more calls, and their faults are felt sooner.',
  fr: 'Un TTL plus court réduit le taux de succès du cache : les composants situés derrière lui reçoivent plus d’appels, et leurs pannes se font sentir plus tôt.',
}

export const CLIENTS_DO_NOT_CHECK: LocalizedText = {
  en: 'Browsers and phones do not check health. In practice, a managed load balancer, a floating IP or DNS failover does it for them, and DNS takes longer.',
  fr: 'Les navigateurs et les téléphones ne font pas de health checks. En pratique, un load balancer managé, une IP flottante ou un basculement DNS s’en charge, et le DNS est plus lent.',
}

export function onlyPartitions(id: string): LocalizedText {
  return {
    en: `The replicas of @${id} are partitions, without copies: a dead one strands its messages. A replicated (quorum) queue would not, but is not modelled.`,
    fr: `Les réplicas de @${id} sont des partitions, sans copie : celui qui tombe bloque ses messages. Une file répliquée (à quorum) l’éviterait, mais n’est pas modélisée.`,
  }
}

export function losesLag(id: string, lagMs: number): LocalizedText {
  const { en, fr } = formatMs(lagMs)
  return {
    en: `Since the standbys of @${id} lag, a failover loses the writes that were acknowledged in the last ${en}.`,
    fr: `Les réplicas de secours de @${id} étant en retard, un basculement perd les écritures acquittées depuis moins de ${fr}.`,
  }
}

export function longerFault(endUs: number): LocalizedText {
  const { en, fr } = formatDuration(endUs)
  return {
    en: `Both designs were tested with a fault that lasts until ${en}.`,
    fr: `Les deux architectures ont été testées avec une panne qui dure jusqu’à ${fr}.`,
  }
}

export function bothMiss(titles: readonly LocalizedText[]): LocalizedText {
  const { en, fr } = joinPhrases(titles.map(quote))
  return { en: `Under it, both also miss ${en}.`, fr: `Toutes deux manquent alors aussi ${fr}.` }
}

export function mayBeOptional(id: string): LocalizedText {
  return {
    en: `The calls to @${id} only read. Can a request do without them? If so, and only you can tell, make them optional.`,
    fr: `Les appels à @${id} ne font que lire. Une requête peut-elle s’en passer ? Vous seul le savez : si oui, rendez-les facultatifs.`,
  }
}

export function onePrimary(id: string): LocalizedText {
  return withQueueNeeds({
    en: `Writes to @${id} go to one primary, so even a failover interrupts them. An objective can tolerate an outage of a set length. To keep accepting writes meanwhile, send them through a queue.`,
    fr: `Les écritures dans @${id} vont à un seul primaire : même un basculement les interrompt. Un objectif peut tolérer une interruption d’une durée donnée. Pour continuer à accepter les écritures pendant ce temps, faites-les passer par une file.`,
  })
}

export function outOfReach(id: string): LocalizedText {
  return withQueueNeeds({
    en: `@${id} is a third party, so no remedy changes it. Call it less often, or from a queue, so that requests do not wait for it.`,
    fr: `@${id} est un service tiers : aucun remède ne le modifie. Appelez-le moins souvent, ou depuis une file, pour que les requêtes ne l’attendent pas.`,
  })
}

export function slowProvider(id: string, caller: string): LocalizedText {
  return withQueueNeeds({
    en: `@${id} is only slow: the errors come from the timeout of @${caller}, and those calls may still take effect. Check that timeout against the provider’s real latency. A longer one only helps if the objective allows that time. Otherwise, call it from a queue.`,
    fr: `@${id} est seulement lent : les erreurs viennent du timeout de @${caller}, et ces appels peuvent tout de même aboutir. Comparez ce timeout à la latence réelle du fournisseur. L’allonger n’aide que si l’objectif accorde ce délai. Sinon, appelez-le depuis une file.`,
  })
}

export function waitsForProvider(id: string, hasQuota: boolean): LocalizedText {
  const [en, fr] = hasQuota ? [', with the quota for them,', ', avec le quota nécessaire,'] : ['', '']
  return {
    en: `A message that needs @${id} waits until it is back, and then for its next delivery, so allow more time than that. More workers${en} only clear the rest of the backlog sooner.`,
    fr: `Un message qui a besoin de @${id} attend son retour, puis sa prochaine livraison : accordez un délai plus long. Ajouter des workers${fr} ne fait que résorber plus vite le reste du retard.`,
  }
}

export function strandedMessages(id: string): LocalizedText {
  return {
    en: `The messages in a replica of @${id} wait until it is back, because no other has a copy. The usual remedy is a replicated (quorum) queue, which is not modelled.`,
    fr: `Les messages d’un réplica de @${id} attendent son retour, car aucun autre n’en a de copie. Le remède habituel est une file répliquée (à quorum), qui n’est pas modélisée.`,
  }
}

export function unreplicatedQueue(id: string): LocalizedText {
  return {
    en: `Publishing fails while a replica of @${id} is down. The usual remedy is a replicated (quorum) queue, which is not modelled.`,
    fr: `La publication échoue tant qu’un réplica de @${id} est en panne. Le remède habituel est une file répliquée (à quorum), qui n’est pas modélisée.`,
  }
}

export function jobsTooLong(id: string): LocalizedText {
  return {
    en: `Some jobs of @${id} take too long by themselves. Split them, or allow more time in the objective and the lease.`,
    fr: `Certains traitements de @${id} sont trop longs à eux seuls. Découpez-les, ou allongez le délai de l’objectif et le bail.`,
  }
}
