// The inspector's section on the component of the selected node: its load at the playhead, and its recent results.

import { describeFailure } from '../../../designer/causes/causeTexts.ts'
import { nameComponents } from '../../../designer/causes/componentNames.ts'
import type { ServerComponent } from '../../../designer/components/turn.ts'
import { nodesIn } from '../../../designer/control/configuration.ts'
import { isSpare, planAt } from '../../../designer/control/shownPlan.ts'
import type { Design } from '../../../designer/design.ts'
import { tallyResults } from '../../../designer/measurements/tallyResults.ts'
import { autoscaleOf, componentsByNode, nodeIdsOf } from '../../../designer/nodeIds.ts'
import { designFields } from '../../../designer/shownFields.ts'
import { recording } from '../../../session/store.ts'
import { isAlive } from '../../../sim/replay/nodeSnapshot.ts'
import type { DesignDocument } from '../../../sim/run.ts'
import { US_PER_S } from '../../../sim/time.ts'
import { capitalize } from '../../../text/grammar.ts'
import { useFrame } from '../../display/playback/useFrame.ts'
import css from '../../lab/inspector/Inspector.module.css'
import { useMessages, useTexts } from '../../ui/i18n/messages.ts'
import { useDesign } from '../state/currentDesign.ts'
import load from './ComponentLoad.module.css'
import { eventsBetween } from './eventsBetween.ts'
import { waterfallTexts } from './texts.ts'

const RECENT_US = 2 * US_PER_S

export function ComponentLoad({ document, node }: { readonly document: DesignDocument; readonly node: string }) {
  const t = useTexts(waterfallTexts)
  const { format, language } = useMessages()
  const design = useDesign(document)
  const frame = useFrame()
  const component = componentsByNode(design).get(node)
  if (!component) return null
  const events = eventsBetween(recording(), frame.t - RECENT_US, frame.t)
  const { total, hitPercent, stale, failures } = tallyResults(events, nodeIdsOf(component))
  const failed = failures.reduce((sum, { count }) => sum + count, 0)
  return (
    <>
      {component.kind !== 'client' && <Occupancy design={design} server={component} />}
      <section className={css.section}>
        <h4>{t.recent(RECENT_US)}</h4>
        <dl className={css.fields}>
          {hitPercent !== null && <Field name={t.hitRate} value={format.percent(Math.round(hitPercent))} />}
          {stale > 0 && <Field name={t.stale} value={t.outOf(stale, total)} />}
          <Field name={t.failures} value={t.outOf(failed, total)} />
          {failures.map((failure) => {
            const cause = describeFailure(failure)
            return (
              <Field
                key={cause.en}
                name={capitalize(nameComponents(cause, design)[language])}
                value={format.number(failure.count)}
              />
            )
          })}
        </dl>
      </section>
    </>
  )
}

function Occupancy({ design, server }: { readonly design: Design; readonly server: ServerComponent }) {
  const t = useTexts(waterfallTexts)
  const { snapshot } = useFrame()
  const { nodes } = snapshot
  const { phases } = planAt(design, snapshot)
  const { workers, queue } = server
  const started = nodeIdsOf(server).filter((id) => !isSpare(phases[id]))
  const replicas = started.length
  const countUp = (ids: readonly string[]) => ids.filter((id) => isAlive(nodes[id]?.status)).length
  const starting = countUp(nodesIn(phases, server, 'starting'))
  const sumOf = (field: 'busy' | 'queued') =>
    started.reduce((sum, id) => sum + (designFields.of(nodes[id])[field] ?? 0), 0)
  return (
    <section className={css.section}>
      <h4>{t.load(replicas)}</h4>
      <dl className={css.fields}>
        {autoscaleOf(server) && <Field name={t.gauges.running} value={String(countUp(started))} />}
        {starting > 0 && <Field name={t.gauges.starting} value={String(starting)} />}
        <Field name={t.gauges.busy} value={t.outOf(sumOf('busy'), replicas * workers)} />
        {queue > 0 && <Field name={t.gauges.queued} value={t.outOf(sumOf('queued'), replicas * queue)} />}
      </dl>
    </section>
  )
}

function Field({ name, value }: { readonly name: string; readonly value: string }) {
  return (
    <div className={load.field}>
      <dt>{name}</dt>
      <dd>{value}</dd>
    </div>
  )
}
