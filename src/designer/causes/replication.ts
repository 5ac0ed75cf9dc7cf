// Why a database lost acknowledged writes.
import type { MessageSent, TraceEvent } from '../../sim/trace.ts'
import { formatClockSeconds } from '../../text/durations.ts'
import type { LocalizedText } from '../../text/localizedText.ts'
import { pluralize } from '../../text/pluralize.ts'
import type { Design } from '../design.ts'
import type { DesignTrace, Reply } from '../messages.ts'
import { type Acknowledged, createWriteTracker, type Finding } from '../objectives/acknowledgedWrites.ts'
import type { Cause, TracedViolation } from './cause.ts'

type DesignEvent = TraceEvent<DesignTrace>
export type SentReply = MessageSent<DesignTrace> & {
  readonly message: Extract<Reply, { type: 'written' | 'response' }>
}

export const ACKNOWLEDGED: LocalizedText = { en: 'acknowledged', fr: 'acquittée' }
const LOST: LocalizedText = { en: 'writes lost', fr: 'écritures perdues' }

function findFirstLoss(design: Design, trace: Iterable<DesignEvent>): readonly Acknowledged[] {
  const track = createWriteTracker(design)
  let finding: Finding = { writes: {} }
  let id = 0
  for (const event of trace) {
    finding = track(finding.writes, event, id++)
    if (finding.lost) return finding.lost
  }
  return []
}

export function causeOfLostWrites(design: Design, { trace, evidence }: TracedViolation): Cause {
  const [first, loss] = evidence as [SentReply, DesignEvent & { readonly node: string }]
  const lost = findFirstLoss(design, trace)
  const { length } = lost
  const [from, until] = [formatClockSeconds(first.t), formatClockSeconds(lost.at(-1)?.t ?? first.t)]
  const when =
    length === 1
      ? { en: `at ${from.en}`, fr: `à ${from.fr}` }
      : { en: `between ${from.en} and ${until.en}`, fr: `entre ${from.fr} et ${until.fr}` }
  const s = pluralize('fr', length, '', 's')
  const mark = { node: loss.node, label: LOST, isWrong: true }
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
        { node: first.from, t: first.t, label: ACKNOWLEDGED },
        { ...mark, t: loss.t },
      ],
    },
    severity: { unit: 'lost-writes', value: length },
  }
}

/** A database without a log names neither the position nor the key, but the caller may know the key. */
export function acknowledges({ from, message }: SentReply, key = message.key): LocalizedText {
  const { position } = message
  if (key === undefined) return { en: `@${from} acknowledges a write.`, fr: `@${from} acquitte une écriture.` }
  if (position === undefined)
    return {
      en: `@${from} acknowledges a write of key ${key}.`,
      fr: `@${from} acquitte une écriture sur la clé ${key}.`,
    }
  return {
    en: `@${from} acknowledges write ${position}, of key ${key}.`,
    fr: `@${from} acquitte l’écriture n° ${position}, sur la clé ${key}.`,
  }
}
