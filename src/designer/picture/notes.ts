// What there is to say about a card. The picture shows the first remark, and the description has them all.
import { sum } from 'd3-array'
import type { Remark } from '../../drawing/kit.ts'
import { US_PER_MS, US_PER_S } from '../../sim/time.ts'
import { formatDuration } from '../../text/durations.ts'
import { formatNumber } from '../../text/numbers.ts'
import { isReplicated, type Phase } from '../control/configuration.ts'
import { PHASE_NAMES } from '../control/phaseNames.ts'
import { nodeIdsOf } from '../nodeIds.ts'
import type { Card } from './cards.ts'
import { hasOverdueMessage } from './lateMessages.ts'
import type { Load } from './load.ts'
import type { Props } from './props.ts'
import { TEXTS } from './texts.ts'

/** A queue always holds the few messages that its workers are processing. */
const NOTABLE_BACKLOG = 20
const NOTABLE_DEGRADED_PERCENT = 5
const LOW_HIT_PERCENT = 50

export function remarksOn(card: Card, load: Load, props: Props): Remark[] {
  const texts = TEXTS[props.lang]
  const { kind } = card.component
  const { starting, draining } = load
  // Its callers pass the error on, and are not the ones that reject.
  const rejected = kind === 'third-party' ? countOf('quota', card, props) : 0
  const remarks: (Remark | false | undefined)[] = [
    promotionNote(card, props),
    starting > 0 && { text: texts.starting(starting, load.replicas > 0), short: texts.soon(starting), tone: 'trying' },
    draining > 0 && { text: texts.draining(draining), short: PHASE_NAMES.draining[props.lang], tone: 'waiting' },
    rejected > 0 && { text: texts.rejects(formatNumber(rejected, props.lang)), short: texts.rejecting, tone: 'bad' },
    ...(kind === 'cdn' ? [staleNote(card, props)] : []),
    backlogNote(card, load, props) ??
      (kind === 'client' ? clientNote(card, props) : (kind === 'cache' || kind === 'cdn') && hitNote(card, props)),
    isReplicated(card.component) && roleNote(card, props),
    kind === 'third-party' && { text: texts.thirdParty, short: texts.external },
    load.replicas + starting === 0 && { text: PHASE_NAMES.off[props.lang], short: texts.off },
  ]
  return remarks.filter((remark) => !!remark)
}

/** How often something happened there in the last whole second. */
function countOf(what: string, { covers }: Card, { folded }: Props): number {
  return sum(covers, (id) => folded.lastSecond[`${what} ${id}`])
}

function promotionNote({ nodes }: Card, { phases, readyAt, t, lang }: Props): Remark | undefined {
  const successor = nodes.find((node) => phases[node] === 'promoting')
  if (successor === undefined) return undefined
  const seconds = Math.ceil(((readyAt[successor] ?? 0) * US_PER_MS - t) / US_PER_S)
  // It is overdue while the control plane is down.
  if (seconds <= 0) return { text: PHASE_NAMES.promoting[lang], tone: 'trying' }
  const delay = formatDuration(seconds * US_PER_S)[lang]
  return { text: TEXTS[lang].takesOver(delay), short: TEXTS[lang].after(delay), tone: 'trying' }
}

function roleNote({ component, nodes }: Card, { phases, lang }: Props): Remark | undefined {
  const phase = (['primary', 'standby', 'lost'] satisfies Phase[]).find((one) => nodes.some((id) => phases[id] === one))
  if (phase === undefined) return undefined
  const name = PHASE_NAMES[phase][lang]
  if (phase !== 'primary' || nodes.length === 1) return { text: name }
  const number = nodeIdsOf(component).findIndex((id) => phases[id] === phase) + 1
  return { text: TEXTS[lang].primaryIs(number), short: name }
}

function backlogNote({ component }: Card, { waiting, saturated }: Load, props: Props): Remark | undefined {
  const texts = TEXTS[props.lang]
  const isBehind = saturated.length > 0 || hasOverdueMessage(props.folded.late, component.id, props.t)
  if (waiting >= (isBehind ? 1 : NOTABLE_BACKLOG)) {
    const count = formatNumber(waiting, props.lang)
    return { text: texts.waiting(count), short: count, tone: 'warning' }
  }
  return saturated.length > 0 ? { text: texts.saturated, tone: 'warning' } : undefined
}

/** The share of the lookups that ended this way. It is NaN without any. */
function percentOf(lookup: 'hit' | 'stale', card: Card, props: Props): number {
  const total = sum(['hit', 'miss', 'stale'], (one) => countOf(one, card, props))
  return Math.round((100 * countOf(lookup, card, props)) / total)
}

function hitNote(card: Card, props: Props): Remark | undefined {
  const percent = percentOf('hit', card, props)
  if (Number.isNaN(percent)) return undefined
  const share = TEXTS[props.lang].percent(String(percent))
  // Much of what a CDN is asked for is not in its cache, even when all is well.
  const isLow = card.component.kind === 'cache' && percent < LOW_HIT_PERCENT
  return { text: TEXTS[props.lang].hits(share), short: share, tone: isLow ? 'warning' : undefined }
}

function staleNote(card: Card, props: Props): Remark | false {
  const texts = TEXTS[props.lang]
  const percent = percentOf('stale', card, props)
  return (
    percent > 0 && { text: `${texts.percent(String(percent))} ${texts.stale}`, short: texts.stale, tone: 'warning' }
  )
}

function clientNote(card: Card, props: Props): Remark | undefined {
  const texts = TEXTS[props.lang]
  const degraded = countOf('degraded', card, props)
  const percent = Math.round((100 * degraded) / (degraded + countOf('other', card, props)))
  if (percent >= NOTABLE_DEGRADED_PERCENT)
    return { text: `${texts.percent(String(percent))} ${texts.degraded}`, short: texts.degraded, tone: 'warning' }
  // This follows traffic spikes but leaves out retries, so it is the same in both runs of a comparison.
  const arrivals = countOf('new', card, props)
  return arrivals === 0 ? undefined : { text: `${formatNumber(arrivals, props.lang)}/s` }
}
