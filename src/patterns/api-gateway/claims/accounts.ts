import { arrowOf, barOf, deadlineAt, thinOut } from '../../../pattern-parts/accounts/diagrams.ts'
import { operationOf, required } from '../../../pattern-parts/accounts/events.ts'
import { findHoldUp } from '../../../pattern-parts/accounts/holdUp.ts'
import type { TraceEvent } from '../../../sim/trace.ts'
import type { Account, AccountStep, Violation } from '../../../sim/violation.ts'
import { formatDuration } from '../../../text/durations.ts'
import type { GatewaySettings } from '../parameters.ts'
import { isGateway } from '../protocol/nodes.ts'
import { type GatewayTrace, isRequest } from '../protocol/trace.ts'
import { admissions } from './rateLimitMonitor.ts'

type GatewayViolation = Violation<GatewaySettings, GatewayTrace>

export function explainForgedAccess(violation: GatewayViolation): Account {
  const { client, id } = required(violation.cited('operation.invoked')[0])
  const served = required(violation.cited('message.sent')[0])
  const { from: server } = served
  const requests = violation.all('message.sent').filter(({ message }) => isRequest(message) && message.call === id)
  const sent = required(requests[0])
  const forwarded = requests.filter(({ from, to }) => isGateway(from) && to === server).slice(-1)
  const forged = { en: 'forged token', fr: 'jeton falsifié' }
  const label = { en: 'served it', fr: 'requête servie' }
  return {
    what: {
      en: `@${server} served a request from @${client} that carried no valid token.`,
      fr: `@${server} a servi une requête de @${client} sans jeton valide.`,
    },
    marks: [
      { node: server, label, isWrong: true },
      { node: client, label: forged },
    ],
    steps: [
      {
        event: sent,
        says: {
          en: `@${client} sends a request with a forged token.`,
          fr: `@${client} envoie une requête avec un jeton falsifié.`,
        },
      },
      ...forwarded.map((event) => ({
        event,
        says: {
          en: `@${event.from} forwards it to @${server} without checking the token.`,
          fr: `@${event.from} la transmet à @${server} sans vérifier le jeton.`,
        },
      })),
      {
        event: served,
        says:
          forwarded.length > 0
            ? {
                en: `@${server} trusts the gateway, and serves the request.`,
                fr: `@${server} fait confiance à la passerelle et sert la requête.`,
              }
            : {
                en: `@${server} serves it without checking the token.`,
                fr: `@${server} la sert sans vérifier le jeton.`,
              },
      },
    ],
    diagram: {
      kind: 'lanes',
      arrows: [sent, ...forwarded].map((event) => arrowOf(violation, event, { label: forged })),
      points: [{ node: server, t: served.t, label, isWrong: true }],
    },
  }
}

/** A request that got through, and the node that let it. */
interface Admission {
  readonly event: TraceEvent<GatewayTrace>
  readonly node: string
}

export function explainExcessRate(violation: GatewayViolation): Account {
  const { trace, settings } = violation
  const limit = settings.rate + settings.burst
  const { user, nearby } = required(violation.fold(admissions).latest)
  const start = nearby.findIndex(({ id }) => id === violation.event.evidence[0])
  const admitted = nearby.slice(start, start + limit + 1).flatMap(({ id }): Admission[] => {
    const event = trace[id]
    if (event?.type === 'message.sent') return [{ event, node: event.from }]
    return event?.type === 'message.delivered' ? [{ event, node: event.to }] : []
  })
  const [first, last, count] = [required(admitted[0]), required(admitted.at(-1)), admitted.length]
  return {
    what: {
      en: `User “${user}” got ${count} requests through in less than a second, although the rate limit allows at most ${limit}.`,
      fr: `L’utilisateur « ${user} » a fait passer ${count} requêtes en moins d’une seconde, alors que la limite de débit en autorise ${limit} au plus.`,
    },
    marks: [{ node: last.node, label: { en: 'over the limit', fr: 'limite dépassée' }, isWrong: true }],
    steps: [
      {
        event: first.event,
        says: {
          en: `@${first.node} admits a request from “${user}”.`,
          fr: `@${first.node} accepte une requête de « ${user} ».`,
        },
      },
      ...findMiscount(violation, first, admitted),
      {
        event: last.event,
        says: {
          en: `@${last.node} admits one more${settings.rateLimit ? '' : ' without counting it'}, which makes ${count} within a second.`,
          fr: `@${last.node} en accepte une de plus${settings.rateLimit ? '' : ' sans la compter'}, ce qui en fait ${count} en une seconde.`,
        },
      },
    ],
    diagram: {
      kind: 'quantity',
      title: { en: 'Requests admitted', fr: 'Requêtes acceptées' },
      values: thinOut(admitted.map(({ event }, index) => [event.t, index + 1])),
      limit: { value: limit, label: { en: 'rate + burst', fr: 'débit + rafale' } },
    },
  }
}

/** Why a rate limiter that is switched on has not counted all of these requests. */
function findMiscount(
  { settings, all }: GatewayViolation,
  first: Admission,
  admitted: readonly Admission[],
): AccountStep[] {
  if (!settings.rateLimit) return []
  const other = admitted.find(({ node }) => node !== first.node)
  if (other) {
    const says = {
      en: `@${other.node} admits another. It has its own counter, and knows nothing of the requests that @${first.node} admits.`,
      fr: `@${other.node} en accepte une autre. Son compteur lui est propre, et ignore les requêtes acceptées par @${first.node}.`,
    }
    return [{ event: other.event, says }]
  }
  const restart = all('node.restarted').find(({ node, t }) => node === first.node && t >= first.event.t)
  const says = {
    en: `@${first.node} has lost its counters, so it allows the user a whole new burst.`,
    fr: `@${first.node} a perdu ses compteurs, et accorde donc une nouvelle rafale entière à l’utilisateur.`,
  }
  return restart ? [{ event: restart, says }] : []
}

const SINGLE_POINT_OF_FAILURE = {
  en: 'A gateway cannot respond while it is down, and these clients do not fail over to another one.',
  fr: 'Une passerelle en panne ne peut pas répondre, et ces clients ne basculent pas vers une autre.',
}

export function explainSilence(violation: GatewayViolation): Account {
  const operation = operationOf(violation, required(violation.cited('operation.invoked')[0]).id)
  const { client, id, t } = operation.invoked
  const end = operation.completed ?? violation.event
  const request = required(violation.all('message.sent').find(({ message }) => message.call === id))
  const { to } = request
  const { en, fr } = formatDuration(end.t - t)
  const label = { en: 'no response', fr: 'sans réponse' }
  const isGatewayDown = isGateway(to) && [request, end].some((event) => violation.nodes(event)[to]?.status !== 'up')
  return {
    what: {
      en: `@${client} waited ${en} for a response from @${to}, and did not even get an error.`,
      fr: `@${client} a attendu une réponse de @${to} pendant ${fr}, sans même recevoir une erreur.`,
    },
    marks: [{ node: client, label, isWrong: true }],
    steps: [
      {
        event: request,
        says: { en: `@${client} sends a request to @${to}.`, fr: `@${client} envoie une requête à @${to}.` },
      },
      ...findHoldUp(violation, ({ message }) => message.call === id),
      {
        event: end,
        says: {
          en: `@${client} still has no response after ${en}.`,
          fr: `@${client} n’a toujours pas de réponse au bout de ${fr}.`,
        },
      },
    ],
    diagram: {
      kind: 'lanes',
      bars: [barOf(operation, { label, isWrong: true })],
      arrows: [arrowOf(violation, request, { label: { en: 'request', fr: 'requête' } })],
      line: deadlineAt(end.t),
    },
    limit: isGatewayDown ? SINGLE_POINT_OF_FAILURE : undefined,
  }
}
