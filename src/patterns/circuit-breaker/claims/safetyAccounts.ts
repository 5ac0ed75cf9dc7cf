import { arrowOf } from '../../../pattern-parts/accounts/diagrams.ts'
import { required } from '../../../pattern-parts/accounts/events.ts'
import { US_PER_MS } from '../../../sim/time.ts'
import { isSending, type NodeState, type TraceEvent } from '../../../sim/trace.ts'
import type { Account, AccountStep, Diagram, Violation } from '../../../sim/violation.ts'
import { formatDuration } from '../../../text/durations.ts'
import type { LocalizedText } from '../../../text/localizedText.ts'
import { pluralize } from '../../../text/pluralize.ts'
import type { BreakerSettings } from '../parameters.ts'
import type { BreakerTrace } from '../protocol/trace.ts'

type BreakerViolation = Violation<BreakerSettings, BreakerTrace>

export const breakerStates = ({ all }: BreakerViolation) => all('node.state').filter(({ node }) => node === 'breaker')

export function explainCallWhileOpen(violation: BreakerViolation): Account {
  const opening = required(violation.cited('node.state')[0])
  const call = required(violation.evidence.find(isSending))
  const states = breakerStates(violation)
  const exit = states[states.indexOf(opening) + 1]
  const isForced = opening.state === 'forcedOpen'
  const waitUs = violation.settings.waitDurationInOpenState * US_PER_MS
  const [wait, after] = [formatDuration(waitUs), formatDuration(call.t - opening.t)]
  const opens = isForced
    ? {
        en: '@breaker is forced open, until an operator acts again.',
        fr: '@breaker passe à l’état forcé ouvert, jusqu’à nouvel ordre d’un opérateur.',
      }
    : { en: `@breaker opens for ${wait.en}.`, fr: `@breaker s’ouvre pour ${wait.fr}.` }
  const label = { en: 'call', fr: 'appel' }
  return {
    what: isForced
      ? {
          en: '@breaker sent a call to @service, although an operator had forced it open.',
          fr: '@breaker a transmis un appel à @service, alors qu’un opérateur avait forcé son ouverture.',
        }
      : {
          en: `@breaker sent a call to @service ${after.en} after opening, although it had to stay open for ${wait.en}.`,
          fr: `@breaker a transmis un appel à @service ${after.fr} après s’être ouvert, alors qu’il devait rester ouvert ${wait.fr}.`,
        },
    marks: [{ node: 'breaker', label: { en: 'let a call through', fr: 'a transmis un appel' }, isWrong: true }],
    steps: [
      { event: opening, says: opens },
      ...(exit ? [earlyExitStep(violation, opening, exit)] : []),
      {
        event: call,
        says: { en: '@breaker lets a call through to @service.', fr: '@breaker laisse passer un appel vers @service.' },
      },
    ],
    diagram: {
      kind: 'lanes',
      bars: [{ node: 'breaker', from: opening.t, to: exit?.t ?? null, label: { en: 'open', fr: 'ouvert' } }],
      arrows: [arrowOf(violation, call, { label, isWrong: true })],
      ...(!isForced && {
        line: { t: opening.t + waitUs, label: { en: 'end of the open period', fr: 'fin de la période d’ouverture' } },
      }),
    },
    limit: findLimit(violation, exit),
  }
}

function earlyExitStep({ trace }: BreakerViolation, opening: NodeState, event: NodeState): AccountStep {
  if (event.previous === 'crashed')
    return {
      event,
      says: {
        en: '@breaker restarts, and has forgotten the failures.',
        fr: '@breaker redémarre, et ne garde aucune trace des échecs.',
      },
    }
  const { en, fr } = formatDuration(event.t - opening.t)
  const says =
    trace[event.cause ?? -1]?.type === 'timer.fired'
      ? {
          en: `@breaker’s timer fires after only ${en}, and ends the open state.`,
          fr: `Le temporisateur de @breaker expire après seulement ${fr}, ce qui met fin à l’état ouvert.`,
        }
      : {
          en: `@breaker leaves the open state after only ${en}.`,
          fr: `@breaker quitte l’état ouvert après seulement ${fr}.`,
        }
  return { event, says }
}

/** `exit` is the change that ended the breaker's protection too early. */
function findLimit({ trace, all }: BreakerViolation, exit: NodeState | undefined): LocalizedText | undefined {
  if (exit?.previous === 'crashed')
    return {
      en: 'A breaker keeps its state in memory, so it is closed after every restart.',
      fr: 'Un disjoncteur garde son état en mémoire : il est donc fermé après chaque redémarrage.',
    }
  const hasDrifted = all('intervention').some(({ text }) => text.startsWith('drift breaker '))
  if (!hasDrifted || trace[exit?.cause ?? -1]?.type !== 'timer.fired') return undefined
  return {
    en: 'A breaker times its open period with its own clock, and cannot tell when that clock runs fast.',
    fr: 'Un disjoncteur mesure sa période d’ouverture avec sa propre horloge, et ne peut pas savoir qu’elle va trop vite.',
  }
}

/** An aside that follows a count of calls, so that the breaker is not blamed for those that it never sent. */
function includingCopies(calls: readonly TraceEvent<BreakerTrace>[]): LocalizedText {
  const hasCopies = calls.some(({ type }) => type === 'message.duplicated')
  return hasCopies ? { en: ', counting duplicates,', fr: ', doublons compris,' } : { en: '', fr: '' }
}

function callsDiagram(since: number, calls: readonly { readonly t: number }[], permitted: number): Diagram {
  return {
    kind: 'quantity',
    title: { en: 'Calls sent to the service', fr: 'Appels envoyés au service' },
    values: [[since, 0], ...calls.map(({ t }, index) => [t, index + 1] as const)],
    limit: { value: permitted, label: { en: 'limit', fr: 'limite' } },
  }
}

export function explainExtraProbe(violation: BreakerViolation): Account {
  const calls = violation.evidence.filter(isSending)
  const last = required(calls.at(-1))
  const halfOpen = required(breakerStates(violation).findLast(({ state }) => state === 'halfOpen'))
  const permitted = violation.settings.permittedNumberOfCallsInHalfOpenState
  const [copy] = violation.cited('message.duplicated')
  const count = calls.length
  const including = includingCopies(calls)
  const allows = {
    en: `@breaker becomes half-open, which permits ${permitted} ${pluralize('en', permitted, 'probe', 'probes')}.`,
    fr: `@breaker devient semi-ouvert, ce qui autorise ${permitted} ${pluralize('fr', permitted, 'appel', 'appels')} de test.`,
  }
  const copies = {
    en: 'The network duplicates a probe, which @breaker counts only once.',
    fr: 'Le réseau duplique un appel de test, que @breaker ne compte qu’une fois.',
  }
  const exceeds =
    last.type === 'message.duplicated'
      ? {
          en: `With the network’s copy of a probe, ${count} calls have now left for @service.`,
          fr: `Avec la copie d’un appel de test faite par le réseau, ${count} appels sont partis vers @service.`,
        }
      : {
          en: `@breaker sends another call, so ${count} have now left for @service.`,
          fr: `@breaker envoie un nouvel appel : ${count} sont maintenant partis vers @service.`,
        }
  return {
    what: {
      en: `${count} calls${including.en} went to @service while @breaker was half-open, although the limit was ${permitted}.`,
      fr: `${count} appels${including.fr} sont partis vers @service pendant que @breaker était semi-ouvert, alors que la limite était de ${permitted}.`,
    },
    marks: [{ node: 'service', label: { en: `${count} calls`, fr: `${count} appels` }, isWrong: true }],
    steps: [
      { event: halfOpen, says: allows },
      ...(copy && copy !== last ? [{ event: copy, says: copies }] : []),
      { event: last, says: exceeds },
    ],
    diagram: callsDiagram(halfOpen.t, calls, permitted),
    limit: copy && {
      en: 'A breaker counts the calls that it sends. It never sees the copies that the network makes.',
      fr: 'Un disjoncteur compte les appels qu’il envoie. Il ne voit jamais les copies que fait le réseau.',
    },
  }
}

const REACTIONS: Readonly<Record<string, LocalizedText>> = {
  closed: { en: 'still closed', fr: 'toujours fermé' },
  forcedClosed: {
    en: 'unable to open, because an operator has forced it closed',
    fr: 'incapable de s’ouvrir, car un opérateur a forcé sa fermeture',
  },
  halfOpen: { en: 'half-open', fr: 'semi-ouvert' },
  off: {
    en: 'unable to open, because it has been off from the start',
    fr: 'incapable de s’ouvrir, car il est désactivé depuis le début',
  },
}

const FORCED_CLOSED = {
  en: 'A breaker that is forced closed lets every call through, however many fail.',
  fr: 'Un disjoncteur forcé fermé laisse passer tous les appels, quel que soit le nombre d’échecs.',
}

export function explainUnprotectedService(violation: BreakerViolation): Account {
  const messages = violation.evidence.filter(isSending)
  const failures = messages.filter(({ to }) => to === 'client')
  const calls = messages.filter(({ to }) => to === 'service')
  const [lastFailure, lastCall] = [required(failures.at(-1)), required(calls.at(-1))]
  const wait = formatDuration(violation.settings.waitDurationInOpenState * US_PER_MS)
  const within = formatDuration(lastCall.t - lastFailure.t)
  const streak = {
    en: pluralize('en', failures.length, 'a failed call', `${failures.length} consecutive failures`),
    fr: pluralize('fr', failures.length, 'un appel en échec', `${failures.length} échecs consécutifs`),
  }
  const sent = {
    en: pluralize('en', calls.length, 'another call', `${calls.length} more calls`),
    fr: pluralize('fr', calls.length, 'un nouvel appel', `${calls.length} nouveaux appels`),
  }
  // A breaker that is off stays in the state of one that is forced closed.
  const state = violation.settings.breaker ? (violation.nodes(lastFailure).breaker?.state ?? '') : 'off'
  const states = breakerStates(violation)
  const exit = states.find(({ t }) => t > lastFailure.t)
  const before = exit && states[states.indexOf(exit) - 1]
  const endsEarly = state !== 'off' && exit && before && (before.state === 'open' || exit.previous === 'crashed')
  const including = includingCopies(calls)
  const reaction = REACTIONS[state] ?? { en: 'open', fr: 'ouvert' }
  return {
    what: {
      en: `After ${streak.en}, @service had to be protected for ${wait.en}, but it was sent ${sent.en}${including.en} within ${within.en}.`,
      fr: `Après ${streak.fr}, il fallait protéger @service pendant ${wait.fr}, mais ${sent.fr}${including.fr} lui ${pluralize('fr', calls.length, 'a été envoyé', 'ont été envoyés')} en ${within.fr}.`,
    },
    marks: [{ node: 'service', label: { en: 'not protected', fr: 'sans protection' }, isWrong: true }],
    steps: [
      ...failures.slice(0, -1).slice(0, 1).map(firstFailureStep),
      {
        event: lastFailure,
        says: {
          en: `After ${streak.en}, @breaker is ${reaction.en}.`,
          fr: `Après ${streak.fr}, @breaker est ${reaction.fr}.`,
        },
      },
      ...(endsEarly ? [earlyExitStep(violation, before, exit)] : []),
      {
        event: lastCall,
        says: {
          en: `By now, ${sent.en} ${pluralize('en', calls.length, 'has', 'have')} gone to @service.`,
          fr: `À ce stade, ${sent.fr} ${pluralize('fr', calls.length, 'est parti', 'sont partis')} vers @service.`,
        },
      },
    ],
    diagram: callsDiagram(lastFailure.t, calls, calls.length - 1),
    limit: endsEarly ? findLimit(violation, exit) : state === 'forcedClosed' ? FORCED_CLOSED : undefined,
  }
}

function firstFailureStep(event: TraceEvent<BreakerTrace>): AccountStep {
  const isTimeout = isSending(event) && event.message.type === 'error' && event.message.why === 'timeout'
  const says = isTimeout
    ? { en: 'A call to @service times out.', fr: 'Un appel à @service expire.' }
    : { en: '@service answers a call with an error.', fr: '@service répond à un appel par une erreur.' }
  return { event, says }
}
