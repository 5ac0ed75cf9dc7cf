// The warnings about a design, in both languages, for a user who edits its file.
import { didYouMean } from '../../sim/interventions/syntax/errorTexts.ts'
import { findNearestWord } from '../../sim/interventions/syntax/nearestWord.ts'
import type { LocalizedText } from '../../text/localizedText.ts'
import { withDecimalComma } from '../../text/punctuation.ts'
import type { Component, Connection } from '../design.ts'
import { autoscaleOf } from '../nodeIds.ts'

const arrow = ({ from, to }: Connection): string => `${from} → ${to}`

function noTimeout(connections: readonly Connection[]): LocalizedText {
  const list = connections.map(arrow).join(', ')
  return {
    en: `There is no timeout on ${list}, so a caller can wait for ever for a lost response. Set “timeoutMs”, and see the lesson on timeouts.`,
    fr: `Il n’y a pas de timeout sur ${list} : un appelant peut attendre indéfiniment une réponse perdue. Définissez « timeoutMs », et consultez la leçon sur les timeouts.`,
  }
}

function outlastsTimeout(inner: Connection, innerMs: number, outer: Connection, outerMs: number): LocalizedText {
  return {
    en: `A call on ${arrow(inner)} can take ${innerMs} ms, but ${arrow(outer)} times out after ${outerMs} ms, so the work goes on for a caller that has left. Shorten the inner call or set “deadlineMs”, and see the lesson on timeouts.`,
    fr: `Un appel sur ${arrow(inner)} peut durer ${innerMs} ms, alors que ${arrow(outer)} expire après ${withDecimalComma(outerMs)} ms : le travail continue pour un appelant déjà parti. Raccourcissez l’appel interne ou définissez « deadlineMs », et consultez la leçon sur les timeouts.`,
  }
}

function retriesMultiply(chain: readonly string[], attempts: number): LocalizedText {
  return {
    en: `Retries multiply along ${chain.join(' → ')}: one request can become ${attempts} calls. Retry at one layer only or set “budgetPercent”, and see the lesson on retries.`,
    fr: `Les tentatives se multiplient sur le chemin ${chain.join(' → ')} : une requête peut entraîner ${attempts} appels. Ne réessayez qu’à un seul niveau ou définissez « budgetPercent », et consultez la leçon sur les nouvelles tentatives.`,
  }
}

function noTimeToRetry(connection: Connection): LocalizedText {
  return {
    en: `The deadline on ${arrow(connection)} is no longer than the timeout of one attempt, so a call that times out is never retried. Raise “deadlineMs” or lower “timeoutMs”, and see the lesson on retries.`,
    fr: `L’échéance de ${arrow(connection)} ne dépasse pas le timeout d’une tentative : un appel qui expire n’est jamais retenté. Augmentez « deadlineMs » ou réduisez « timeoutMs », et consultez la leçon sur les nouvelles tentatives.`,
  }
}

function unwired({ id, kind, name = id }: Component): LocalizedText {
  if (kind === 'worker')
    return {
      en: `“${name}” has no messages to process. Connect a queue to it.`,
      fr: `« ${name} » n’a aucun message à traiter. Connectez-y une file de messages.`,
    }
  if (kind === 'cdn')
    return {
      en: `“${name}” has no origin. Connect it to a gateway, a load balancer or a service.`,
      fr: `« ${name} » n’a pas d’origine. Connectez-le à une passerelle, à un load balancer ou à un service.`,
    }
  return {
    en: `“${name}” has nowhere to send requests. Connect it to a service.`,
    fr: `« ${name} » n’a nulle part où envoyer ses requêtes. Ajoutez une connexion vers un service.`,
  }
}

function unusedComponent(id: string): LocalizedText {
  return {
    en: `No request reaches “${id}”. A service or a worker only uses a component that one of its steps names.`,
    fr: `Aucune requête n’atteint « ${id} ». Un service ou un worker n’utilise que les composants cités dans ses étapes.`,
  }
}

function unusedRoute(id: string, route: string, received: readonly string[]): LocalizedText {
  const hint = didYouMean(findNearestWord(route, received))
  return {
    en: `No request reaches the route “${route}” of “${id}”.${hint.en}`,
    fr: `Aucune requête n’atteint la route « ${route} » de « ${id} ».${hint.fr}`,
  }
}

function unusedConnection(from: string, to: string): LocalizedText {
  return {
    en: `No request uses the connection ${from} → ${to}. Name “${to}” in a route or a step of “${from}”.`,
    fr: `Aucune requête n’emprunte la connexion ${from} → ${to}. Citez « ${to} » dans une route ou une étape de « ${from} ».`,
  }
}

function queueWithoutWorker(id: string): LocalizedText {
  return {
    en: `No worker takes messages from “${id}”, so it will fill up.`,
    fr: `Aucun worker ne consomme les messages de « ${id} », qui finira par se remplir.`,
  }
}

function nothingToCancel(id: string): LocalizedText {
  return {
    en: `No caller waits for the worker “${id}”, so it has no abandoned work to cancel.`,
    fr: `Aucun appelant n’attend le worker « ${id} », qui n’a donc pas de travail abandonné à annuler.`,
  }
}

/** A step of `caller`. */
export interface CachedStep {
  readonly caller: string
  readonly call: string
  readonly cache: string
}

function writeOnlyReads(route: string, { caller, call, cache }: CachedStep): LocalizedText {
  const step = `{ "call": "${call}", "cache": "${cache}" }`
  return {
    en: `The “${route}” requests write nothing, because the step ${step} of “${caller}” has a cache, and so it reads. Add "write": true to that step.`,
    fr: `Les requêtes « ${route} » n’écrivent rien, car l’étape ${step} de « ${caller} » a un cache, et fait donc une lecture. Ajoutez "write": true à cette étape.`,
  }
}

function fraction(field: string, value: number): LocalizedText {
  const meant = Number((100 * value).toPrecision(12))
  return {
    en: `"${field}": ${value} means ${value}%. For ${meant}%, write ${meant}.`,
    fr: `"${field}": ${value} signifie ${withDecimalComma(value)} %. Pour ${withDecimalComma(meant)} %, écrivez ${meant}.`,
  }
}

function overloadAdvice(component: Component): LocalizedText {
  if (component.kind === 'third-party')
    return {
      en: 'You cannot add capacity to a third party, so call it less often.',
      fr: 'La capacité d’un service tiers ne dépend pas de vous : appelez-le moins souvent.',
    }
  if (autoscaleOf(component))
    return {
      en: 'That is at the autoscaler’s maximum, so raise it, or add workers.',
      fr: 'Cette capacité est celle du maximum de l’autoscaling : relevez-le, ou ajoutez des workers.',
    }
  return { en: 'Add workers or replicas.', fr: 'Ajoutez des workers ou des réplicas.' }
}

function overload(component: Component, arriving: number, capacity: number): LocalizedText {
  const [{ id }, advice] = [component, overloadAdvice(component)]
  const [load, most] = [Number(arriving.toPrecision(3)), Number(capacity.toPrecision(3))]
  return {
    en: `“${id}” gets more work than it can do: ${load} per second, for a capacity of ${most}. ${advice.en}`,
    fr: `La charge de « ${id} » dépasse sa capacité : ${withDecimalComma(load)} par seconde, contre ${withDecimalComma(most)}. ${advice.fr}`,
  }
}

export const fileTexts = {
  overload,
  noTimeout,
  outlastsTimeout,
  retriesMultiply,
  noTimeToRetry,
  unwired,
  unusedComponent,
  unusedRoute,
  unusedConnection,
  queueWithoutWorker,
  nothingToCancel,
  writeOnlyReads,
  fraction,
}
