// What went wrong when a saga's steps and compensations do not add up.

import { required } from '../../../pattern-parts/accounts/events.ts'
import { type Milestone, timelineOf } from '../../../pattern-parts/accounts/timeline.ts'
import type { Account } from '../../../sim/violation.ts'
import type { LocalizedText } from '../../../text/localizedText.ts'
import { labelledStepsOf } from '../content/stepTexts.ts'
import { netEffect, sagaOfKey } from '../protocol/ledger.ts'
import type { Outcome } from '../protocol/messages.ts'
import { servicesOf } from '../protocol/steps.ts'
import { historyFold, sagaIn } from './history.ts'
import { diskLimitOf, findAmnesia, findRepeat, lostReplyOf, type SagaViolation, transactionsOf } from './milestones.ts'

const OUTCOMES: Readonly<Record<Outcome, LocalizedText>> = {
  completed: { en: 'completed', fr: 'réussie' },
  compensated: { en: 'compensated', fr: 'compensée' },
}

function resultsIn(violation: SagaViolation) {
  return violation.cited('message.sent').flatMap((event) => {
    if (event.message.type !== 'result') return []
    const { saga, outcome } = event.message
    const label = OUTCOMES[outcome]
    const says = {
      en: `@${event.from} reports saga ${saga} as ${label.en}.`,
      fr: `@${event.from} annonce que la saga ${saga} est ${label.fr}.`,
    }
    return { event, node: event.from, saga, outcome, label, says }
  })
}

export function explainWrongOutcome(violation: SagaViolation): Account {
  const [first, contradiction] = resultsIn(violation)
  const result = required(first)
  const { saga, outcome, label } = result
  const reported = {
    en: `Saga ${saga} was reported as ${label.en}`,
    fr: `La saga ${saga} a été annoncée comme ${label.fr}`,
  }
  const limit = diskLimitOf(violation)
  if (contradiction) {
    const what = {
      en: `${reported.en}, and then as ${contradiction.label.en}.`,
      fr: `${reported.fr}, puis comme ${contradiction.label.fr}.`,
    }
    return { what, ...timelineOf(violation, [result, findAmnesia(violation, saga)], contradiction), limit }
  }
  const { records, erased } = sagaIn(violation.fold(historyFold), saga)
  const netAt = (id: string) => (records[id] ? netEffect(records[id].entry) : 0)
  const node = required(servicesOf(violation.settings).find((id) => netAt(id) !== (outcome === 'completed' ? 1 : 0)))
  const wasPerformed = transactionsOf(violation, saga).some((step) => step.node === node && step.task === 'execute')
  const effect = netAt(node) < 0 && !wasPerformed ? NEVER_PERFORMED : describeNetEffect(netAt(node))
  const state = !records[node] && erased?.[node] ? ERASED : effect
  const isAtResult = result.event.t === violation.event.t
  const says = isAtResult
    ? {
        en: `@${result.node} reports the saga as ${label.en}, but @${node}’s step is ${state.en}.`,
        fr: `@${result.node} annonce que la saga est ${label.fr}, mais l’étape de @${node} ${state.fr}.`,
      }
    : { en: `@${node}’s step is ${state.en}.`, fr: `L’étape de @${node} ${state.fr}.` }
  const steps = isAtResult ? findHistory(violation, saga, node, 3) : [result, ...findHistory(violation, saga, node, 2)]
  return {
    what: {
      en: `${reported.en}, but @${node}’s step was ${state.en}.`,
      fr: `${reported.fr}, alors que l’étape de @${node} ${state.fr}.`,
    },
    ...timelineOf(violation, steps, { event: violation.event, node, label: state.label, says }),
    limit,
  }
}

/** Up to `count` steps: a service's latest transactions for the saga. A repeated message comes with its effect. */
function findHistory(violation: SagaViolation, saga: number, service: string, count: number): Milestone[] {
  const own = transactionsOf(violation, saga).filter(({ node }) => node === service)
  const last = own.at(-1)
  const repeats = own.filter(({ task }, index) => own.findIndex((other) => other.task === task) < index)
  const surplus = last && netEffect(last.after.entry) > 0 ? 'execute' : 'compensate'
  const repeated = repeats.findLast(({ task }) => task === surplus) ?? repeats.at(-1)
  const repeat = repeated && findRepeat(violation, repeated)
  if (!repeat || !last) {
    const amnesia = findAmnesia(violation, saga)
    return amnesia ? [amnesia, ...own.slice(1 - count)] : own.slice(-count)
  }
  if (last !== repeated) return [repeat, repeated, last].slice(-count)
  const earlier = own.filter(({ says }) => says.en !== repeated.says.en).slice(-1)
  return [...earlier, repeat, repeated].slice(-count)
}

const ERASED = {
  en: 'gone from its disk',
  fr: 'a disparu de son disque',
  label: { en: 'step lost', fr: 'étape perdue' },
}

const NEVER_PERFORMED = {
  en: 'compensated without ever being performed',
  fr: 'a été compensée sans jamais avoir été exécutée',
  label: { en: 'never done', fr: 'jamais exécutée' },
}

function describeNetEffect(times: number): LocalizedText & { readonly label: LocalizedText } {
  if (times > 1)
    return {
      en: 'in effect more than once',
      fr: 'compte plusieurs fois',
      label: { en: 'done too often', fr: 'étape en trop' },
    }
  if (times === 1)
    return {
      en: 'still in effect',
      fr: 'est toujours effective',
      label: { en: 'not compensated', fr: 'non compensée' },
    }
  if (times === 0)
    return { en: 'not in effect', fr: 'n’est pas effective', label: { en: 'step missing', fr: 'étape manquante' } }
  return {
    en: 'compensated more often than performed',
    fr: 'a été compensée plus souvent qu’exécutée',
    label: { en: 'undone too often', fr: 'compensation en trop' },
  }
}

/** The transaction that the monitor cited last, and the saga's earlier ones. */
function citedTransaction(violation: SagaViolation) {
  const write = required(violation.cited('disk.written').at(-1))
  const transactions = transactionsOf(violation, required(sagaOfKey(write.key)))
  const index = transactions.findIndex(({ event }) => event === write)
  return { last: required(transactions[index]), earlier: transactions.slice(0, index) }
}

export function explainEarlyCompensation(violation: SagaViolation): Account {
  const { last } = citedTransaction(violation)
  const { node, saga } = last
  const later = required(violation.cited('disk.written')[0]).node
  const says = {
    en: `@${node} compensates its step, although @${later}’s step is still in effect.`,
    fr: `@${node} compense son étape, alors que celle de @${later} est toujours effective.`,
  }
  return {
    what: {
      en: `@${node} compensated its step of saga ${saga} while @${later}’s later step was still in effect.`,
      fr: `@${node} a compensé son étape de la saga ${saga} alors qu’une étape ultérieure, celle de @${later}, était toujours effective.`,
    },
    ...timelineOf(violation, findHistory(violation, saga, later, 3), { ...last, says }),
    marks: [
      { node, label: { en: 'undone too early', fr: 'compensée trop tôt' }, isWrong: true },
      { node: later, label: { en: 'still in effect', fr: 'toujours effective' } },
    ],
    limit: diskLimitOf(violation),
  }
}

export function explainDoubleEffect(violation: SagaViolation): Account {
  const { last, earlier } = citedTransaction(violation)
  const { node, saga, task, before } = last
  const first = required(earlier.findLast((other) => other.node === node && other.task === task && other.hasEffect))
  const [did, does] =
    task === 'execute'
      ? [
          { en: 'performed', fr: 'exécuté' },
          { en: 'performs', fr: 'exécute' },
        ]
      : [
          { en: 'compensated', fr: 'compensé' },
          { en: 'compensates', fr: 'compense' },
        ]
  const { action, compensation } = required(labelledStepsOf(violation.settings).find(({ id }) => id === node))
  const work = task === 'execute' ? action : compensation
  const reason = before
    ? { en: 'does not recognize the duplicate', fr: 'ne reconnaît pas le doublon' }
    : { en: 'no longer has a record of the saga', fr: 'n’a plus aucune trace de la saga' }
  const says = {
    en: `@${node} ${reason.en}, and ${does.en} its step again.`,
    fr: `@${node} ${reason.fr}, et ${does.fr} de nouveau son étape.`,
  }
  const steps = [first, lostReplyOf(violation, first), findRepeat(violation, last)]
  return {
    what: {
      en: `@${node} ${did.en} its step of saga ${saga} twice, although it had to ${work.en} only once.`,
      fr: `@${node} a ${did.fr} deux fois son étape de la saga ${saga}, alors qu’il ne devait ${work.fr} qu’une fois.`,
    },
    ...timelineOf(violation, steps, { ...last, says, label: { en: 'second time', fr: 'deuxième fois' } }),
    limit: diskLimitOf(violation),
  }
}
