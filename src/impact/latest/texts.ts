// The two halves of the lead line, "action: outcome", as clauses. Durations are in µs.

import type { Pattern } from '../../pattern-api/definePattern.ts'
import type { Cause, Finding, ImpactKind } from '../../pattern-api/impact.ts'
import type { Intervention } from '../../sim/intervention.ts'
import { isCrash } from '../../sim/interventionCategory.ts'
import { renameNodes } from '../../sim/interventions/renameNodes.ts'
import { frenchPercent, smallestSide } from '../../sim/interventions/wording/kindPhrases.ts'
import { type FaultOrRepair, wordingOfKind } from '../../sim/interventions/wording/kinds.ts'
import { formatDuration } from '../../text/durations.ts'
import { withQue } from '../../text/grammar.ts'
import type { LocalizedText } from '../../text/localizedText.ts'
import { mention, mentionAll, resolveMentions } from '../../text/mentions.ts'
import { counted, inBoth, joinPhrases } from '../../text/sentences.ts'
import { describeCauses, describeEnding, describeOwnFault } from '../causeTexts.ts'
import { badRequestsOf, type SortedRequests } from '../clients/requests.ts'
import { against, areOverdue, haveFailed, neverSent } from '../clients/texts.ts'
import type { Comparer } from '../comparer.ts'
import { type Action, isRepair } from './actions.ts'

const PHRASES_MAX = 2

/** "crash @s1 and @s2", « crash de @s1 et de @s2 ». */
export function action({ started, ended }: Action, { pattern }: Comparer): LocalizedText {
  const phrases = [
    ...describeEach(started, (fault) => describeStart(fault, pattern)),
    ...describeEach(ended, describeEnd),
  ]
  if (phrases.length <= PHRASES_MAX) return joinPhrases(phrases)
  const count = started.length + ended.length
  return { en: `${count} changes together`, fr: `${count} changements simultanés` }
}

/** The same change to several nodes is one phrase, which lists them. */
function describeEach(
  faults: readonly Intervention[],
  describe: (fault: Intervention) => LocalizedText,
): LocalizedText[] {
  const nodesOf = (fault: Intervention) => ('node' in fault && fault.kind !== 'do' ? [fault.node] : [])
  const formOf = (fault: Intervention) => describe(nodesOf(fault).length > 0 ? renameNodes(fault, () => 'node') : fault)
  const forms = [...new Map(faults.map(formOf).map((form) => [form.en, form])).values()]
  return forms.map(({ en, fr }) => {
    const nodes = [...new Set(faults.filter((fault) => formOf(fault).en === en).flatMap(nodesOf))]
    return {
      en: en.replace(/@node\b/, mentionAll(nodes).en),
      fr: fr.replace(/de @node\b/, mentionAll(nodes, 'de').fr).replace(/@node\b/, mentionAll(nodes).fr),
    }
  })
}

function describeStart(fault: Intervention, pattern: Pattern): LocalizedText {
  const own = describeOwnFault(fault, pattern)
  if (own) return own
  if (isCrash(fault)) return { en: `crash @${fault.node}`, fr: `crash de @${fault.node}` }
  if (fault.kind === 'pause') return { en: `pause @${fault.node}`, fr: `pause de @${fault.node}` }
  if (fault.kind === 'slow') return { en: `slow down @${fault.node}`, fr: `ralentissement de @${fault.node}` }
  if (fault.kind === 'drop')
    return { en: `drop ${fault.percent}% of messages`, fr: `perte de ${frenchPercent(fault.percent)} des messages` }
  if (fault.kind === 'partition') {
    const [node, ...others] = smallestSide(fault.groups)
    return others.length === 0 && fault.groups.length === 2
      ? { en: `isolate @${node}`, fr: `isolement de @${node}` }
      : { en: 'partition the network', fr: 'partition du réseau' }
  }
  const named = renameNodes(fault, mention) as FaultOrRepair
  return wordingOfKind(named).label(named)
}

/** English has the verb of the repair's button, and French a noun. */
function describeEnd(fault: Intervention): LocalizedText {
  if (isCrash(fault)) return { en: `restart @${fault.node}`, fr: `redémarrage de @${fault.node}` }
  const { en } = describeEnding(fault)
  if (fault.kind === 'pause') return { en, fr: `reprise de @${fault.node}` }
  if (fault.kind === 'traffic') return { en, fr: 'retour du trafic à la normale' }
  if (fault.kind === 'drop') return { en, fr: 'fin des pertes de messages' }
  if ('node' in fault) return { en, fr: `retour à la normale de @${fault.node}` }
  return { en, fr: fault.kind === 'partition' ? 'rétablissement du réseau' : 'rétablissement du lien' }
}

export function outage(
  kind: 'partly-down' | 'down',
  before: ImpactKind | undefined,
  { topology }: Comparer,
): LocalizedText {
  // Beside a node that is called a service, that word would be ambiguous.
  const names = resolveMentions(mentionAll(topology.nodes.map(({ id }) => id)), topology).en
  const [it, il] = /\bservice\b/i.test(names) ? ['the system', 'le système'] : ['the service', 'le service']
  const [en, fr] = kind === 'down' ? ['down', 'indisponible'] : ['partly down', 'en partie indisponible']
  if (before === kind) return { en: `${it} is still ${en}`, fr: `${il} reste ${fr}` }
  if (before === 'down') return { en: `${it} is now only ${en}`, fr: `${il} n’est plus qu’${fr}` }
  return { en: `${it} is now ${en}`, fr: `${il} est maintenant ${fr}` }
}

function after({ en, fr }: LocalizedText, delay: number | undefined): LocalizedText {
  if (delay === undefined) return { en, fr }
  return { en: `${en} after ${formatDuration(delay).en}`, fr: `${fr} après ${formatDuration(delay).fr}` }
}

export const serviceIsBack = (delay?: number) => after({ en: 'service is back', fr: 'le service a repris' }, delay)

export const caughtUp = (delay?: number) => after({ en: 'the system caught up', fr: 'le retard s’est résorbé' }, delay)

export const firstSuccess = (delay: number) =>
  after({ en: 'a request succeeded again', fr: 'une requête a de nouveau abouti' }, delay)

export function although(what: LocalizedText, state: LocalizedText): LocalizedText {
  return { en: `${what.en}, although ${state.en}`, fr: `${what.fr}, alors ${withQue(state.fr)}` }
}

/** "@s2 is still down". Null if there is no such fault, or too many for a sentence. */
export function stillActive(faults: readonly Cause[], comparer: Comparer): LocalizedText | null {
  const clause = describeCauses(faults, comparer, (verb) => `<${verb}>`)
  return (
    clause && {
      en: clause.en.replace(/<(is|are)>/g, '$1 still').replace(/<(.+?)>/g, 'still $1'),
      fr: clause.fr.replace(/<(.+?)>/g, '$1 toujours'),
    }
  )
}

/** For when `stillActive` has nothing to name. */
export function otherFaults(count: number, action: Action): LocalizedText {
  if (count > 0) return { en: `${count} earlier faults are still active`, fr: `${count} pannes sont toujours en cours` }
  return isRepair(action)
    ? { en: 'no fault is left', fr: 'il ne reste aucune panne' }
    : { en: 'no other fault is active', fr: 'aucune autre panne n’est en cours' }
}

/** For trouble that began before the action, whose figure must not pass for the action's effect. */
export function goesOn({ kind, what: { en, fr } }: Finding): LocalizedText {
  return kind === 'behind'
    ? { en: `the system is still behind (${en})`, fr: `le retard persiste (${fr})` }
    : { en: `failures go on (so far, ${en})`, fr: `les échecs continuent (jusqu’ici, ${fr})` }
}

/** "all 14 requests since then have succeeded", or "2 of 14 requests since then have failed and 3 are overdue". */
export function counts(sent: SortedRequests, control: SortedRequests, lateCount: number): LocalizedText {
  const { succeeded, failed, overdue, unsent } = sent
  const total = succeeded.length + badRequestsOf(sent).length
  const all = counted(
    total,
    ['the first request since then', `${total === 2 ? 'the first #' : 'all #'} requests since then`],
    ['la requête suivante', 'les # requêtes suivantes'],
  )
  const [first, ...others] = [
    failed.length > 0 && against(haveFailed(failed.length), control),
    overdue.length > 0 && areOverdue(overdue.length),
    unsent.length > 0 && neverSent(unsent.length),
  ].filter((part) => part !== false)
  if (!first) {
    const [en, fr] =
      total > 1
        ? [`${all.en} have succeeded`, `${all.fr} ont abouti`]
        : [`${all.en} has succeeded`, `${all.fr} a abouti`]
    if (lateCount === 0) return { en, fr }
    if (lateCount === total) return { en: `${en}, but slowly`, fr: `${fr}, mais lentement` }
    return { en: `${en}, ${lateCount} of them slowly`, fr: `${fr}, dont ${lateCount} lentement` }
  }
  const some = { en: `$& of ${total} requests since then`, fr: `$& des ${total} requêtes suivantes` }
  const subject = succeeded.length === 0 && others.length === 0 ? all : some
  return joinPhrases([
    inBoth((lang) => first[lang].replace(/^\d+/, subject[lang])),
    ...others,
    lateCount > 0 && counted(lateCount, ['# was slow', '# were slow'], ['# a été lente', '# ont été lentes']),
  ])
}
