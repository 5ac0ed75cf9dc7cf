// The account of a proposer whose ballots never succeed.

import { arrowOf, deadlineAt } from '../../../../pattern-parts/accounts/diagrams.ts'
import { required } from '../../../../pattern-parts/accounts/events.ts'
import type { MessageSent } from '../../../../sim/trace.ts'
import type { Account, Violation } from '../../../../sim/violation.ts'
import { formatClockSeconds } from '../../../../text/durations.ts'
import { pluralize } from '../../../../text/pluralize.ts'
import type { PaxosSettings } from '../../parameters.ts'
import type { PaxosTrace } from '../../protocol/trace.ts'

type PaxosViolation = Violation<PaxosSettings, PaxosTrace>

export function explainNoDecision(violation: PaxosViolation): Account {
  const { event } = violation
  const invoked = required(violation.cited('operation.invoked')[0])
  const { client: node } = invoked
  const sent = violation.all('message.sent').filter(({ t }) => t >= invoked.t)
  const prepares = sent.filter(({ message }) => message.type === 'Prepare')
  const count = new Set(prepares.filter(({ from }) => from === node).map(({ message }) => message.ballot)).size
  const at = formatClockSeconds(event.t)
  const effort =
    count === 0
      ? { en: 'had not even started a ballot', fr: 'n’avait même pas lancé de scrutin' }
      : {
          en: `was still waiting after ${count} ${pluralize('en', count, 'ballot', 'ballots')}`,
          fr: `attendait encore après ${count} ${pluralize('fr', count, 'scrutin', 'scrutins')}`,
        }
  const label = { en: 'no result', fr: 'sans résultat' }
  const says = {
    en: `At the deadline, @${node} still has no result.`,
    fr: `À l’échéance, @${node} n’a toujours pas de résultat.`,
  }
  const { steps, arrows } = findPreemptions(violation, sent, node)
  return {
    what: {
      en: `A proposer had to return a value by ${at.en}, since a majority could respond, but @${node} ${effort.en}.`,
      fr: `Un proposant devait renvoyer une valeur avant ${at.fr}, car une majorité pouvait répondre, mais @${node} ${effort.fr}.`,
    },
    marks: [{ node, label, isWrong: true }],
    steps: [
      ...(steps.length > 0
        ? steps
        : [{ event: invoked, says: { en: `@${node} receives a request.`, fr: `@${node} reçoit une requête.` } }]),
      { event, says },
    ],
    diagram: {
      kind: 'lanes',
      ...(arrows.length > 0 ? { arrows } : { bars: [{ node, from: invoked.t, to: null, label, isWrong: true }] }),
      line: deadlineAt(event.t),
    },
  }
}

/** Finds the last rejection of this proposer's ballots, the ballot that had overtaken it, and that ballot's own rejection. */
function findPreemptions(violation: PaxosViolation, sent: readonly MessageSent<PaxosTrace>[], proposer: string) {
  const nacks = sent.flatMap((event) => (event.message.type === 'Nack' ? { event, ...event.message } : []))
  const rejected = new Set(nacks.map(({ ballot }) => ballot))
  const own = nacks.filter(({ event }) => event.to === proposer)
  const first = own.findLast(({ promised }) => rejected.has(promised)) ?? own.at(-1)
  const second = nacks.find(({ ballot }) => ballot === first?.promised)
  const rejections = [first ?? [], second ?? []].flat()
  const prepare = sent.find(({ message }) => message.type === 'Prepare' && message.ballot === first?.promised)
  const overtakes = prepare && {
    event: prepare,
    says: {
      en: `@${prepare.from} starts ballot ${prepare.message.ballot}.`,
      fr: `@${prepare.from} lance le scrutin ${prepare.message.ballot}.`,
    },
  }
  const steps = rejections.map(({ event, ballot, promised }) => ({
    event,
    says: {
      en: `@${event.from} rejects ballot ${ballot} of @${event.to}, because it has made a promise for ballot ${promised}.`,
      fr: `@${event.from} refuse le scrutin ${ballot} de @${event.to}, car il a fait une promesse pour le scrutin ${promised}.`,
    },
  }))
  return {
    steps: [...(overtakes ? [overtakes] : []), ...steps],
    arrows: rejections.map(({ event, ballot }) =>
      arrowOf(violation, event, { label: `Nack ${ballot}`, isWrong: true }),
    ),
  }
}
