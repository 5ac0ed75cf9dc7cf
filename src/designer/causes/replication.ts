// Why a database lost acknowledged writes, or answered a read without one.
import { US_PER_MS } from '../../sim/time.ts'
import type { MessageSent, TraceEvent } from '../../sim/trace.ts'
import { formatClockSeconds, formatDuration } from '../../text/durations.ts'
import type { LocalizedText } from '../../text/localizedText.ts'
import { pluralize } from '../../text/pluralize.ts'
import type { Design } from '../design.ts'
import type { DesignTrace, Reply } from '../messages.ts'
import { createWriteTracker, type Finding } from '../objectives/acknowledgedWrites.ts'
import type { Cause, TracedViolation } from './cause.ts'

type DesignEvent = TraceEvent<DesignTrace>
type SentReply = MessageSent<DesignTrace> & { readonly message: Extract<Reply, { type: 'written' | 'response' }> }

const LABELS = {
  acknowledged: { en: 'acknowledged', fr: 'acquittée' },
  lost: { en: 'writes lost', fr: 'écritures perdues' },
  stale: { en: 'stale read', fr: 'lecture périmée' },
} as const

function* findings(design: Design, trace: Iterable<DesignEvent>): Generator<Finding & { readonly t: number }> {
  const track = createWriteTracker(design)
  let finding: Finding = { writes: {} }
  let id = 0
  for (const event of trace) {
    finding = track(finding.writes, event, id++)
    if (finding.lost || finding.missed) yield { ...finding, t: event.t }
  }
}

export function causeOfLostWrites(design: Design, { trace, evidence }: TracedViolation): Cause {
  const [first, loss] = evidence as [SentReply, DesignEvent & { readonly node: string }]
  const [lost = []] = [...findings(design, trace)].flatMap((finding) => (finding.lost ? [finding.lost] : []))
  const { length } = lost
  const [from, until] = [formatClockSeconds(first.t), formatClockSeconds(lost.at(-1)?.t ?? first.t)]
  const when =
    length === 1
      ? { en: `at ${from.en}`, fr: `à ${from.fr}` }
      : { en: `between ${from.en} and ${until.en}`, fr: `entre ${from.fr} et ${until.fr}` }
  const s = pluralize('fr', length, '', 's')
  const mark = { node: loss.node, label: LABELS.lost, isWrong: true }
  const ending: LocalizedText =
    loss.type === 'disk.written'
      ? {
          en: `@${loss.node} takes the writes from now on, and its log ends at write ${loss.value}.`,
          fr: `@${loss.node} reçoit désormais les écritures, et son journal s’arrête à l’écriture n° ${loss.value}.`,
        }
      : { en: `@${loss.node} loses the only copy.`, fr: `@${loss.node} perd l’unique copie.` }
  return {
    what: {
      en: `${length} ${pluralize('en', length, 'write', 'writes')} that @${first.from} acknowledged ${when.en} ${pluralize('en', length, 'is', 'are')} missing from @${loss.node}.`,
      fr: `Il manque dans @${loss.node} ${length} écriture${s} acquittée${s} par @${first.from} ${when.fr}.`,
    },
    marks: [mark],
    steps: [
      { event: first, says: acknowledges(first) },
      { event: loss, says: ending },
    ],
    diagram: {
      kind: 'lanes',
      points: [
        { node: first.from, t: first.t, label: LABELS.acknowledged },
        { ...mark, t: loss.t },
      ],
    },
    severity: { unit: 'lost-writes', value: length },
  }
}

export function causeOfStaleRead(design: Design, { trace, evidence }: TracedViolation): Cause {
  const [write, read] = evidence as [SentReply, SentReply]
  const { key, position } = read.message
  const age = formatDuration(read.t - write.t)
  const oldestUs = [...findings(design, trace)].reduce((most, { t, missed }) => Math.max(most, t - (missed?.t ?? t)), 0)
  const mark = { node: read.from, label: LABELS.stale, isWrong: true }
  return {
    what: {
      en: `@${read.from} answered a read of key ${key} without the write that @${write.from} had acknowledged ${age.en} earlier.`,
      fr: `@${read.from} a répondu à une lecture de la clé ${key} sans l’écriture que @${write.from} avait acquittée ${age.fr} plus tôt.`,
    },
    marks: [mark],
    steps: [
      { event: write, says: acknowledges(write) },
      {
        event: read,
        says: {
          en: `@${read.from} reads key ${key}, but its log ends at write ${position}.`,
          fr: `@${read.from} lit la clé ${key}, mais son journal s’arrête à l’écriture n° ${position}.`,
        },
      },
    ],
    diagram: {
      kind: 'lanes',
      points: [
        { node: write.from, t: write.t, label: LABELS.acknowledged },
        { ...mark, t: read.t },
      ],
    },
    severity: { unit: 'stale-ms', value: Math.ceil(oldestUs / US_PER_MS) },
  }
}

function acknowledges({ from, message: { key, position } }: SentReply): LocalizedText {
  if (position === undefined) return { en: `@${from} acknowledges a write.`, fr: `@${from} acquitte une écriture.` }
  return {
    en: `@${from} acknowledges write ${position}, of key ${key}.`,
    fr: `@${from} acquitte l’écriture n° ${position}, sur la clé ${key}.`,
  }
}
