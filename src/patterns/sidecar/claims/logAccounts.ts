// What went wrong, for the log shipper's claims.

import { arrowOf, deadlineAt } from '../../../pattern-parts/accounts/diagrams.ts'
import { required } from '../../../pattern-parts/accounts/events.ts'
import { lostMessageStep } from '../../../pattern-parts/accounts/lostMessage.ts'
import type { TraceEvent } from '../../../sim/trace.ts'
import type { Account, AccountStep, Violation } from '../../../sim/violation.ts'
import { formatDuration } from '../../../text/durations.ts'
import type { SidecarSettings } from '../parameters.ts'
import type { SidecarTrace } from '../protocol/trace.ts'
import { logLines, removedLines } from './folds.ts'

type SidecarViolation = Violation<SidecarSettings, SidecarTrace>

/** A line's writing, and the last loss of a batch until `until` (µs). Only the oldest lines are shipped, so any loss holds it up. */
function followLine(violation: SidecarViolation, line: number, until: number) {
  const written = required(violation.cited('disk.synced')[0])
  const lost = violation
    .all('message.dropped')
    .findLast(({ t, message }) => t >= written.t && t <= until && message.type === 'logs')
  const says = { en: `@app writes log line ${line} to @volume.`, fr: `@app écrit la ligne de log ${line} sur @volume.` }
  return {
    written,
    lost,
    steps: [
      { event: written, says },
      ...(lost ? [lostMessageStep(lost, { en: 'A batch of lines', fr: 'Un lot de lignes' })] : []),
    ],
    arrows: lost ? [arrowOf(violation, lost, { label: { en: 'batch', fr: 'lot' } })] : [],
  }
}

const lineLabel = (line: number) => ({ en: `line ${line}`, fr: `ligne ${line}` })

function describeRemoval(event: TraceEvent<SidecarTrace>, line: number): AccountStep {
  const says =
    event.type === 'disk.lost'
      ? {
          en: `Line ${line} existed only on @volume, so it is gone.`,
          fr: `La ligne ${line} n’existait que sur @volume : elle est perdue.`,
        }
      : {
          en: `@volume is full, so it drops its oldest line, number ${line}, to make room for a new one.`,
          fr: `Faute de place pour une nouvelle ligne, @volume supprime la plus ancienne, la ligne ${line}.`,
        }
  return { event, says }
}

const ONE_COPY = {
  en: 'Until a line is shipped, its only copy is on the volume, so a log shipper assumes that the volume keeps its data.',
  fr: 'Tant qu’une ligne n’est pas expédiée, son seul exemplaire est sur le volume : l’agent de collecte suppose que celui-ci conserve ses données.',
}

export function explainLostLine(violation: SidecarViolation): Account {
  const removal = required(violation.evidence[1])
  const { unshipped } = violation.fold(logLines, removal)
  const line = required(removedLines(removal).find((removed) => unshipped.has(removed)))
  const { written, steps, arrows } = followLine(violation, line, removal.t)
  return {
    what: {
      en: `Log line ${line} disappeared from @volume before the collector had received it.`,
      fr: `La ligne de log ${line} a disparu de @volume avant que le collecteur ne l’ait reçue.`,
    },
    marks: [{ node: 'volume', label: { en: `lost line ${line}`, fr: `ligne ${line} perdue` }, isWrong: true }],
    steps: [...steps, describeRemoval(removal, line)],
    diagram: {
      kind: 'lanes',
      bars: [{ node: 'volume', from: written.t, to: removal.t, label: lineLabel(line), isWrong: true }],
      arrows,
    },
    limit: removal.type === 'disk.lost' ? ONE_COPY : undefined,
  }
}

const UNREACHABLE_COLLECTOR = {
  en: 'While the collector is unreachable, the sidecar can only keep the lines on the volume and try again.',
  fr: 'Tant que le collecteur est injoignable, le sidecar ne peut que garder les lignes sur le volume et réessayer.',
}

export function explainLateLine(violation: SidecarViolation): Account {
  const line = required(violation.fold(logLines).unshipped.first()).key
  const removal = violation.trace.find((event) => removedLines(event).includes(line))
  const { written, lost, steps, arrows } = followLine(violation, line, (removal ?? violation.event).t)
  const { en, fr } = formatDuration(violation.event.t - written.t)
  const says = {
    en: `@collector still does not have line ${line}.`,
    fr: `@collector n’a toujours pas la ligne ${line}.`,
  }
  const isUnreachable =
    lost && !removal && violation.all('message.delivered').every(({ to, t }) => to !== 'collector' || t < lost.t)
  return {
    what: {
      en: `Log line ${line} should have reached the collector within ${en} of being written, but had still not arrived.`,
      fr: `La ligne de log ${line} aurait dû parvenir au collecteur dans les ${fr} suivant son écriture, mais elle n’était toujours pas arrivée.`,
    },
    marks: [{ node: 'collector', label: { en: `no line ${line}`, fr: `ligne ${line} absente` }, isWrong: true }],
    steps: [...steps, ...(removal ? [describeRemoval(removal, line)] : []), { event: violation.event, says }],
    diagram: {
      kind: 'lanes',
      bars: [{ node: 'volume', from: written.t, to: removal?.t ?? null, label: lineLabel(line), isWrong: true }],
      arrows,
      line: deadlineAt(violation.event.t),
    },
    limit: removal?.type === 'disk.lost' ? ONE_COPY : isUnreachable ? UNREACHABLE_COLLECTOR : undefined,
  }
}
