// What each node of two-phase commit does after a crash or a timeout, given its log (Bernstein, Hadzilacos and Goodman
// 1987, §7.4).
import { logRecords } from '../../patterns/two-phase-commit/protocol/log.ts'
import { COORDINATOR } from '../../patterns/two-phase-commit/protocol/messages.ts'
import type { TwoPhaseTrace } from '../../patterns/two-phase-commit/protocol/trace.ts'
import { pick, type Random, shuffle } from '../../sim/random.ts'
import { US_PER_MS } from '../../sim/time.ts'
import type { TraceEvent } from '../../sim/trace.ts'
import { capitalize } from '../../text/grammar.ts'
import type { LocalizedText } from '../../text/localizedText.ts'
import { inBoth, joinSentences } from '../../text/sentences.ts'
import type { Kind } from '../kind.ts'
import type { Label, Option } from '../question.ts'

type Decision = 'commit' | 'abort'
type Action = Decision | 'wait'

interface Node {
  readonly id: string
  readonly log: readonly ('prepared' | Decision)[]
  /** A node that is down restarts only after the others have done what they can. */
  readonly fate: 'runs' | 'restarts' | 'down'
}

interface Facts {
  readonly isCooperative: boolean
  /** True if the coordinator has received every vote, and is about to decide. */
  readonly hasVotes: boolean
  readonly coordinator: Node
  readonly banks: readonly Node[]
}

type MistakeId =
  | 'abortsOnTimeout'
  | 'abortsOnRestart'
  | 'votesDecide'
  | 'waitsForVote'
  | 'ignoresPeers'
  | 'unvotedIsUnsure'
  | 'seesEveryLog'
  | 'crashCancelsVote'
  | 'waitsForBank'
  | 'majorityDecides'

type Trace = readonly TraceEvent<TwoPhaseTrace>[]

const BANKS = ['p1', 'p2', 'p3']

// PREPARE is sent at 120 ms, the votes at 145 ms and the decision at 170 ms. The banks ask for it at 545 and 945 ms.
// One that restarts immediately asks at 300, 700 and 1,100 ms.
const CRASH_MS = 200
const CRASH_BEFORE_DECISION_ARRIVES_MS = 180
const RESTART_MS = 300
const RECOVERY_MS = 800
const END_MS = 1200

const decisionOf = ({ log }: Node) => log.find((record) => record !== 'prepared')
const isInDoubt = ({ log }: Node) => log.at(-1) === 'prepared'
const isDown = ({ fate }: Node) => fate === 'down'

/** The logs that a bank can have, by the coordinator's. */
const BANK_LOGS: Readonly<Record<Decision | 'none', readonly Node['log'][]>> = {
  commit: [['prepared'], ['prepared', 'commit']],
  abort: [['prepared'], ['prepared', 'abort']],
  none: [['prepared'], [], ['abort']],
}

/** The coordinator keeps running, and a bank that has voted yes crashes. */
function drawCompleteVote(random: Random, fate: Node['fate'], lastLog: Node['log']): Facts {
  const banks = shuffle<Omit<Node, 'id'>>(random, [
    { log: ['prepared'], fate },
    { log: ['prepared'], fate: 'runs' },
    { log: lastLog, fate: 'runs' },
  ])
  return {
    isCooperative: random.chance(40),
    hasVotes: true,
    coordinator: { id: COORDINATOR, log: [], fate: 'runs' },
    banks: banks.map((bank, at) => ({ ...bank, id: BANKS[at] ?? '' })),
  }
}

function drawFacts(random: Random, caseId: string): Facts {
  if (caseId === 'all-yes') return drawCompleteVote(random, 'restarts', ['prepared'])
  if (caseId === 'voter-down') return drawCompleteVote(random, 'down', ['prepared'])
  if (caseId === 'one-no') return drawCompleteVote(random, 'down', ['abort'])
  const isUndecided = ['no-decision', 'missing-vote', 'not-voted'].includes(caseId)
  const decision = isUndecided ? 'none' : pick(random, ['commit', 'commit', 'commit', 'abort', 'none'] as const)
  const runs = caseId === 'missing-vote' || (caseId === 'restart' && decision !== 'none' && random.chance(30))
  // A coordinator that is running would have acted on a no.
  const possible = BANK_LOGS[decision].slice(0, caseId === 'no-decision' ? 1 : runs ? 2 : 3)
  const logs = shuffle<Node['log']>(random, [
    ['prepared'],
    pick(random, possible),
    decision === 'abort' ? ['abort'] : pick(random, possible),
  ])
  const crash = caseId === 'restart' || random.chance(60) ? pick(random, ['restarts', 'down'] as const) : 'runs'
  const fates = shuffle<Node['fate']>(random, ['runs', 'runs', crash])
  return {
    isCooperative: ['peer-knows', 'not-voted'].includes(caseId) || random.chance(40),
    hasVotes: false,
    coordinator: { id: COORDINATOR, log: decision === 'none' ? [] : [decision], fate: runs ? 'runs' : 'down' },
    banks: BANKS.map((id, at) => ({ id, log: logs[at] ?? [], fate: fates[at] ?? 'runs' })),
  }
}

/** Loses the messages that would take a node beyond its log. */
function toInterventions({ hasVotes, coordinator, banks }: Facts): string[] {
  const isDecided = coordinator.log.length > 0
  const losesVote = !hasVotes && !isDecided && !isDown(coordinator) && banks.every(isInDoubt)
  const lostVoter = banks.find(({ fate }) => fate !== 'runs') ?? banks[0]
  const crashes = [coordinator, ...banks].filter(({ fate }) => fate !== 'runs')
  const crashMs = hasVotes ? CRASH_BEFORE_DECISION_ARRIVES_MS : CRASH_MS
  return [
    ...banks.flatMap(({ id, log }) => (log[0] === 'abort' ? [`do ${id} voteAbort at 50ms`] : [])),
    'ask client transfer from=a to=b,c amount=100 at 100ms',
    ...banks.flatMap(({ id, log }) => (log.length === 0 ? [`cut ${COORDINATOR}->${id} from 110ms to 130ms`] : [])),
    ...(losesVote ? [`cut ${lostVoter?.id}->${COORDINATOR} from 140ms to 160ms`] : []),
    ...(isDecided ? banks.filter(isInDoubt).map(({ id }) => `cut ${COORDINATOR}->${id} from 160ms to 180ms`) : []),
    ...crashes.flatMap((node) => [
      `crash ${node.id} at ${node === coordinator && !isDecided ? 160 : crashMs}ms`,
      `restart ${node.id} at ${isDown(node) ? RECOVERY_MS : RESTART_MS}ms`,
    ]),
  ]
}

/**
 * A decision that is in a log could only be copied, except that a coordinator must act on it when it restarts. Banks in
 * the same position are asked about once.
 */
function askedNodes({ coordinator, banks }: Facts): Node[] {
  const positions = banks.map(({ log, fate }) => `${log} ${fate}`)
  const asked = [
    ...(decisionOf(coordinator) && !isDown(coordinator) ? [] : [coordinator]),
    ...banks.filter((bank, at) => !decisionOf(bank) && positions.indexOf(positions[at] ?? '') === at),
  ]
  return [...asked.filter((node) => !isDown(node)), ...asked.filter(isDown)]
}

const ACTIONS_BY_RECORD: Readonly<Record<string, Action>> = { prepared: 'wait', committed: 'commit', aborted: 'abort' }

/** Undefined for a bank that never hears of the transaction: in the model, it has no work to abort. */
function readAction(trace: Trace, node: Node): Action | undefined {
  const events = trace.filter(({ t }) => isDown(node) || t < RECOVERY_MS * US_PER_MS)
  if (node.id !== COORDINATOR) {
    const records = events.flatMap((event) =>
      event.type === 'disk.written' && event.node === node.id ? (logRecords.read(event.key, event.value) ?? []) : [],
    )
    return ACTIONS_BY_RECORD[records.at(-1)?.record ?? '']
  }
  const sends = (type: string) =>
    events.some(
      (event) =>
        event.type === 'message.sent' &&
        (!isDown(node) || event.t > CRASH_MS * US_PER_MS) &&
        event.from === COORDINATOR &&
        event.message.type === type,
    )
  if (sends('GLOBAL_COMMIT')) return 'commit'
  // After a restart, it only announces an abort if a bank asks.
  return sends('GLOBAL_ABORT') || isDown(node) ? 'abort' : 'wait'
}

function coordinatorAction({ hasVotes, coordinator, banks }: Facts, mistake?: MistakeId): Action {
  if (hasVotes) {
    const isYes = mistake === 'majorityDecides' || banks.every(isInDoubt)
    return isYes && mistake !== 'crashCancelsVote' ? 'commit' : 'abort'
  }
  if (mistake === 'waitsForVote' && !isDown(coordinator)) return decisionOf(coordinator) ?? 'wait'
  return decisionOf(coordinator) ?? (mistake === 'votesDecide' && banks.every(isInDoubt) ? 'commit' : 'abort')
}

/** The bank from which those in doubt can learn the outcome while the coordinator is down. */
function findInformant({ isCooperative, banks }: Facts, mistake?: MistakeId): Node | undefined {
  const peers = isCooperative && mistake !== 'ignoresPeers' ? banks.filter((bank) => !isDown(bank)) : []
  return peers.find(decisionOf) ?? peers.find(({ log }) => log.length === 0 && mistake !== 'unvotedIsUnsure')
}

function actionOf(node: Node, facts: Facts, mistake?: MistakeId): Action {
  const { coordinator, banks } = facts
  if (mistake === 'waitsForBank' && facts.hasVotes && banks.some(isDown) && !isDown(node)) return 'wait'
  if (node === coordinator) return coordinatorAction(facts, mistake)
  if (!isInDoubt(node)) return 'abort'
  if (mistake === (node.fate === 'runs' ? 'abortsOnTimeout' : 'abortsOnRestart')) return 'abort'
  if (isDown(node) && mistake === 'waitsForVote') return coordinatorAction(facts)
  if (isDown(node) || !isDown(coordinator)) return coordinatorAction(facts, mistake)
  if (mistake === 'seesEveryLog' && [coordinator, ...banks].some(decisionOf)) return coordinatorAction(facts)
  const informant = findInformant(facts, mistake)
  return informant ? (decisionOf(informant) ?? 'abort') : 'wait'
}

function nameOf({ id }: Node): LocalizedText {
  if (id === COORDINATOR) return { en: 'the coordinator', fr: 'le coordinateur' }
  const letter = 'ABC'[BANKS.indexOf(id)]
  return { en: `Bank ${letter}`, fr: `la banque ${letter}` }
}

const titleOf = (node: Node) => inBoth((lang) => capitalize(nameOf(node)[lang].replace(/^(the|le|la) /, '')))

const KEEPS_RUNNING = { en: 'Keeps running', fr: 'Reste en marche' }

function describeFate(node: Node, { hasVotes }: Facts): LocalizedText {
  if (isDown(node)) return { en: 'Has a long outage', fr: 'Subit une longue panne' }
  if (node.fate === 'restarts') return { en: 'Crashes, and restarts immediately', fr: 'Plante, et redémarre aussitôt' }
  if (hasVotes)
    return node.id === COORDINATOR
      ? { en: 'Has received every vote, and keeps running', fr: 'A reçu tous les votes, et reste en marche' }
      : KEEPS_RUNNING
  if (isInDoubt(node)) return { en: 'Times out waiting for the decision', fr: 'Timeout en attendant la décision' }
  if (decisionOf(node)) return KEEPS_RUNNING
  return node.id === COORDINATOR
    ? { en: 'Times out waiting for a vote', fr: 'Timeout en attendant un vote' }
    : { en: 'Times out waiting for PREPARE', fr: 'Timeout en attendant PREPARE' }
}

function labelOf(node: Node, facts: Facts): Label {
  const { en, fr } = titleOf(node)
  if (isDown(node)) return { en: `${en}, after the outage`, fr: `${fr}, après la panne` }
  return countOutages(facts) > 0 ? { en: `${en}, during the outage`, fr: `${fr}, pendant la panne` } : { en, fr }
}

const countOutages = ({ coordinator, banks }: Facts) => [coordinator, ...banks].filter(isDown).length

const ACTIONS: readonly Option[] = [
  { value: 'commit', label: { en: 'Commits', fr: 'Valide' } },
  { value: 'abort', label: { en: 'Aborts', fr: 'Annule' } },
  { value: 'wait', label: { en: 'Keeps waiting', fr: 'Reste en attente' } },
]

const VERBS = { commit: { en: 'commits', fr: 'valide' }, abort: { en: 'aborts', fr: 'annule' } }

function explainCoordinator({ hasVotes, coordinator, banks }: Facts): LocalizedText {
  if (hasVotes)
    return banks.every(isInDoubt)
      ? {
          en: 'Every bank has voted yes, so the coordinator logs “commit”. It resends that decision until the bank that crashed acknowledges it.',
          fr: 'Toutes les banques ont voté oui : le coordinateur journalise donc « commit ». Il renvoie cette décision jusqu’à ce que la banque qui a planté l’acquitte.',
        }
      : {
          en: 'The bank that has logged “abort” voted no, so the coordinator aborts.',
          fr: 'La banque qui a journalisé « abort » a voté non : le coordinateur annule donc.',
        }
  const decision = decisionOf(coordinator)
  if (decision)
    return {
      en: `After the outage, the coordinator finds “${decision}” in its log. That decision is final, so it sends it again.`,
      fr: `Après la panne, le coordinateur trouve « ${decision} » dans son journal. Cette décision est définitive : il la renvoie.`,
    }
  return isDown(coordinator)
    ? {
        en: 'After the outage, the coordinator finds no decision in its log. No bank can have committed, so it aborts, and says so to any bank that asks.',
        fr: 'Après la panne, le coordinateur ne trouve aucune décision dans son journal. Aucune banque n’a donc pu valider : il annule, et le dit à celles qui l’interrogent.',
      }
    : {
        en: 'The coordinator lacks a vote, so it may not commit. It has not decided yet, so it is free to abort, and does.',
        fr: 'Il manque un vote au coordinateur, qui ne peut donc pas valider. Comme il n’a encore rien décidé, il peut annuler, et c’est ce qu’il fait.',
      }
}

/** How a bank in doubt learns the outcome, or why it cannot. */
function explainInquiry(bank: Node, facts: Facts): LocalizedText {
  const action = actionOf(bank, facts)
  if (action === 'wait')
    return facts.isCooperative
      ? {
          en: 'The coordinator is down, and every bank that is running is in doubt. So it is blocked, and keeps its locks.',
          fr: 'Le coordinateur est en panne, et toutes les banques en marche sont dans l’incertitude. Elle reste donc en attente, avec ses verrous.',
        }
      : {
          en: 'It can only ask the coordinator, which is down. So it is blocked, and keeps its locks.',
          fr: 'Elle ne peut interroger que le coordinateur, qui est en panne. Elle reste donc en attente, avec ses verrous.',
        }
  const informant = isDown(facts.coordinator) && !isDown(bank) ? findInformant(facts) : undefined
  const [source, verb] = [nameOf(informant ?? facts.coordinator), VERBS[action]]
  if (isDown(bank))
    return {
      en: `After the outage, it gets the decision from the coordinator, and ${verb.en}.`,
      fr: `Après la panne, elle obtient la décision du coordinateur, et ${verb.fr}.`,
    }
  if (informant?.log.length === 0)
    return {
      en: `It asks ${source.en}, which has not voted, and therefore aborts. It can then abort too.`,
      fr: `Elle interroge ${source.fr}, qui annule, puisqu’elle n’a pas voté. Elle peut alors en faire autant.`,
    }
  return {
    en: `It learns the outcome from ${source.en}, and ${verb.en}.`,
    fr: `Elle apprend l’issue par ${source.fr}, et ${verb.fr}.`,
  }
}

function explainBank(bank: Node, facts: Facts): LocalizedText {
  const name = inBoth((lang) => capitalize(nameOf(bank)[lang]))
  if (!isInDoubt(bank))
    return {
      en: `${name.en} has not voted, so the transaction cannot have committed. It aborts.`,
      fr: `${name.fr} n’a pas voté : la transaction n’a donc pas pu être validée. Elle annule.`,
    }
  const promise =
    bank.fate === 'runs'
      ? {
          en: `${name.en} has voted yes, so it may not decide alone.`,
          fr: `${name.fr} a voté oui, et ne peut donc plus décider seule.`,
        }
      : {
          en: `${name.en} finds “prepared” in its log when it restarts, so it may not decide alone.`,
          fr: `${name.fr} trouve « prepared » dans son journal en redémarrant, et ne peut donc pas décider seule.`,
        }
  return joinSentences([promise, explainInquiry(bank, facts)])
}

export const decisions: Kind<Facts, MistakeId> = {
  cases: {
    // Most of the other cases end in an abort.
    timeout: { catches: 'abortsOnTimeout', draws: 2, fits: (_, key) => key.includes('wait') },
    restart: { catches: 'abortsOnRestart', draws: 2 },
    'no-decision': { catches: 'votesDecide' },
    'missing-vote': { catches: 'waitsForVote' },
    'peer-knows': { catches: 'ignoresPeers', fits: ({ banks }) => banks.every(({ log }) => log.length > 0) },
    'not-voted': { catches: 'unvotedIsUnsure' },
    'all-yes': { catches: 'crashCancelsVote' },
    'voter-down': { catches: 'waitsForBank' },
    'one-no': { catches: 'majorityDecides' },
  },
  corrections: {
    abortsOnTimeout: {
      en: 'A bank that has voted yes may not abort on its own, because the coordinator may have decided to commit.',
      fr: 'Une banque qui a voté oui ne peut pas annuler seule, car le coordinateur a peut-être décidé de valider.',
    },
    abortsOnRestart: {
      en: 'A yes vote survives a crash: the bank must still find out the decision, and follow it.',
      fr: 'Un vote oui survit à un crash : la banque doit toujours obtenir la décision, et s’y conformer.',
    },
    votesDecide: {
      en: 'Yes votes are not enough. A transaction commits only when the coordinator logs that decision.',
      fr: 'Les votes oui ne suffisent pas. Une transaction n’est validée que lorsque le coordinateur journalise cette décision.',
    },
    waitsForVote: {
      en: 'The coordinator is never in doubt. Until it has decided, it can abort.',
      fr: 'Le coordinateur n’est jamais dans l’incertitude. Tant qu’il n’a pas décidé, il peut annuler.',
    },
    unvotedIsUnsure: {
      en: 'A bank that has not voted can abort, and then the banks that ask it can abort too.',
      fr: 'Une banque qui n’a pas voté peut annuler, et celles qui l’interrogent peuvent alors en faire autant.',
    },
    ignoresPeers: {
      en: 'With cooperative termination, one running bank that knows the outcome is enough.',
      fr: 'Avec la terminaison coopérative, il suffit qu’une banque en marche connaisse l’issue.',
    },
    seesEveryLog: {
      en: 'A bank cannot read the other logs. It knows only what the nodes that it can ask tell it.',
      fr: 'Une banque ne lit pas les autres journaux. Elle ne sait que ce que lui disent les nœuds qu’elle peut interroger.',
    },
    crashCancelsVote: {
      en: 'A crash does not withdraw a yes vote. The bank has logged it, and can still commit after it restarts.',
      fr: 'Un crash ne retire pas un vote oui. La banque l’a journalisé, et pourra encore valider après son redémarrage.',
    },
    waitsForBank: {
      en: 'Once the coordinator has every vote, it decides without waiting for a bank that is down.',
      fr: 'Dès qu’il a tous les votes, le coordinateur décide sans attendre une banque en panne.',
    },
    majorityDecides: {
      en: 'A majority is not enough. A single no aborts the transaction.',
      fr: 'Une majorité ne suffit pas. Un seul non annule la transaction.',
    },
  },
  figure: 'speed=0.07&height=400,520&hide=queues',

  observe(random, simulate, caseId) {
    const facts = drawFacts(random, caseId)
    const script = {
      variant: 'presumed-nothing',
      parameters: { requestRate: 0, jitter: 0, cooperativeTermination: facts.isCooperative },
      untilMs: 2000,
      interventions: toInterventions(facts),
    }
    const trace = simulate<TwoPhaseTrace>(script)
    const asked = askedNodes(facts)
    const key = asked.flatMap((node) => readAction(trace, node) ?? [])
    if (asked.length < 2 || key.length < asked.length) return []
    return [{ facts, key, script, fromMs: 110, toMs: countOutages(facts) > 0 ? END_MS : RECOVERY_MS }]
  },

  ask: (facts) => ({
    prompt: { en: 'What do the nodes do with the transaction?', fr: 'Que font les nœuds dans cette situation ?' },
    setting: joinSentences([
      {
        en: 'A two-phase commit among three banks is interrupted. The table gives each node’s log, and what happens to it next.',
        fr: 'Une validation en deux phases entre trois banques est interrompue. Le tableau donne le journal de chaque nœud, et ce qui lui arrive ensuite.',
      },
      facts.isCooperative
        ? {
            en: 'The banks use cooperative termination, so they can contact each other.',
            fr: 'Les banques utilisent la terminaison coopérative, et peuvent donc se contacter.',
          }
        : { en: 'The banks cannot contact each other.', fr: 'Les banques ne peuvent pas se contacter.' },
      countOutages(facts) > 1 && { en: 'The two outages end together.', fr: 'Les deux pannes prennent fin ensemble.' },
    ]),
    given: {
      type: 'table',
      head: [
        { en: 'Node', fr: 'Nœud' },
        { en: 'Log', fr: 'Journal' },
        { en: 'Next', fr: 'Ensuite' },
      ],
      rows: [facts.coordinator, ...facts.banks].map((node) => [
        titleOf(node),
        node.log.join(', ') || { en: 'empty', fr: 'vide' },
        describeFate(node, facts),
      ]),
    },
    convention: {
      en: 'A bank logs “prepared” before voting yes. The coordinator logs only its decision, and never asks for a vote twice. No earlier message is still in transit, and no new one is lost. Say what a node ends up doing, after any exchange of messages.',
      fr: 'Une banque journalise « prepared » avant de voter oui. Le coordinateur ne journalise que sa décision, et ne redemande jamais un vote. Aucun ancien message n’est en transit, et aucun nouveau ne se perd. Indiquez ce que le nœud finit par faire, après d’éventuels échanges.',
    },
    fields: askedNodes(facts).map((node) => ({
      type: 'choice',
      label: labelOf(node, facts),
      options: ACTIONS,
      ...(decisionOf(node) && { isCopied: true }),
    })),
  }),

  solve: (facts, mistake) => askedNodes(facts).map((node) => actionOf(node, facts, mistake)),

  explain: (facts) =>
    askedNodes(facts).map((node) =>
      node === facts.coordinator ? explainCoordinator(facts) : explainBank(node, facts),
    ),

  describeReplay: () => ({
    en: 'The transfer gets as far as these logs, and the nodes then do what they can to finish it.',
    fr: 'Le virement avance jusqu’à ces journaux, puis les nœuds font ce qu’ils peuvent pour le terminer.',
  }),
}
