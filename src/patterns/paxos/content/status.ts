// The status: whether a proposer can still reach a majority of the acceptors, what is chosen, and who knows it.
import type { Present, Status, StatusRules } from '../../../pattern-api/status.ts'
import { strainStatus } from '../../../pattern-parts/status/formulas.ts'
import { describeMissing, describeOut, membersOf } from '../../../pattern-parts/status/obstacles.ts'
import { describeTooFew } from '../../../pattern-parts/status/quorum.ts'
import { say } from '../../../pattern-parts/status/say.ts'
import { findStrain, STRAINS } from '../../../pattern-parts/status/strain.ts'
import type { LocalizedText } from '../../../text/localizedText.ts'
import { counted } from '../../../text/sentences.ts'
import { type History, historyFold } from '../claims/history.ts'
import { type PaxosSettings, phaseMs } from '../parameters.ts'
import { LEARNED_KEY } from '../protocol/learner.ts'
import { LEARNER, majorityOf } from '../protocol/messages.ts'
import type { PaxosTrace } from '../protocol/trace.ts'

type Now = Present<History, PaxosTrace>

const ACCEPTORS = { en: 'acceptors', fr: 'accepteurs' }
const PROPOSERS = { en: 'proposers', fr: 'proposants' }
/** No message is resent within a ballot, so from this loss on, few ballots finish. */
const HEAVY_LOSS_PERCENT = 30

export function statusRules(settings: PaxosSettings): StatusRules<History, PaxosTrace> {
  return {
    fold: historyFold(settings),
    examines: [...STRAINS, 'duplicate', 'skew'],
    // A proposer never gives up, so a request only fails if the proposer is busy with another.
    markOf: ({ completed }) => (completed.outcome === 'fail' ? 'refused' : undefined),
    status: (present) =>
      findTrouble(present, settings) ?? findUninformedLearner(present, settings) ?? withMajority(present, settings),
  }
}

const acceptorsOf = (present: Now, proposer: string) =>
  membersOf(present, 'acceptor').filter((acceptor) => present.canTalk(proposer, acceptor))

function describeChoice({ folded }: Now): LocalizedText {
  const [first, second] = folded.votes.chosen.map(({ value }) => String(value))
  if (first === undefined) return { en: 'No value is chosen yet.', fr: 'Aucune valeur n’est encore choisie.' }
  if (second === undefined) return { en: `The value ${first} is chosen.`, fr: `La valeur ${first} est choisie.` }
  return {
    en: `Two values are chosen, ${first} and ${second}.`,
    fr: `Deux valeurs sont choisies, ${first} et ${second}.`,
  }
}

function findTrouble(present: Now, settings: PaxosSettings): Status | undefined {
  const { nodes, folded, isRunning } = present
  const proposers = membersOf(present, 'proposer')
  const needed = majorityOf(settings.acceptors)
  const choice = describeChoice(present)
  const most = Math.max(...proposers.map((proposer) => acceptorsOf(present, proposer).length))
  if (most < needed) {
    const acceptors = membersOf(present, 'acceptor')
    const votes = counted(needed, ['# vote', '# votes'], ['# vote', '# votes'])
    const { en, fr } =
      acceptors.length > 1 ? describeTooFew(present, acceptors, most, ACCEPTORS) : describeOut(present, 'a1')
    return say(
      'stopped',
      `${en}, and a ballot needs ${votes.en}. ${choice.en}`,
      `${fr}, et un scrutin exige ${votes.fr}. ${choice.fr}`,
    )
  }
  if (settings.timeout <= phaseMs(settings))
    return say(
      null,
      `The acceptors’ responses can arrive after the timeout, so ballots may keep failing. ${choice.en}`,
      `Les réponses des accepteurs peuvent arriver après le timeout, et faire échouer tous les scrutins. ${choice.fr}`,
    )
  const busy = proposers.filter((proposer) => isRunning(proposer) && nodes[proposer]?.state !== 'idle')
  if (!settings.randomBackoff && busy.length > 1)
    return say(
      null,
      `${busy.length} proposers are competing. Without randomized backoff, they may keep preempting each other’s ballots.`,
      `${busy.length} proposants sont en concurrence. Sans backoff aléatoire, ils risquent de s’interrompre l’un l’autre sans fin.`,
    )
  const stranded = proposers.find(
    (proposer) => nodes[proposer]?.status !== 'crashed' && acceptorsOf(present, proposer).length < needed,
  )
  if (stranded) {
    const [en, fr] = isRunning(stranded)
      ? ['cannot reach a majority', 'ne peut pas joindre une majorité']
      : ['is paused', 'est en pause']
    return say(
      'partly-down',
      `@${stranded} ${en}, so its proposals wait. Another proposer can run ballots. ${choice.en}`,
      `@${stranded} ${fr}\u00a0: ses propositions attendent, mais un autre peut mener des scrutins. ${choice.fr}`,
    )
  }
  if (folded.votes.chosen.length > 1)
    return say(
      'degraded',
      `${choice.en} Ballots still succeed, but the nodes may disagree on the outcome.`,
      `${choice.fr} Les scrutins aboutissent encore, mais les nœuds peuvent être en désaccord sur le résultat.`,
    )
  return undefined
}

function findUninformedLearner(present: Now, { acceptors }: PaxosSettings): Status | undefined {
  const { folded, nodes, flights, canSend } = present
  const [chosen] = folded.votes.chosen
  if (!chosen || nodes[LEARNER]?.disk[LEARNED_KEY]) return undefined
  const needed = majorityOf(acceptors)
  if (membersOf(present, 'acceptor').filter((acceptor) => canSend(acceptor, LEARNER)).length < needed) {
    const { en, fr } = describeOut(present, LEARNER)
    return say(
      'behind',
      `${en}, and does not know that the value ${chosen.value} is chosen.`,
      `${fr} et ignore que la valeur ${chosen.value} est choisie.`,
    )
  }
  if (folded.bestTally.length >= needed || [...flights.values()].some(({ to }) => to === LEARNER)) return undefined
  return say(
    'behind',
    `The value ${chosen.value} is chosen, but @learner has missed the votes, and must wait for another ballot.`,
    `La valeur ${chosen.value} est choisie, mais @learner a manqué les votes et doit attendre un autre scrutin.`,
  )
}

function withMajority(present: Now, settings: PaxosSettings): Status {
  const strain = findStrain(present, membersOf(present, 'proposer', 'acceptor'))
  const tolerated = findToleratedFault(present, settings)
  if (strain) {
    const isNearTimeout = phaseMs(settings) + 2 * strain.delayMs >= settings.timeout
    return strainStatus(strain, isNearTimeout || strain.lossPercent >= HEAVY_LOSS_PERCENT, tolerated?.out)
  }
  const choice = describeChoice(present)
  if (tolerated) {
    const { out, rule } = tolerated
    return say('working', `${out.en}, but ${rule.en}. ${choice.en}`, `${out.fr}, mais ${rule.fr}. ${choice.fr}`)
  }
  if (present.folded.votes.chosen.length > 0 && !(settings.adoptValue && settings.persistAcceptor))
    return say(
      'working',
      `${choice.en} With a safeguard off, a later ballot could choose another.`,
      `${choice.fr} Comme une protection est désactivée, un autre scrutin pourrait en choisir une seconde.`,
    )
  const needed = majorityOf(settings.acceptors)
  return say(
    'working',
    `${choice.en} Every acceptor is running, and a ballot needs ${needed} of ${settings.acceptors}.`,
    `${choice.fr} Tous les accepteurs sont en marche, et un scrutin en exige ${needed} sur ${settings.acceptors}.`,
  )
}

function findToleratedFault(present: Now, settings: PaxosSettings) {
  const { isRunning, canTalk } = present
  const [proposers, acceptors] = [membersOf(present, 'proposer'), membersOf(present, 'acceptor')]
  const missing = acceptors.filter((id) => !proposers.some((proposer) => canTalk(proposer, id)))
  const needed = majorityOf(settings.acceptors)
  if (missing.length > 0)
    return {
      out: describeMissing(present, missing, acceptors.length, ACCEPTORS),
      rule: { en: `a ballot needs only ${needed} acceptors`, fr: `${needed} accepteurs suffisent pour un scrutin` },
    }
  const down = proposers.filter((id) => !isRunning(id))
  if (down.length > 0)
    return {
      out: describeMissing(present, down, proposers.length, PROPOSERS),
      rule: { en: 'any proposer can run a ballot', fr: 'n’importe quel proposant peut mener un scrutin' },
    }
  if (acceptors.some((id) => present.canSend(id, LEARNER))) return undefined
  return {
    out: describeOut(present, LEARNER),
    rule: { en: 'only the acceptors vote', fr: 'seuls les accepteurs votent' },
  }
}
