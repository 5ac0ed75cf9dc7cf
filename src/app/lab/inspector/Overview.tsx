// The inspector's content when nothing is selected: the charts, recent operations and a legend of the
// message types.

import { useMemo, useState } from 'react'
import type { Pattern } from '../../../pattern-api/definePattern.ts'
import { recording, useSession } from '../../../session/store.ts'
import { describeOperation } from '../../../sim/interventions/wording/describeOperation.ts'
import type { OperationSnapshot } from '../../../sim/replay/runSnapshot.ts'
import { messageLabel } from '../../../text/messageNames.ts'
import { messageTone, sortMessageTypes } from '../../../view/patternStyles.ts'
import { useWording } from '../../display/narration/useWording.ts'
import { useSnapshot } from '../../display/playback/useFrame.ts'
import { TextWithCode } from '../../ui/components/TextWithCode.tsx'
import tones from '../../ui/components/tones.module.css'
import { useMessages, useText } from '../../ui/i18n/messages.ts'
import { lazyComponent } from '../../ui/lazy/lazyComponent.tsx'
import css from './Inspector.module.css'
import { indexMessageTypes } from './indexes/messageTypes.ts'

const ChartCards = lazyComponent(async () => (await import('../charts/ChartCards.tsx')).ChartCards)

export function Overview({ pattern }: { readonly pattern: Pattern }) {
  const m = useMessages()
  return (
    <>
      <ChartCards className={css.section} />
      <section className={css.section}>
        <h3>{m.inspector.operations}</h3>
        <Operations />
      </section>
      <section className={css.section}>
        <h3>{m.inspector.legend}</h3>
        <Legend pattern={pattern} />
      </section>
    </>
  )
}

/**
 * The legend of message types. It lists only the types that are sent in the trace simulated so far, since the pattern
 * also declares the messages of other variants.
 */
function Legend({ pattern }: { readonly pattern: Pattern }) {
  const m = useMessages()
  const text = useText()
  const version = useSession((session) => session.recordingVersion)
  const [updateTypes] = useState(indexMessageTypes)
  // `version >= 0` is always true. The memo reads `version` only so that it reruns when the recording changes.
  const types = useMemo(
    () => (version >= 0 ? updateTypes(recording().events) : new Set<string>()),
    [updateTypes, version],
  )
  if (types.size === 0) return <p className={css.muted}>{m.inspector.noMessages}</p>
  return (
    <ul className={css.list}>
      {sortMessageTypes(pattern, types).map((type) => (
        <li key={type} className={css.legendItem}>
          <span className={tones.dot} data-tone={messageTone(pattern, type)} />
          <div>
            <span className={css.type}>{messageLabel(pattern.messages, type, m.language)}</span>
            <p className={css.muted}>
              {pattern.messages[type] && <TextWithCode text={text(pattern.messages[type].title)} />}
            </p>
          </div>
        </li>
      ))}
    </ul>
  )
}

const MAX_OPERATIONS = 6

function Operations() {
  const m = useMessages()
  const snapshot = useSnapshot()
  const latest = snapshot.operations.slice(-MAX_OPERATIONS).reverse()
  if (latest.length === 0) return <p className={css.muted}>{m.inspector.noOperations}</p>
  return (
    <ul className={css.list}>
      {latest.map((operation) => (
        <Operation key={operation.id} {...operation} />
      ))}
    </ul>
  )
}

function Operation({ client, operation, invoked, completed }: OperationSnapshot) {
  const m = useMessages()
  const wording = useWording()
  return (
    <li className={css.operation}>
      <span className={css.type}>{describeOperation(operation, wording)}</span>
      <span className={css.muted}>{wording.nameOf(client)}</span>
      <span className={css.outcome} data-outcome={completed?.outcome ?? 'pending'}>
        {completed
          ? `${m.inspector.outcome[completed.outcome]} ${m.inspector.completedAfter(completed.t - invoked)}`
          : m.inspector.pending}
      </span>
    </li>
  )
}
