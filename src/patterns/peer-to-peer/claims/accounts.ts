// What went wrong when the latest update did not reach every node.

import { lostRecordStep } from '../../../pattern-parts/accounts/dataLoss.ts'
import { thinOut } from '../../../pattern-parts/accounts/diagrams.ts'
import { required } from '../../../pattern-parts/accounts/events.ts'
import { lostMessageStep } from '../../../pattern-parts/accounts/lostMessage.ts'
import type { Account, AccountStep, Violation } from '../../../sim/violation.ts'
import { formatDuration } from '../../../text/durations.ts'
import type { GossipSettings } from '../parameters.ts'
import { type GossipTrace, UPDATE_KEY } from '../protocol/trace.ts'
import { isInformed, NO_KNOWLEDGE, nextKnowledge } from './knowledge.ts'

type Run = Violation<GossipSettings, GossipTrace>

export function explainMissedUpdate(violation: Run): Account {
  const { latest, known } = violation.fold({ start: NO_KNOWLEDGE, next: nextKnowledge })
  const published = required(violation.evidence[0])
  const missing = violation.topology.nodes.map(({ id }) => id).filter((id) => !isInformed(latest, known[id]))
  const node = required(missing[0])
  const wait = formatDuration(violation.event.t - published.t)
  const lack =
    missing.length === 1
      ? { en: `@${node} still lacked`, fr: `@${node} n’avait toujours pas` }
      : {
          en: `${missing.length} nodes, including @${node}, still lacked`,
          fr: `${missing.length} nœuds, dont @${node}, n’avaient toujours pas`,
        }
  const forgotten = lostRecordStep(violation, node, UPDATE_KEY, {
    en: 'the update that it had saved',
    fr: 'la mise à jour enregistrée',
  })
  const lost = violation
    .all('message.dropped')
    .findLast(({ to, message }) => to === node && isInformed(latest, message))
  const causes =
    forgotten.length === 0 && lost ? [lostMessageStep(lost, { en: 'A copy', fr: 'Un exemplaire' })] : forgotten
  return {
    what: {
      en: `${lack.en} the update that @${latest.by} had published ${wait.en} earlier.`,
      fr: `${lack.fr} la mise à jour que @${latest.by} avait publiée ${wait.fr} plus tôt.`,
    },
    marks: missing
      .slice(0, 3)
      .map((id) => ({ node: id, label: { en: 'no update', fr: 'non informé' }, isWrong: true })),
    steps: [
      {
        event: published,
        says: {
          en: `@${latest.by} publishes version ${latest.news} of the update.`,
          fr: `@${latest.by} publie la version ${latest.news} de la mise à jour.`,
        },
      },
      ...causes,
      ...findEndOfSpread(violation),
      {
        event: violation.event,
        says: {
          en: `The time limit passes, and @${node} still lacks the update.`,
          fr: `Le délai est écoulé, et @${node} n’a toujours pas la mise à jour.`,
        },
      },
    ],
    diagram: {
      kind: 'quantity',
      title: { en: 'Informed nodes', fr: 'Nœuds informés' },
      values: thinOut(countInformed(violation, published.t)),
      limit: { value: violation.settings.nodes, label: { en: 'all nodes', fr: 'tous les nœuds' } },
    },
  }
}

/** The moment from which no node passes the update on, if there is one. */
function findEndOfSpread({ variant, all, nodes }: Run): AccountStep[] {
  const lastCopy = all('message.sent').at(-1)
  if (variant === 'flooding' && lastCopy) {
    const en = `@${lastCopy.from} sends the last copy of the flood. No node forwards an update twice.`
    const fr = `@${lastCopy.from} envoie le dernier exemplaire de l’inondation. Aucun nœud ne transmet deux fois une mise à jour.`
    return [{ event: lastCopy, says: { en, fr } }]
  }
  const stop = all('node.state').findLast(({ state }) => state === 'tired')
  if (!stop || Object.values(nodes()).some(({ state }) => state === 'informed')) return []
  const en = `@${stop.node} calls a node that is already informed, and is the last to stop gossiping.`
  const fr = `@${stop.node} contacte un nœud déjà informé, et cesse de diffuser la mise à jour. C’était le dernier à le faire.`
  return [{ event: stop, says: { en, fr } }]
}

/** Each change in the number of informed nodes from the time `since` (µs) on. */
function countInformed({ trace, event: end }: Run, since: number): [number, number][] {
  const counts: [number, number][] = []
  let knowledge = NO_KNOWLEDGE
  for (const [id, event] of trace.entries()) {
    knowledge = nextKnowledge(knowledge, event, id)
    if (event.t >= since && knowledge.informed !== counts.at(-1)?.[1]) counts.push([event.t, knowledge.informed])
  }
  return [...counts, [end.t, knowledge.informed]]
}
