import { deadlineAt } from '../../../pattern-parts/accounts/diagrams.ts'
import { required } from '../../../pattern-parts/accounts/events.ts'
import type { NodeState } from '../../../sim/trace.ts'
import type { Account, AccountStep, Violation } from '../../../sim/violation.ts'
import { formatDuration } from '../../../text/durations.ts'
import type { BreakerSettings } from '../parameters.ts'
import type { BreakerTrace } from '../protocol/trace.ts'
import { breakerStates } from './safetyAccounts.ts'

type BreakerViolation = Violation<BreakerSettings, BreakerTrace>

const SHOWN_STATES = 5

const STATE_NAMES = { open: { en: 'open', fr: 'ouvert' }, halfOpen: { en: 'half-open', fr: 'semi-ouvert' } }

const nameOf = ({ state }: NodeState) => STATE_NAMES[state === 'open' ? 'open' : 'halfOpen']

export function explainNoRecovery(violation: BreakerViolation): Account {
  const { event, settings } = violation
  const start = required(violation.evidence[0])
  const all = breakerStates(violation)
  const states = all.slice(all.findLastIndex(({ t }) => t <= start.t))
  const current = required(states.at(-1))
  const state = nameOf(current)
  const within = formatDuration(event.t - start.t)
  const calls = violation.all('message.delivered').filter(({ from, t }) => from === 'client' && t >= current.t).length
  const reopening = findReopening(violation, states)
  const lacksCalls =
    reopening.length === 0 && current.state === 'halfOpen' && calls < settings.permittedNumberOfCallsInHalfOpenState
  const begins =
    start.type === 'operation.invoked'
      ? {
          en: 'No fault is active, and @client makes a call. @breaker now has to recover.',
          fr: 'Aucune panne n’est en cours, et @client lance un appel. @breaker doit maintenant se rétablir.',
        }
      : {
          en: '@breaker opens, although no fault is active.',
          fr: '@breaker s’ouvre, alors qu’aucune panne n’est en cours.',
        }
  const waits = {
    en: '@breaker becomes half-open, but too few calls arrive for a full round of probes.',
    fr: '@breaker devient semi-ouvert, mais il reçoit trop peu d’appels pour terminer son test.',
  }
  return {
    what: {
      en: `With no fault active, @breaker had ${within.en} to close, but it was still ${state.en}.`,
      fr: `En l’absence de panne, @breaker avait ${within.fr} pour se refermer, mais il était encore ${state.fr}.`,
    },
    marks: [{ node: 'breaker', label: { en: `still ${state.en}`, fr: `encore ${state.fr}` }, isWrong: true }],
    steps: [
      { event: start, says: begins },
      ...reopening,
      ...(lacksCalls ? [{ event: current, says: waits }] : []),
      {
        event,
        says: {
          en: `At the deadline, @breaker is still ${state.en}.`,
          fr: `À l’échéance, @breaker est encore ${state.fr}.`,
        },
      },
    ],
    diagram: {
      kind: 'lanes',
      bars: states.slice(-SHOWN_STATES).map((entered, index, shown) => ({
        node: 'breaker',
        from: entered.t,
        to: shown[index + 1]?.t ?? null,
        label: nameOf(entered),
        isWrong: entered === current,
      })),
      line: deadlineAt(event.t),
    },
    limit: lacksCalls
      ? {
          en: 'A breaker tests the service with the client’s own calls, so it cannot close without traffic.',
          fr: 'Un disjoncteur teste le service avec les appels du client : sans trafic, il ne peut pas se refermer.',
        }
      : undefined,
  }
}

/** The last round of probes that reopened the breaker. */
function findReopening({ all, variant }: BreakerViolation, states: readonly NodeState[]): AccountStep[] {
  const index = states.findLastIndex(({ previous }) => previous === 'halfOpen')
  const [halfOpen, event] = [states[index - 1], states[index]]
  if (!halfOpen || !event) return []
  const failure = all('message.sent').findLast(
    ({ t, from, message }) => from === 'breaker' && message.type === 'error' && halfOpen.t <= t && t <= event.t,
  )?.message
  const countsSlowCalls = variant === 'rate' || variant === 'adaptive'
  if (failure?.type !== 'error')
    return countsSlowCalls
      ? [
          {
            event,
            says: {
              en: 'The probes are too slow, so @breaker reopens.',
              fr: 'Les appels de test sont trop lents : @breaker se rouvre.',
            },
          },
        ]
      : []
  const says =
    failure.why === 'timeout'
      ? {
          en: 'A call times out during the test, and @breaker reopens.',
          fr: 'Un appel expire pendant le test, et @breaker se rouvre.',
        }
      : {
          en: '@service returns an error during the test, and @breaker reopens.',
          fr: '@service renvoie une erreur pendant le test, et @breaker se rouvre.',
        }
  return [{ event, says }]
}
