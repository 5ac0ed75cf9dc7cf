// The status: what the loyal generals decide, given the traitors and the messages that cannot arrive.

import { describeFault } from '../../../pattern-api/faultClauses.ts'
import { joinClauses } from '../../../pattern-api/joinClauses.ts'
import { explain, formatMs, type Outlook, say, tolerating } from '../../../pattern-api/say.ts'
import type { Ruling, StatusRules } from '../../../pattern-api/status.ts'
import { absorbing } from '../../../pattern-parts/status/absorbed.ts'
import { describeCut, describeMissing, describeOut } from '../../../pattern-parts/status/obstacles.ts'
import { largestGroup } from '../../../pattern-parts/status/quorum.ts'
import { describeStrain, findStrain, STRAINS } from '../../../pattern-parts/status/strain.ts'
import type { NodeSnapshot } from '../../../sim/replay/nodeSnapshot.ts'
import type { LocalizedText } from '../../../text/localizedText.ts'
import { counted, joinPhrases } from '../../../text/sentences.ts'
import { type ByzantineSettings, generalsOf, quorumOf, ROUND_MS } from '../parameters.ts'
import { generalFields } from '../protocol/general.ts'
import { type ByzantineTrace, COMMANDER, TREASON_KEY, treasonRecord } from '../protocol/trace.ts'
import { type Army, forecastOral, forecastPbft } from './forecast.ts'
import { countFollowers, type Orders, ordersFold } from './recentOrders.ts'

const GENERALS = { en: 'generals', fr: 'généraux' }
const NO_DEADLINE = {
  en: 'a decision waits for votes, and not for a deadline',
  fr: 'une décision attend des votes, et non une échéance',
}
const ENOUGH_VOTES = { en: 'enough votes still arrive in time', fr: 'assez de votes arrivent encore à temps' }
const LUCKY = {
  en: 'So far, enough votes have arrived for every order.',
  fr: 'Jusqu’ici, assez de votes sont arrivés pour chaque ordre.',
}
const IN_MEMORY = { en: 'a general keeps its votes in memory', fr: 'un général garde ses votes en mémoire' }
const DECIDE = {
  attack: { en: 'attack', fr: 'attaquent' },
  retreat: { en: 'retreat', fr: 'battent en retraite' },
}

/** The disk comes first, because a general's fields change only after the sync, and vanish when it crashes. */
const treasonIn = (node: NodeSnapshot | undefined) =>
  treasonRecord.read(TREASON_KEY, node?.disk[TREASON_KEY]?.value)?.treason ?? generalFields.of(node).treason ?? null

export function statusRules(settings: ByzantineSettings, variant: string): StatusRules<Orders, ByzantineTrace> {
  const generals = generalsOf(settings, variant)
  return {
    fold: ordersFold,
    examines: [...STRAINS, 'skew', 'drift'],
    absorbs: absorbing({
      duplicate: {
        en: 'only a general’s first vote on an order counts',
        fr: 'seul le premier vote d’un général sur un ordre compte',
      },
      ...(variant === 'pbft' ? { skew: NO_DEADLINE } : { diskFull: IN_MEMORY }),
    }),
    status: (present) =>
      statusOf({ ...present, settings, generals, treasonOf: (id) => treasonIn(present.nodes[id]) }, variant),
  }
}

function statusOf(army: Army, variant: string): Ruling {
  const { generals, settings, isRunning, treasonOf } = army
  const isPbft = variant === 'pbft'
  if (!isRunning(COMMANDER)) {
    const { en, fr } = describeOut(army, COMMANDER)
    return isPbft
      ? say(
          'stopped',
          `${en}, and this model has no view change to replace it, so nothing is decided.`,
          `${fr}, et ce modèle n’a pas de changement de vue pour le remplacer\u00a0: rien n’est décidé.`,
        )
      : say(
          'stopped',
          `${en} and gives no order. A missing order counts as “retreat”.`,
          `${fr} et ne donne aucun ordre. Un ordre manquant compte pour «\u00a0retraite\u00a0».`,
        )
  }
  const loyal = generals.filter((id) => isRunning(id) && !treasonOf(id) && (isPbft || id !== COMMANDER))
  const [traitors, silences] = [describeTraitors(army), listSilences(army)]
  const causes = [traitors, ...silences].filter(Boolean).slice(0, 2)
  const strain = findStrain(army, generals)
  /** Continues the sentence that starts with the cause. */
  const saying = (level: Outlook, en: string, fr: string, cause = joinPhrases(causes)) =>
    say(level, `${cause.en}${en}`, `${cause.fr}${fr}`)
  if (loyal.length === 0)
    return saying(
      'stopped',
      ', so no loyal general is left to decide.',
      '\u00a0: il ne reste aucun général loyal pour décider.',
    )
  const forecast = isPbft ? forecastPbft : forecastOral
  const decisions = loyal.map((id) => forecast(army, id))
  const decided = decisions.filter((order) => order !== null)
  const quorum = quorumOf(settings)
  const [first] = decided
  if (!first)
    return saying(
      'stopped',
      `, so no loyal general gets the ${quorum} matching votes it needs.`,
      `\u00a0: aucun général loyal n’obtient les ${quorum} votes concordants requis.`,
    )

  const wrong = treasonOf(COMMANDER) ? 0 : decided.filter((order) => order !== settings.order).length
  const isSplit = decided.some((order) => order !== first)
  const canSend = (from: string, to: string) =>
    army.canSend(from, to) &&
    !findStrain(army, [
      [from, from],
      [from, to],
    ])
  const isAtStake = strain && loyal.some((id, index) => forecast({ ...army, canSend }, id) !== decisions[index])
  const out = silences[0] ?? traitors
  const clock = findWrongClock(army, isPbft)
  if (isAtStake) return countFailedOrders(army, loyal, isPbft, describeStrain(strain, out))
  if (clock) return countFailedOrders(army, loyal, isPbft, joinClauses([out, clock]))
  if (wrong > 0) {
    const who = counted(
      wrong,
      ['# loyal general goes', '# loyal generals go'],
      ['# général loyal désobéit', '# généraux loyaux désobéissent'],
    )
    const isSilenceToBlame = !isPbft && !traitors
    const [en, fr] = isSilenceToBlame
      ? ['. Silence counts as “retreat”, so', '. Le silence compte pour «\u00a0retraite\u00a0», donc']
      : [', so', ', donc']
    return saying(
      wrong === decided.length ? 'stopped' : 'partly-down',
      `${en} ${who.en} against the order.`,
      `${fr} ${who.fr} à l’ordre.`,
    )
  }
  if (isSplit)
    return saying(
      'partly-down',
      ', so some loyal generals attack while others retreat.',
      '\u00a0: certains généraux loyaux attaquent, et d’autres battent en retraite.',
    )
  if (decided.length < loyal.length) {
    const who = counted(
      loyal.length - decided.length,
      ['# loyal general lacks', '# loyal generals lack'],
      ['# général loyal n’a', '# généraux loyaux n’ont'],
    )
    return saying(
      'partly-down',
      `, so ${who.en} the ${quorum} votes needed to decide.`,
      `, donc ${who.fr} pas les ${quorum} votes requis pour décider.`,
    )
  }
  if (countFollowers(army.folded, loyal).filter((count) => count < loyal.length).length > 1)
    return countFailedOrders(army, loyal, isPbft, { en: 'votes arrive too late', fr: 'les votes arrivent trop tard' })
  if (generals.filter((id) => isRunning(id) && !treasonOf(id)).length === 1)
    return saying('working', ', so only one loyal general is running.', '\u00a0: il ne reste qu’un général loyal.')
  if (strain)
    return saying(
      'working',
      ', but the loyal generals agree without those votes.',
      ', mais les généraux loyaux s’accordent sans ces votes.',
      describeStrain(strain, out),
    )
  const { en, fr } = DECIDE[first]
  if (out)
    return saying(
      'working',
      `, but the loyal generals still agree, and ${en}.`,
      `, mais les généraux loyaux restent d’accord, et ${fr}.`,
    )
  return say(
    'working',
    `All ${generals.length} generals are loyal, and they all ${en}.`,
    `Les ${generals.length} généraux sont loyaux, et tous ${fr}.`,
  )
}

/** In PBFT, a clock only sets the pace of the orders. */
function findWrongClock({ faults, generals, isRunning }: Army, isPbft: boolean): LocalizedText | undefined {
  for (const node of generals.filter(isRunning)) {
    const [byUs = 0, rate = 1] = [faults.skewUs[node], faults.drift[node]]
    if (rate !== 1 && (!isPbft || node === COMMANDER)) return describeFault({ kind: 'drift', node, rate, from: 0 })
    if (byUs !== 0 && !isPbft) return describeFault({ kind: 'skew', node, byUs, at: 0 })
  }
  return undefined
}

function countFailedOrders(army: Army, loyal: readonly string[], isPbft: boolean, cause: LocalizedText): Ruling {
  const followers = countFollowers(army.folded, loyal)
  const [failed, total] = [followers.filter((count) => count < loyal.length).length, followers.length]
  const isRandom = army.faults.drops.length > 0
  if (failed === 0 && total > 2 && !isRandom && !isPbft) return tolerating(cause, ENOUGH_VOTES)
  if (failed === 0) {
    const [round, quorum] = [formatMs(ROUND_MS), quorumOf(army.settings)]
    const rule = isPbft
      ? { en: `A decision waits for ${quorum} matching votes.`, fr: `Une décision attend ${quorum} votes concordants.` }
      : {
          en: `A vote that misses its ${round.en} round counts as “retreat”.`,
          fr: `Un vote qui manque son tour de ${round.fr} compte pour «\u00a0retraite\u00a0».`,
        }
    return explain({ level: total > 2 ? 'degraded' : null, cause }, total > 2 && isRandom ? LUCKY : rule)
  }
  const orders =
    failed === total
      ? counted(total, ['the last order', 'the last # orders'], ['le dernier ordre', 'les # derniers ordres'])
      : { en: `${failed} of the last ${total} orders`, fr: `${failed} des ${total} derniers ordres` }
  const [who, qui] = followers.some((count) => count > 0 && count < loyal.length) ? ['A', 'Un'] : ['Every', 'Chaque']
  const [en, fr] = isPbft ? ['failed to decide', 'est resté indécis'] : ['decided wrongly on', 'a mal décidé']
  const effect = { en: `${who} loyal general ${en} ${orders.en}.`, fr: `${qui} général loyal ${fr} pour ${orders.fr}.` }
  // Only faults that strike at random let a later order through.
  if (isRandom || followers.slice(-3).some(Boolean)) return explain({ level: 'degraded', cause }, effect)
  return explain({ level: total > 2 ? 'stopped' : null, cause }, effect)
}

function describeTraitors({ generals, treasonOf, isRunning }: Army): LocalizedText | undefined {
  const [first, ...others] = generals.filter((id) => isRunning(id) && treasonOf(id))
  if (!first) return undefined
  if (others.length === 0) return { en: `@${first} is a traitor`, fr: `@${first} est un traître` }
  return { en: `${others.length + 1} generals are traitors`, fr: `${others.length + 1} généraux sont des traîtres` }
}

function listSilences(army: Army): LocalizedText[] {
  const { generals, canTalk, canSend } = army
  const together = largestGroup(army, generals)
  const missing = generals.filter((id) => !together.includes(id))
  const out = missing.length > 0 ? [describeMissing(army, missing, generals.length, GENERALS)] : []
  const [first, ...others] = together.flatMap((a) =>
    together.filter((b) => a < b && !canTalk(a, b)).map((b) => ({ a, b })),
  )
  if (!first) return out
  const cut = canSend(first.a, first.b) ? describeCut(first.b, first.a) : describeCut(first.a, first.b)
  const cuts = { en: `${others.length + 1} links are cut`, fr: `${others.length + 1} liens sont coupés` }
  return [...out, others.length > 0 ? cuts : cut]
}
