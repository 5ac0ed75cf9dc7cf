// What went wrong when a request for Checkout failed, or a service had too many calls.

import { barOf, thinOut } from '../../../pattern-parts/accounts/diagrams.ts'
import { operationOf, required } from '../../../pattern-parts/accounts/events.ts'
import type { MessageSent } from '../../../sim/trace.ts'
import type { Account, AccountStep, Violation } from '../../../sim/violation.ts'
import { formatDuration } from '../../../text/durations.ts'
import { withCount } from '../../../text/grammar.ts'
import type { LocalizedText } from '../../../text/localizedText.ts'
import { pluralize } from '../../../text/pluralize.ts'
import type { BulkheadSettings } from '../parameters.ts'
import { appFields, hasBulkheads, poolLimits } from '../protocol/app.ts'
import type { BulkheadTrace } from '../protocol/trace.ts'
import { callsOfPool, type ServiceCalls, serviceCallsFold } from './serviceCalls.ts'

type BulkheadViolation = Violation<BulkheadSettings, BulkheadTrace>

export function explainFailedCheckout(violation: BulkheadViolation): Account {
  const { settings, variant } = violation
  const { id } = required([...violation.cited('operation.completed'), ...violation.cited('operation.invoked')][0])
  const operation = operationOf(violation, id)
  const { invoked, completed } = operation
  const reply = violation.all('message.sent').find(({ to, message }) => to === 'client' && message.call === id)
  const isRejected = completed?.value === 'full'
  const isIsolated = hasBulkheads(settings, variant)
  const { toA = 0, toB = 0 } = appFields.of(violation.nodes(reply).app)
  // If Checkout's own calls hold a good part of the pool, they are stuck too.
  const isFilledBySearch = !isIsolated && toB > 2 * toA && toA + toB >= poolLimits(settings, variant).maxSize
  if (reply && isRejected && isFilledBySearch) return explainStarvation(violation, reply, toB)

  const end = completed ?? violation.event
  const { en, fr } = formatDuration(end.t - invoked.t)
  const ending = isRejected
    ? { en: 'was rejected for lack of room in its pool', fr: 'a été rejetée, faute de place dans son pool' }
    : completed?.outcome === 'fail'
      ? { en: `ended in an error after ${en}`, fr: `s’est terminée en erreur au bout de ${fr}` }
      : { en: `still had no result after ${en}`, fr: `était toujours sans résultat au bout de ${fr}` }
  const label = completed?.outcome === 'fail' ? { en: 'failed', fr: 'échec' } : { en: 'no result', fr: 'sans résultat' }
  const says =
    completed?.outcome === 'fail'
      ? { en: '@client’s request fails.', fr: 'La requête de @client échoue.' }
      : {
          en: `After ${en}, @client still has no result.`,
          fr: `Au bout de ${fr}, @client n’a toujours aucun résultat.`,
        }
  return {
    what: {
      en: `A request for @a ${ending.en}.`,
      fr: `Une requête pour @a ${ending.fr}.`,
    },
    marks: [{ node: 'client', label, isWrong: true }],
    steps: [
      {
        event: invoked,
        says: { en: '@client sends a request that needs @a.', fr: '@client envoie une requête destinée à @a.' },
      },
      ...(reply && reply.message.type !== 'response' ? [{ event: reply, says: describeReply(violation, reply) }] : []),
      { event: end, says },
    ],
    diagram: { kind: 'lanes', bars: [barOf(operation, { label, isWrong: true })] },
    limit: OWN_LOAD,
  }
}

const OWN_LOAD = {
  en: 'A bulkhead only keeps one service from using up the other’s permits. It does not help if the requests for @a are themselves too many or too slow.',
  fr: 'Un bulkhead empêche seulement un service d’épuiser les permis de l’autre. Il ne sert à rien si les requêtes pour @a sont elles-mêmes trop nombreuses ou trop lentes.',
}

const countCalls = (count: number) => ({
  en: `${count} ${pluralize('en', count, 'call', 'calls')}`,
  fr: `${count} ${pluralize('fr', count, 'appel', 'appels')}`,
})

function describeRejection(
  { nodes, settings, variant }: BulkheadViolation,
  rejection: MessageSent<BulkheadTrace>,
): LocalizedText {
  const { toA = 0, toB = 0, waitingForA = 0, waitingForB = 0 } = appFields.of(nodes(rejection).app)
  if (hasBulkheads(settings, variant) || toB + waitingForB === 0) {
    const calls = countCalls(toA + waitingForA)
    return {
      en: `@app already has ${calls.en} to @a in progress or waiting, and rejects this one.`,
      fr: `@app a déjà ${calls.fr} à @a en cours ou en attente, et rejette celui-ci.`,
    }
  }
  const isPoolFull = toA + toB >= poolLimits(settings, variant).maxSize
  const [full, forA, forB] = isPoolFull
    ? [{ en: 'The shared pool is full', fr: 'Le pool partagé est plein' }, countCalls(toA), toB]
    : [
        { en: 'The shared pool’s queue is full', fr: 'La file du pool partagé est pleine' },
        countCalls(waitingForA),
        waitingForB,
      ]
  return {
    en: `${full.en}, with ${forA.en} to @a and ${forB} to @b, so @app rejects this one.`,
    fr: `${full.fr}, avec ${forA.fr} à @a et ${forB} à @b : @app rejette donc celui-ci.`,
  }
}

function describeReply(violation: BulkheadViolation, reply: MessageSent<BulkheadTrace>): LocalizedText {
  if (reply.message.type === 'rejected') return describeRejection(violation, reply)
  return violation.trace[reply.cause ?? -1]?.type === 'timer.fired'
    ? {
        en: 'The call to @a times out, so @app returns an error.',
        fr: 'L’appel à @a expire : @app renvoie une erreur.',
      }
    : { en: '@a returns an error, which @app passes on.', fr: '@a renvoie une erreur, que @app transmet.' }
}

/** The shared pool rejected a request for Checkout while `toB` of its calls were waiting for Search. */
function explainStarvation(violation: BulkheadViolation, rejection: MessageSent<BulkheadTrace>, toB: number): Account {
  const { maxSize } = poolLimits(violation.settings, violation.variant)
  const unit = violation.variant === 'threadPool' ? { en: 'threads', fr: 'threads' } : { en: 'permits', fr: 'permis' }
  const levels = violation.all('node.context').flatMap((event) => {
    const level = appFields.changedBy(event).toB
    return level === undefined || event.t > rejection.t ? [] : { event, level }
  })
  const rise = levels.slice(levels.findLastIndex(({ level }) => level === 0))
  return {
    what: {
      en: `@app rejected a request for @a, while calls to @b held ${toB} of the ${maxSize} ${unit.en} that the two share.`,
      fr: `@app a rejeté une requête pour @a, alors que les appels à @b occupaient ${toB} des ${maxSize} ${unit.fr} en commun.`,
    },
    marks: [
      { node: 'app', label: { en: 'no room left', fr: 'plus de place' }, isWrong: true },
      { node: 'b', label: { en: `holds ${toB} of ${maxSize}`, fr: `occupe ${toB} sur ${maxSize}` } },
    ],
    steps: [
      {
        event: required(rise[1]).event,
        says: {
          en: `@app calls @b. Each call takes one of the shared ${unit.en} until it is answered or times out.`,
          fr: `@app appelle @b. Chaque appel occupe un des ${unit.fr} en commun jusqu’à sa réponse ou son timeout.`,
        },
      },
      {
        event: rejection,
        says: {
          en: `Calls to @b now hold ${toB} of the ${maxSize} ${unit.en}, and @app has no room for a call to @a.`,
          fr: `Les appels à @b occupent ${toB} des ${maxSize} ${unit.fr}, et @app n’a plus de place pour un appel à @a.`,
        },
      },
      {
        event: required(violation.evidence[0]),
        says: { en: '@client receives the rejection.', fr: '@client reçoit le rejet.' },
      },
    ],
    diagram: {
      kind: 'quantity',
      title: { en: 'Calls to @b in the shared pool', fr: 'Appels à @b dans le pool partagé' },
      values: thinOut(rise.map(({ event, level }) => [event.t, level])),
      limit: { value: maxSize, label: { en: 'pool size', fr: 'taille du pool' } },
    },
  }
}

export function explainTooManyCalls(violation: BulkheadViolation): Account {
  const { settings, variant } = violation
  const last = required(violation.cited('message.delivered')[0])
  const isIsolated = hasBulkheads(settings, variant)
  const calls = callsOfPool(violation.fold(serviceCallsFold), last.to, isIsolated)
  const count = calls.length
  const { maxSize } = poolLimits(settings, variant)
  const isSpread = calls.some(({ to }) => to !== last.to)
  const holders = isSpread
    ? { en: '@a and @b together had', fr: '@a et @b totalisaient' }
    : { en: `@${last.to} had`, fr: `@${last.to} avait` }
  return {
    what: {
      en: `${holders.en} ${count} calls in progress or queued, although @app allows only ${maxSize} at a time.`,
      fr: `${holders.fr} ${count} appels en cours ou en file, alors que @app n’en autorise ${withCount('que', maxSize, 'un')} à la fois.`,
    },
    marks: [{ node: last.to, label: { en: 'too many calls', fr: 'trop d’appels' }, isWrong: true }],
    steps: [
      ...findUncountedCall(violation, calls),
      {
        event: last,
        says: {
          en: `Another call reaches @${last.to}, which makes ${count} unanswered calls.`,
          fr: `Un nouvel appel parvient à @${last.to}, ce qui fait ${count} appels sans réponse.`,
        },
      },
    ],
    diagram: {
      kind: 'quantity',
      title: { en: 'Calls still unanswered', fr: 'Appels restés sans réponse' },
      values: calls.map(({ t }, index) => [t, index + 1]),
      limit: { value: maxSize, label: { en: 'limit', fr: 'limite' } },
    },
    limit: {
      en: 'A bulkhead limits the calls that the caller is waiting for. It cannot limit work that the caller has given up on, or does not know about.',
      fr: 'Un bulkhead limite les appels dont l’appelant attend la réponse. Il ne peut pas limiter un travail que l’appelant a abandonné, ou dont il ignore l’existence.',
    },
  }
}

/** One of the calls at the services has no place in the app's pool. These steps say how that came about. */
function findUncountedCall({ all, trace }: BulkheadViolation, calls: ServiceCalls): AccountStep[] {
  const isOpen = (call: number) => calls.some(({ message }) => message.call === call)
  const sent = all('message.sent').filter(({ from, message }) => from === 'app' && isOpen(message.call))
  const timeout = sent.find(
    ({ to, message, cause = -1 }) =>
      to === 'client' && message.type === 'error' && trace[cause]?.type === 'timer.fired',
  )
  const request = sent.find(({ to, message }) => to !== 'client' && message.call === (timeout ?? sent[0])?.message.call)
  if (!request) return []
  const { to } = request
  const start = { event: request, says: { en: `@app sends a call to @${to}.`, fr: `@app envoie un appel à @${to}.` } }
  if (timeout) {
    const says = {
      en: `The call times out, so @app frees its place in the pool. Nothing tells @${to} to drop it.`,
      fr: `L’appel expire, et @app libère sa place dans le pool. Rien ne demande à @${to} de l’abandonner.`,
    }
    return [start, { event: timeout, says }]
  }
  const restart = all('node.restarted').find(({ node, t }) => node === 'app' && t >= request.t)
  if (restart)
    return [
      start,
      {
        event: restart,
        says: {
          en: '@app restarts with an empty pool, and has forgotten that call.',
          fr: '@app redémarre avec un pool vide, sans aucune trace de cet appel.',
        },
      },
    ]
  const copy = all('message.duplicated').findLast(
    ({ from, message }) => from === 'app' && message.type === 'request' && isOpen(message.call),
  )
  return copy
    ? [
        {
          event: copy,
          says: {
            en: `The network duplicates a call to @${copy.to}, which @app counts only once.`,
            fr: `Le réseau duplique un appel à @${copy.to}, que @app ne compte qu’une fois.`,
          },
        },
      ]
    : []
}
