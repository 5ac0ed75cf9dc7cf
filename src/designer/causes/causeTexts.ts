// The sentences that explain a violation. Every number in them was measured. Components are mentioned as `@id`.

import { US_PER_MS } from '../../sim/time.ts'
import { formatDuration } from '../../text/durations.ts'
import type { LocalizedText } from '../../text/localizedText.ts'
import { pluralize } from '../../text/pluralize.ts'
import { joinPhrases } from '../../text/sentences.ts'
import type {
  ComponentMeasurements,
  FailureCount,
  SpentBudget,
  TimeSpent,
  WorkerWait,
} from '../measurements/measurements.ts'
import type { WindowTally } from '../measurements/outcomes.ts'

/** A tolerated outage takes its requests out of a count. */
export function leftOut({ excused }: WindowTally): LocalizedText {
  return excused > 0
    ? { en: ', leaving out the tolerated outage', fr: ', hors interruption tolérée' }
    : { en: '', fr: '' }
}

export function inWholeRun(tally: WindowTally): LocalizedText {
  const { missed, total, untilUs } = tally
  const { en, fr } = leftOut(tally)
  const length = formatDuration(untilUs)
  return {
    en: `Over the whole run of ${length.en}${en}, ${missed.length} of ${total} requests failed or were late.`,
    fr: `Sur toute l’exécution (${length.fr})${fr}, ${missed.length} requêtes sur ${total} ont échoué ou étaient en retard.`,
  }
}

export function budgetSpent({ caller, at, count }: SpentBudget): LocalizedText {
  return {
    en: `The retry budget from @${caller} to @${at} had run out, so ${count} failed ${pluralize('en', count, 'call was', 'calls were')} not retried.`,
    fr: `Le budget de tentatives de @${caller} vers @${at} était épuisé : ${count} ${pluralize('fr', count, 'appel en échec n’a pas été retenté', 'appels en échec n’ont pas été retentés')}.`,
  }
}

export function mainError(failure: FailureCount): LocalizedText {
  const { en, fr } = describeFailure(failure)
  return { en: `The main cause was ${en}.`, fr: `Cause principale : ${fr}.` }
}

export function mainDelay(spent: TimeSpent): LocalizedText {
  const { en, fr } = describeActivity(spent)
  return { en: `The most time was spent ${en}.`, fr: `Le temps a surtout été passé ${fr}.` }
}

export function blockedBy(id: string, callee: string): LocalizedText {
  return {
    en: `@${id} was tied up waiting for @${callee}.`,
    fr: `L’attente des réponses de @${callee} saturait @${id}.`,
  }
}

export function blockedByStandby(id: string): LocalizedText {
  return {
    en: `@${id} was tied up waiting for its synchronous standby.`,
    fr: `L’attente de son réplica de secours synchrone saturait @${id}.`,
  }
}

/** `total` also counts the errors that are not listed. */
export function errors(failures: readonly FailureCount[], total: number): LocalizedText {
  const items = failures.map((failure) => {
    const { en, fr } = describeFailure(failure)
    return { en: `${en} (${failure.count})`, fr: `${fr} (${failure.count})` }
  })
  const others = total - failures.reduce((sum, { count }) => sum + count, 0)
  if (others > 0) items.push({ en: `other causes (${others})`, fr: `d’autres causes (${others})` })
  return { en: `The errors came from ${joinPhrases(items).en}.`, fr: `Origine des erreurs : ${joinPhrases(items).fr}.` }
}

export function describeFailure({ cause, at, caller }: Omit<FailureCount, 'count'>): LocalizedText {
  const call = { en: `from @${caller} to @${at}`, fr: `de @${caller} vers @${at}` }
  switch (cause) {
    case 'error':
      return { en: `an error in @${at}`, fr: `une erreur dans @${at}` }
    case 'queue-full':
      return { en: `the full queue of @${at}`, fr: `la file pleine de @${at}` }
    case 'waited-too-long':
      return { en: `the waiting limit of @${at}`, fr: `la limite d’attente de @${at}` }
    case 'refused':
      return { en: `a connection that @${at} refused`, fr: `une connexion refusée par @${at}` }
    case 'quota':
      return { en: `the rate limit of @${at}`, fr: `la limite de débit imposée par @${at}` }
    case 'no-primary':
      return { en: `a missing primary in @${at}`, fr: `l’absence de primaire dans @${at}` }
    case 'timeout':
      return { en: `the timeout ${call.en}`, fr: `le timeout ${call.fr}` }
    case 'breaker':
      return { en: `the circuit breaker ${call.en}`, fr: `le disjoncteur ${call.fr}` }
    case 'rate-limit':
      return { en: `the rate limit ${call.en}`, fr: `la limite de débit ${call.fr}` }
    case 'bulkhead':
      return { en: `the bulkhead ${call.en}`, fr: `le bulkhead ${call.fr}` }
    case 'deadline':
      return { en: `a deadline on a call to @${at}`, fr: `l’échéance d’un appel à @${at}` }
    case 'unanswered':
      return { en: `a missing reply from @${at}`, fr: `l’absence de réponse de @${at}` }
    case 'client-down':
      return { en: `the failure of the client @${at}`, fr: `la panne du client @${at}` }
  }
}

export function timeSpent(time: readonly TimeSpent[], count: number): LocalizedText {
  const items = time.map((spent) => {
    const duration = formatDuration(spent.meanMs * US_PER_MS)
    const { en, fr } = describeActivity(spent)
    return { en: `${duration.en} ${en}`, fr: `${duration.fr} ${fr}` }
  })
  const en = items.map((item) => item.en).join(', and ')
  const fr = items.map((item) => item.fr).join(', et ')
  if (count === 1) return { en: `It spent ${en}.`, fr: `Elle a passé ${fr}.` }
  return { en: `On average, they spent ${en}.`, fr: `En moyenne, elles ont passé ${fr}.` }
}

export function describeActivity({ activity, at }: Omit<TimeSpent, 'meanMs'>): LocalizedText {
  switch (activity) {
    case 'network':
      return { en: `travelling to and from @${at}`, fr: `sur le réseau vers @${at}` }
    case 'queue':
      return { en: `in the queue of @${at}`, fr: `dans la file de @${at}` }
    case 'pool':
      return {
        en: `waiting for the connection pool to @${at}`,
        fr: `à attendre une place dans le pool de connexions vers @${at}`,
      }
    case 'work':
      return { en: `being served by @${at}`, fr: `en traitement dans @${at}` }
    case 'waiting':
      return {
        en: `in @${at}, waiting between calls`,
        fr: `dans @${at}, à attendre entre deux appels`,
      }
    case 'replication':
      return {
        en: `in @${at}, waiting for its synchronous standby`,
        fr: `dans @${at}, à attendre son réplica de secours synchrone`,
      }
    case 'unanswered':
      return { en: `waiting for @${at}, which did not reply`, fr: `à attendre en vain une réponse de @${at}` }
  }
}

export function saturated(id: string, measured: ComponentMeasurements): LocalizedText {
  const busy = Math.round(measured.busiestReplicaPercent)
  const abandoned = Math.round(measured.abandonedWorkPercent ?? 0)
  const waste = {
    en: `, and ${abandoned}% of its work was for callers who had left`,
    fr: `, et ${abandoned} % de son travail était destiné à des appelants déjà partis`,
  }
  const rest = abandoned > 0 ? waste : { en: '', fr: '' }
  const isUneven = measured.busyPercent < measured.busiestReplicaPercent - 1
  const subject = isUneven
    ? { en: `One replica of @${id}`, fr: `d’un réplica de @${id}` }
    : { en: `@${id}`, fr: `de @${id}` }
  return {
    en: `${subject.en} was ${busy}% busy${rest.en}.`,
    fr: `Le taux d’occupation ${subject.fr} était de ${busy} %${rest.fr}.`,
  }
}

export interface HotKey {
  readonly at: string
  /** The load balancer that hashes the keys. The shards of a cache need none. */
  readonly balancer: string | undefined
  /** Its share of the component's calls. */
  readonly percent: number
}

export function hotKey({ at, balancer, percent }: HotKey): LocalizedText {
  const share = Math.round(percent)
  const reason = balancer
    ? {
        en: `@${balancer} hashes each key to a single replica`,
        fr: `le hachage de @${balancer} envoie chaque clé à un seul réplica`,
      }
    : { en: 'each key is on a single shard', fr: 'chaque clé réside sur un seul shard' }
  return {
    en: `One hot key made up ${share}% of the calls to @${at}, and ${reason.en}.`,
    fr: `Une clé chaude représentait ${share} % des appels à @${at}, et ${reason.fr}.`,
  }
}

export interface Wait extends WorkerWait {
  readonly caller: string
  /** True if most of the wait was for calls that were lost. */
  readonly isUnanswered: boolean
  readonly hasTimeout: boolean
}

/** `isCallerNamed` is true if the previous sentence is about how busy the caller was. */
export function waited(wait: Wait, isCallerNamed: boolean): LocalizedText {
  const { caller, callee, isUnanswered, hasTimeout } = wait
  const percent = Math.round(wait.percent)
  const subject = isCallerNamed
    ? { en: 'Its workers', fr: 'Ses workers' }
    : { en: `The workers of @${caller}`, fr: `Les workers de @${caller}` }
  const waiting = isUnanswered
    ? describeActivity({ activity: 'unanswered', at: callee })
    : { en: `waiting for @${callee}`, fr: `à attendre une réponse de @${callee}` }
  const sentence = {
    en: `${subject.en} spent ${percent}% of their busy time ${waiting.en}.`,
    fr: `${subject.fr} ont passé ${percent} % de leur temps d’occupation ${waiting.fr}.`,
  }
  if (hasTimeout) return sentence
  const effect = isUnanswered
    ? { en: ', so a lost one holds its worker for ever', fr: ' : un appel perdu bloque son worker indéfiniment' }
    : { en: '', fr: '' }
  return {
    en: `${sentence.en} These calls have no timeout${effect.en}.`,
    fr: `${sentence.fr} Ces appels n’ont pas de timeout${effect.fr}.`,
  }
}

export function holdsWorkers({ caller, callee, hasTimeout }: Wait): LocalizedText {
  const calls = hasTimeout ? { en: '', fr: '' } : { en: ', which have no timeout', fr: ', qui n’ont pas de timeout' }
  return {
    en: `The workers of @${caller} are tied up by their calls to @${callee}${calls.en}.`,
    fr: `Les workers de @${caller} sont accaparés par leurs appels à @${callee}${calls.fr}.`,
  }
}

export interface MainClient {
  readonly client: string
  readonly percent: number
}

export function mainClient(id: string, { client, percent }: MainClient): LocalizedText {
  return {
    en: `The requests of the client @${client} took ${Math.round(percent)}% of the busy time of @${id}.`,
    fr: `Les requêtes du client @${client} représentaient ${Math.round(percent)} % du temps d’occupation de @${id}.`,
  }
}

export function sharedBreaker(id: string, replicas: number): LocalizedText {
  const all = replicas === 2 ? { en: 'both', fr: 'les deux' } : { en: `all ${replicas}`, fr: `les ${replicas}` }
  return {
    en: `One breaker covers ${all.en} replicas of @${id}, so once it opens, even a healthy one gets no calls.`,
    fr: `Un seul disjoncteur couvre ${all.fr} réplicas de @${id} : une fois ouvert, il bloque aussi les appels vers un réplica sain.`,
  }
}

export interface Failover {
  readonly database: string
  /** When the new primary takes writes. */
  readonly readyUs: number
  /** Why there will be none. */
  readonly refusal: LocalizedText | undefined
  /** The missed requests that had an attempt fail there. */
  readonly count: number
}

export function failingOver({ database, readyUs, refusal, count }: Failover): LocalizedText {
  if (refusal)
    return {
      en: `The main cause was that @${database} had no working primary. ${refusal.en}`,
      fr: `Cause principale : @${database} n’avait plus de primaire en service. ${refusal.fr}`,
    }
  const time = formatDuration(readyUs)
  return {
    en: `The main cause was the failover of @${database}, which took no writes until ${time.en}: ${count} of these requests had an attempt fail there.`,
    fr: `Cause principale : le basculement de @${database}, sans écriture possible jusqu’à ${time.fr}. Une tentative y a échoué pour ${count} de ces requêtes.`,
  }
}

export function hitRate(id: string, percent: number): LocalizedText {
  return {
    en: `The hit rate of @${id} was ${Math.round(percent)}%.`,
    fr: `Le taux de succès de @${id} était de ${Math.round(percent)} %.`,
  }
}

export function backlogReached(count: number): LocalizedText {
  return {
    en: `Meanwhile, the backlog reached ${count}.`,
    fr: `Entre-temps, le nombre de messages en attente a atteint ${count}.`,
  }
}

export function noCopyLeft(node: string): LocalizedText {
  return {
    en: `@${node} was down, and its disk had no intact copy of the message.`,
    fr: `@${node} était en panne, et son disque n’avait plus de copie intacte du message.`,
  }
}

export function countRetries(count: number): LocalizedText {
  return {
    en: `${count} ${pluralize('en', count, 'retry', 'retries')}`,
    fr: `${count} ${pluralize('fr', count, 'nouvelle tentative', 'nouvelles tentatives')}`,
  }
}

export function retriesSent(count: number): LocalizedText {
  const { en, fr } = countRetries(count)
  return { en: `In this window, the system sent ${en}.`, fr: `Dans cette fenêtre, le système a fait ${fr}.` }
}

export function longJob(worker: string, durationUs: number, leaseUs: number): LocalizedText {
  const [time, lease] = [formatDuration(durationUs), formatDuration(leaseUs)]
  const rest =
    durationUs > leaseUs
      ? { en: `, longer than its lease of ${lease.en}`, fr: `, soit plus que son bail de ${lease.fr}` }
      : { en: '', fr: '' }
  return {
    en: `Processing it took @${worker} at least ${time.en}${rest.en}.`,
    fr: `Son traitement par @${worker} a duré au moins ${time.fr}${rest.fr}.`,
  }
}

export function deliveries(count: number, lastFailure: Omit<FailureCount, 'count'> | null): LocalizedText {
  if (count === 0) return { en: 'It was never delivered.', fr: 'Il n’a jamais été livré.' }
  const delivered = {
    en: `It was delivered ${count === 1 ? 'once' : `${count} times`}`,
    fr: `Il a été livré ${count} fois`,
  }
  if (!lastFailure)
    return {
      en: `${delivered.en}, but no acknowledgement came back.`,
      fr: `${delivered.fr}, mais aucun acquittement n’est revenu.`,
    }
  const { en, fr } = describeFailure(lastFailure)
  return { en: `${delivered.en}, and its last error came from ${en}.`, fr: `${delivered.fr}. Dernière erreur : ${fr}.` }
}

export function retried(from: string, to: string): LocalizedText {
  return {
    en: `The call from @${from} to @${to} had been retried.`,
    fr: `L’appel de @${from} vers @${to} avait été retenté.`,
  }
}

export function redelivered(queue: string, worker: string): LocalizedText {
  return {
    en: `Its message had been delivered again, from @${queue} to @${worker}.`,
    fr: `Son message avait été livré à nouveau par @${queue} à @${worker}.`,
  }
}
