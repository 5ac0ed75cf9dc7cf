// The status: whether a proposer can still reach a majority of the acceptors, what is chosen, and who knows it.

import { aboutLinks } from '../../../pattern-api/faultClauses.ts'
import { counting, say, tolerating } from '../../../pattern-api/say.ts'
import type { Present, Ruling, Status, StatusRules } from '../../../pattern-api/status.ts'
import { NOT_READ_YET } from '../../../pattern-parts/status/damageFold.ts'
import { describeMissing, describeOut, membersOf } from '../../../pattern-parts/status/obstacles.ts'
import { describeTooFew, promptPeers } from '../../../pattern-parts/status/quorum.ts'
import { describeStrain, findStrain, STRAINS } from '../../../pattern-parts/status/strain.ts'
import type { InterventionKind } from '../../../sim/intervention.ts'
import type { LocalizedText } from '../../../text/localizedText.ts'
import { counted, joinSentences } from '../../../text/sentences.ts'
import { type History, historyFold } from '../claims/history.ts'
import type { PaxosSettings } from '../parameters.ts'
import { STATE_KEY } from '../protocol/acceptor.ts'
import { LEARNED_KEY } from '../protocol/learner.ts'
import { LEARNER, majorityOf } from '../protocol/messages.ts'
import type { PaxosTrace } from '../protocol/trace.ts'

type Now = Present<History, PaxosTrace>

const ACCEPTORS = { en: 'acceptors', fr: 'accepteurs' }
const PROPOSERS = { en: 'proposers', fr: 'proposants' }
/** A duel rarely takes this many ballots. */
const MANY_BALLOTS = 6
const ONLY_RETRIES = {
  en: 'Paxos only uses clocks to decide when to retry',
  fr: 'Paxos n’utilise les horloges que pour décider quand réessayer',
}
const IN_TIME = {
  en: 'Each phase needs a majority to reply in time.',
  fr: 'À chaque phase, une majorité doit répondre à temps.',
}
const ONLY_ACCEPTORS = { en: 'only the acceptors vote', fr: 'seuls les accepteurs votent' }
const REASONS: Partial<Record<InterventionKind, LocalizedText>> = {
  duplicate: { en: 'each acceptor’s vote counts only once', fr: 'le vote de chaque accepteur ne compte qu’une fois' },
  skew: ONLY_RETRIES,
  drift: ONLY_RETRIES,
}

export function statusRules(settings: PaxosSettings): StatusRules<History, PaxosTrace> {
  return {
    fold: historyFold(settings),
    examines: STRAINS,
    absorbs: (kind, node = '', present) => REASONS[kind] ?? findDiskReason(kind, node, present),
    findLoss({ folded }) {
      const [first, second] = folded.votes.chosen.map(({ value }) => value)
      if (second === undefined) return undefined
      return {
        en: `two values are chosen, ${first} and ${second}`,
        fr: `deux valeurs sont choisies, ${first} et ${second}`,
      }
    },
    // A proposer never gives up, so a request only fails if the proposer is busy with another.
    markOf: ({ completed }) => (completed.outcome === 'fail' ? 'refused' : undefined),
    status: (present) =>
      findNoChoice(present, settings) ??
      findSlowBallots(present, settings) ??
      findForgetfulAcceptor(present) ??
      findUninformedLearner(present, settings) ??
      withMajority(present, settings),
  }
}

const acceptorsOf = (present: Now, proposer: string) =>
  membersOf(present, 'acceptor').filter((acceptor) => present.canTalk(proposer, acceptor))

function findDiskReason(kind: InterventionKind, node: string, { nodes, folded }: Now): LocalizedText | undefined {
  if ((kind !== 'diskLose' && kind !== 'diskCorrupt') || folded.lastAccepted[node] === undefined) return undefined
  if (nodes[node]?.disk[STATE_KEY]?.corrupted !== false) return NOT_READ_YET
  return { en: `@${node} has since voted in another ballot`, fr: `@${node} a voté depuis dans un autre scrutin` }
}

/** Says nothing if two values are chosen, since that is the loss. */
function describeChoice({ folded }: Now): LocalizedText | undefined {
  const [first, second] = folded.votes.chosen.map(({ value }) => String(value))
  if (first === undefined) return { en: 'No value is chosen yet.', fr: 'Aucune valeur n’est encore choisie.' }
  return second ? undefined : { en: `The value ${first} is chosen.`, fr: `La valeur ${first} est choisie.` }
}

/** Ends a status with the value that is chosen, if there is room. */
function withChoice(present: Now, status: Status): Ruling {
  const mechanism = describeChoice(present)
  return mechanism ? { ...status, mechanism } : status
}

function findNoChoice(present: Now, settings: PaxosSettings): Ruling | undefined {
  const { nodes, isRunning } = present
  const proposers = membersOf(present, 'proposer')
  const needed = majorityOf(settings.acceptors)
  const most = Math.max(...proposers.map((proposer) => acceptorsOf(present, proposer).length))
  if (most < needed) {
    const acceptors = membersOf(present, 'acceptor')
    const votes = counted(needed, ['# vote', '# votes'], ['# vote', '# votes'])
    const { en, fr } =
      acceptors.length > 1 ? describeTooFew(present, acceptors, most, ACCEPTORS) : describeOut(present, 'a1')
    const status = say('stopped', `${en}, and a ballot needs ${votes.en}.`, `${fr}, et un scrutin exige ${votes.fr}.`)
    return withChoice(present, status)
  }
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
  if (!stranded) return undefined
  const [en, fr] = isRunning(stranded)
    ? ['cannot reach a majority', 'ne peut pas joindre une majorité']
    : ['is paused', 'est en pause']
  const status = say(
    findStrain(present, membersOf(present, 'proposer', 'acceptor')) ? null : 'partly-down',
    `@${stranded} ${en}, so its proposals wait. Another proposer can run ballots.`,
    `@${stranded} ${fr}\u00a0: ses propositions attendent, mais un autre peut mener des scrutins.`,
  )
  return withChoice(present, status)
}

function findSlowBallots(present: Now, settings: PaxosSettings): Ruling | undefined {
  const [proposers, acceptors] = [membersOf(present, 'proposer'), membersOf(present, 'acceptor')]
  const needed = majorityOf(settings.acceptors)
  const [longest] = Object.entries(present.folded.requests)
    .filter(([, { result }]) => result === null)
    .sort(([, a], [, b]) => b.ballotCount - a.ballotCount)
  const [proposer, { ballotCount }] = longest ?? ['', { ballotCount: 0 }]
  const retries = {
    en: `@${proposer} has tried ${ballotCount} ballots for one proposal.`,
    fr: `@${proposer} en est à ${ballotCount} scrutins pour une même proposition.`,
  }
  const strain = findStrain(present, [...proposers, ...acceptors])
  const hasSuccess = Object.values(present.folded.requests).some(({ result }) => result !== null)
  const isHeldUp = (id: string) => present.isRunning(id) && promptPeers(present, id, acceptors).length < needed
  if (!strain || !proposers.some(isHeldUp))
    return ballotCount >= MANY_BALLOTS && !hasSuccess ? withChoice(present, { level: null, says: retries }) : undefined
  return counting(
    describeStrain(strain, findToleratedFault(present, settings)?.out),
    ballotCount > 1 ? retries : IN_TIME,
  )
}

function findForgetfulAcceptor(present: Now): Ruling | undefined {
  const { folded, nodes, isRunning } = present
  const [acceptor, value] =
    Object.entries(folded.lastAccepted).find(([id]) => isRunning(id) && nodes[id]?.state !== 'accepted') ?? []
  if (!acceptor) return undefined
  const status = say(
    'behind',
    `@${acceptor} has forgotten that it accepted ${value}, and has no value until it votes again.`,
    `@${acceptor} a oublié qu’il avait accepté ${value}, et reste sans valeur jusqu’à son prochain vote.`,
  )
  return withChoice(present, status)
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

function withMajority(present: Now, settings: PaxosSettings): Ruling {
  const strain = findStrain(present, membersOf(present, 'proposer', 'acceptor', 'learner'))
  const tolerated = findToleratedFault(present, settings)
  const needed = majorityOf(settings.acceptors)
  if (strain) {
    const fastest = {
      en: `a ballot needs only the fastest ${needed} acceptors`,
      fr: `les ${needed} accepteurs les plus rapides suffisent pour un scrutin`,
    }
    const enough = { en: 'a majority is enough', fr: 'une majorité suffit' }
    const alone = findStrain(present, membersOf(present, 'proposer', 'acceptor')) ? fastest : ONLY_ACCEPTORS
    const reason = tolerated || strain.clause === strain.brief ? enough : alone
    return withChoice(present, tolerating(describeStrain(strain, tolerated?.out), reason))
  }
  if (tolerated) return withChoice(present, tolerating(tolerated.out, tolerated.rule))
  const rule =
    present.folded.votes.chosen.length === 1 && !(settings.adoptValue && settings.persistAcceptor)
      ? {
          en: 'With a safeguard off, a later ballot could choose another.',
          fr: 'Comme une protection est désactivée, un autre scrutin pourrait en choisir une seconde.',
        }
      : {
          en: `Every acceptor is running, and a ballot needs ${needed} of ${settings.acceptors}.`,
          fr: `Tous les accepteurs sont en marche, et un scrutin en exige ${needed} sur ${settings.acceptors}.`,
        }
  return { level: 'working', says: joinSentences([describeChoice(present), rule]) }
}

function findToleratedFault(present: Now, settings: PaxosSettings) {
  const { isRunning, canTalk } = present
  const [proposers, acceptors] = [membersOf(present, 'proposer'), membersOf(present, 'acceptor')]
  const missing = acceptors.filter((id) => !proposers.some((proposer) => canTalk(proposer, id)))
  const needed = majorityOf(settings.acceptors)
  const majority = {
    en: `a ballot needs only ${needed} acceptors`,
    fr: `${needed} accepteurs suffisent pour un scrutin`,
  }
  if (missing.length > 0) return { out: describeMissing(present, missing, acceptors.length, ACCEPTORS), rule: majority }
  const down = proposers.filter((id) => !isRunning(id))
  if (down.length > 0)
    return {
      out: describeMissing(present, down, proposers.length, PROPOSERS),
      rule: { en: 'any proposer can run a ballot', fr: 'n’importe quel proposant peut mener un scrutin' },
    }
  if (!acceptors.some((id) => present.canSend(id, LEARNER)))
    return { out: describeOut(present, LEARNER), rule: ONLY_ACCEPTORS }
  const [cut] = present.faults.cuts
  return cut && { out: aboutLinks(cut, ['is cut', 'are cut'], ['est coupé', 'sont coupés']), rule: majority }
}
