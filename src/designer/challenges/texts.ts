// Why an answer to a design challenge does not count.
import { formatClockSeconds } from '../../text/durations.ts'
import type { LocalizedText } from '../../text/localizedText.ts'
import { WINDOW_US } from '../objectives/successWindows.ts'

export function removed(name: string): LocalizedText {
  return {
    en: `The design must keep ${name}. It cannot be removed or replaced.`,
    fr: `L’architecture doit conserver ${name}. Ce composant ne peut être ni supprimé ni remplacé.`,
  }
}

export function added(name: string): LocalizedText {
  return {
    en: `Remove ${name}. The challenge allows no new client, cache, CDN or database.`,
    fr: `Supprimez ${name}. Le défi interdit d’ajouter un client, un cache, un CDN ou une base de données.`,
  }
}

export function trafficChanged(name: string): LocalizedText {
  return {
    en: `The traffic from ${name} is fixed in this challenge.`,
    fr: `Ce défi impose le trafic envoyé par ${name}.`,
  }
}

export function workChanged(name: string): LocalizedText {
  return {
    en: `The service times and the error rate of ${name} are fixed in this challenge.`,
    fr: `Ce défi impose les temps de service et le taux d’erreur du composant ${name}.`,
  }
}

export function cacheChanged(name: string): LocalizedText {
  return {
    en: `The lifetime, capacity and warm start of ${name} are fixed in this challenge.`,
    fr: `Ce défi impose la durée de vie, la capacité et le préchauffage du composant ${name}.`,
  }
}

export function sizeChanged(name: string): LocalizedText {
  return {
    en: `The replicas and workers of ${name} are fixed in this challenge.`,
    fr: `Ce défi impose le nombre de réplicas et de workers du composant ${name}.`,
  }
}

export function thirdPartyChanged(name: string): LocalizedText {
  return {
    en: `${name} is a third party, so you cannot change its settings.`,
    fr: `${name} est un service tiers : vous ne pouvez pas modifier ses réglages.`,
  }
}

export function failoverChanged(name: string): LocalizedText {
  return {
    en: `The failover settings of ${name} are fixed in this challenge.`,
    fr: `Ce défi impose les réglages de basculement du composant ${name}.`,
  }
}

export function lagChanged(name: string): LocalizedText {
  return {
    en: `You cannot choose the replication lag of ${name}. Keep it as it was, or make replication synchronous.`,
    fr: `Vous ne pouvez pas choisir le retard de réplication du composant ${name}. Gardez sa valeur de départ, ou passez en réplication synchrone.`,
  }
}

export function autoscalerAdded(name: string): LocalizedText {
  return {
    en: `This challenge does not allow autoscaling for ${name}.`,
    fr: `Ce défi n’autorise pas l’autoscaling du composant ${name}.`,
  }
}

export function autoscalerChanged(name: string): LocalizedText {
  return {
    en: `${name} must keep its autoscaler, with the same start-up time and the same time between decisions.`,
    fr: `Le composant ${name} doit garder son autoscaling, avec le même temps de démarrage et le même intervalle entre deux décisions.`,
  }
}

export function pinned(name: string): LocalizedText {
  return {
    en: `Any zone could fail, so you cannot move ${name} to another zone or make it regional. Spread its replicas over the zones.`,
    fr: `N’importe quelle zone peut tomber : vous ne pouvez ni placer ${name} dans une autre zone, ni en faire un composant régional. Répartissez ses réplicas entre les zones.`,
  }
}

export const zonesChanged: LocalizedText = {
  en: 'The number of zones is fixed in this challenge.',
  fr: 'Ce défi impose le nombre de zones.',
}

export const networkChanged: LocalizedText = {
  en: 'The network’s latency is fixed in this challenge.',
  fr: 'Ce défi impose la latence du réseau.',
}

export function overBudget(workers: number, budget: number): LocalizedText {
  return {
    en: `The design has ${workers} workers, and the budget is ${budget}.`,
    fr: `L’architecture compte ${workers} workers, pour un budget de ${budget}.`,
  }
}

export function shareChanged(name: string, percent: number): LocalizedText {
  return {
    en: `Each step of ${name} must run for ${percent}% of its requests.`,
    fr: `Chaque étape du composant ${name} doit s’exécuter pour ${percent} % de ses requêtes.`,
  }
}

export const severalQueues: LocalizedText = {
  en: 'The challenge allows at most one queue.',
  fr: 'Le défi autorise au plus une file de messages.',
}

export function notDrained(name: string): LocalizedText {
  return {
    en: `No worker takes the messages from ${name}.`,
    fr: `Aucun worker ne traite les messages de la file ${name}.`,
  }
}

export function unequalWorkers(name: string): LocalizedText {
  return {
    en: `Each message in ${name} goes to only one worker, so all its workers must make the same calls.`,
    fr: `Chaque message de la file ${name} va à un seul worker. Tous ses workers doivent donc faire les mêmes appels.`,
  }
}

export function bypassed(from: string, to: string): LocalizedText {
  return {
    en: `“${from}” must still call “${to}”, directly or through a component that you add.`,
    fr: `Le composant « ${from} » doit continuer d’appeler « ${to} », directement ou via un composant que vous ajoutez.`,
  }
}

export function extraCall(from: string, to: string): LocalizedText {
  return {
    en: `Requests go from ${from} to ${to} more often than in the starting design. Remove the extra call.`,
    fr: `${from} sollicite ${to} plus souvent que dans l’architecture de départ. Supprimez l’appel en trop.`,
  }
}

export function madeOptional(name: string): LocalizedText {
  return {
    en: `The call to ${name} is essential, so it cannot be optional.`,
    fr: `L’appel à ${name} est indispensable : il ne peut pas être facultatif.`,
  }
}

export function deferred(name: string): LocalizedText {
  return {
    en: `The clients need the response from ${name}, so that call cannot wait in a queue.`,
    fr: `Les clients attendent que ${name} réponde : cet appel ne peut pas passer par une file.`,
  }
}

export function mustWrite(name: string): LocalizedText {
  return {
    en: `The call to ${name} must remain a write.`,
    fr: `L’appel à ${name} doit rester une écriture.`,
  }
}

export function mustRead(name: string): LocalizedText {
  return {
    en: `The call to ${name} must remain a read.`,
    fr: `L’appel à ${name} doit rester une lecture.`,
  }
}

export function cachingChanged(name: string): LocalizedText {
  return {
    en: `A cache cannot be added to the call to ${name}, or removed from it.`,
    fr: `Vous ne pouvez ni ajouter ni retirer de cache sur l’appel à ${name}.`,
  }
}

export function degradedTooEarly(percent: number): LocalizedText {
  return {
    en: `Before the fault, ${percent}% of the responses are already degraded.`,
    fr: `Avant la panne, ${percent} % des réponses sont déjà dégradées.`,
  }
}

export function missed(objective: LocalizedText, measured: LocalizedText): LocalizedText {
  return {
    en: `The objective “${objective.en}” was missed. ${measured.en}`,
    fr: `L’objectif « ${objective.fr} » n’est pas atteint. ${measured.fr}`,
  }
}

export function untested(objective: LocalizedText): LocalizedText {
  return {
    en: `Nothing tested the objective “${objective.en}”.`,
    fr: `Rien n’a testé l’objectif « ${objective.fr} ».`,
  }
}

export const tooManyEvents: LocalizedText = {
  en: 'The design sends too many messages to be judged. Use fewer retries or health checks.',
  fr: 'L’architecture envoie trop de messages pour être évaluée. Réduisez les tentatives ou les health checks.',
}

export function withSeed(seed: number, why: LocalizedText): LocalizedText {
  return {
    en: `Seed ${seed}: ${why.en}`,
    fr: `Graine ${seed} : ${why.fr}`,
  }
}

export function violatedAt(us: number): LocalizedText {
  const at = formatClockSeconds(us)
  return { en: `This happened at ${at.en}.`, fr: `Cela s’est produit à ${at.fr}.` }
}

export function measuredSuccess(endUs: number, succeeded: number, started: number): LocalizedText {
  const percent = Math.floor((100 * succeeded) / started)
  return inWindow(endUs, {
    en: `${percent}% succeeded in time (${succeeded} of ${started})`,
    fr: `le taux de réussite dans les délais était de ${percent} % (${succeeded} sur ${started})`,
  })
}

export function measuredCalls(endUs: number, calls: number, requests: number): LocalizedText {
  return inWindow(endUs, {
    en: `the system made ${calls} database calls for ${requests} requests`,
    fr: `le système a fait ${calls} appels à la base pour ${requests} requêtes`,
  })
}

function inWindow(endUs: number, measured: LocalizedText): LocalizedText {
  const from = formatClockSeconds(endUs - WINDOW_US)
  const to = formatClockSeconds(endUs)
  return { en: `From ${from.en} to ${to.en}, ${measured.en}.`, fr: `De ${from.fr} à ${to.fr}, ${measured.fr}.` }
}
