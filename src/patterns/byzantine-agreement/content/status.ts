// The status: what the loyal generals decide, given the traitors and the messages that cannot arrive.
import type { Status, StatusRules } from '../../../pattern-api/status.ts'
import { describeMissing, describeOut } from '../../../pattern-parts/status/obstacles.ts'
import { largestGroup } from '../../../pattern-parts/status/quorum.ts'
import { type Outlook, say } from '../../../pattern-parts/status/say.ts'
import { findStrain, STRAINS, type Strain } from '../../../pattern-parts/status/strain.ts'
import { handlingUs } from '../../../sim/interventions/slowdown.ts'
import type { NodeSnapshot } from '../../../sim/replay/nodeSnapshot.ts'
import { US_PER_MS } from '../../../sim/time.ts'
import type { LocalizedText } from '../../../text/localizedText.ts'
import { counted, joinPhrases } from '../../../text/sentences.ts'
import { type ByzantineSettings, generalsOf, isTimely, quorumOf } from '../parameters.ts'
import { generalFields } from '../protocol/general.ts'
import { COMMANDER, TREASON_KEY, treasonRecord } from '../protocol/trace.ts'
import { type Army, forecastOral, forecastPbft } from './forecast.ts'

const GENERALS = { en: 'generals', fr: 'généraux' }
/** A decision takes so many messages that from this loss on, none may be right for long. */
const HEAVY_LOSS_PERCENT = 20
const DECIDE = {
  attack: { en: 'attack', fr: 'attaquent' },
  retreat: { en: 'retreat', fr: 'battent en retraite' },
}

/** The disk comes first, because a general's fields change only after the sync, and vanish when it crashes. */
const treasonIn = (node: NodeSnapshot | undefined) =>
  treasonRecord.read(TREASON_KEY, node?.disk[TREASON_KEY]?.value)?.treason ?? generalFields.of(node).treason ?? null

export function statusRules(settings: ByzantineSettings, variant: string): StatusRules {
  const generals = generalsOf(settings, variant)
  return {
    examines: [...STRAINS, 'duplicate'],
    status: (present) =>
      statusOf({ ...present, settings, generals, treasonOf: (id) => treasonIn(present.nodes[id]) }, variant),
  }
}

function statusOf(army: Army, variant: string): Status {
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
  const causes = [describeTraitors(army), describeSilence(army)]
  const strain = findStrain(army, generals)
  /** Continues the sentence that starts with the cause. */
  const saying = (status: Outlook, en: string, fr: string, cause = joinPhrases(causes)) =>
    say(status, `${cause.en}${en}`, `${cause.fr}${fr}`)
  if (loyal.length === 0)
    return saying(
      'stopped',
      ', so no loyal general is left to decide.',
      '\u00a0: il ne reste aucun général loyal pour décider.',
    )
  const decisions = loyal.map((id) => (isPbft ? forecastPbft : forecastOral)(army, id))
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
  const isLate = !isTimelyUnder(army, variant, strain)
  if (isLate || strain?.lossPercent) {
    const late = { en: 'the latency is high', fr: 'la latence est élevée' }
    const cause = joinPhrases([causes[1] ?? causes[0], strain?.clause ?? late])
    const status =
      isLate || causes.some(Boolean) || (strain?.lossPercent ?? 0) >= HEAVY_LOSS_PERCENT ? null : 'degraded'
    return isPbft
      ? saying(status, '. Orders may go undecided.', '. Des ordres risquent de rester sans décision.', cause)
      : saying(
          status,
          '. A missing vote counts as “retreat”.',
          '. Un vote manquant compte pour «\u00a0retraite\u00a0».',
          cause,
        )
  }
  if (wrong > 0) {
    const who = counted(
      wrong,
      ['# loyal general goes', '# loyal generals go'],
      ['# général loyal désobéit', '# généraux loyaux désobéissent'],
    )
    const isSilenceToBlame = !isPbft && !causes[0]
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
  const { en, fr } = DECIDE[first]
  const cause = joinPhrases(causes.some(Boolean) ? causes : [strain?.clause])
  if (cause.en)
    return saying(
      'working',
      `, but the loyal generals still agree, and ${en}.`,
      `, mais les généraux loyaux restent d’accord, et ${fr}.`,
      cause,
    )
  return say(
    'working',
    `All ${generals.length} generals are loyal, and they all ${en}.`,
    `Les ${generals.length} généraux sont loyaux, et tous ${fr}.`,
  )
}

/** A slow general has a vote from each of the others to handle. */
function isTimelyUnder({ settings, generals }: Army, variant: string, strain: Strain | undefined): boolean {
  const extraMs = strain ? strain.delayMs + (generals.length * handlingUs(strain.slowdown)) / US_PER_MS : 0
  return isTimely({ ...settings, latency: settings.latency + extraMs }, variant)
}

function describeTraitors({ generals, treasonOf, isRunning }: Army): LocalizedText | undefined {
  const [first, ...others] = generals.filter((id) => isRunning(id) && treasonOf(id))
  if (!first) return undefined
  if (others.length === 0) return { en: `@${first} is a traitor`, fr: `@${first} est un traître` }
  return { en: `${others.length + 1} generals are traitors`, fr: `${others.length + 1} généraux sont des traîtres` }
}

function describeSilence(army: Army): LocalizedText | undefined {
  const { generals, canTalk } = army
  const together = largestGroup(army, generals)
  const missing = generals.filter((id) => !together.includes(id))
  if (missing.length > 0) return describeMissing(army, missing, generals.length, GENERALS)
  const cuts = generals.flatMap((a) => generals.filter((b) => a < b && !canTalk(a, b)))
  if (cuts.length === 0) return undefined
  return counted(cuts.length, ['# link is cut', '# links are cut'], ['# lien est coupé', '# liens sont coupés'])
}
