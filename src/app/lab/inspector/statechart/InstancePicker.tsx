// Lets the user pick the instance that a chart shows, among the unfinished ones and the last to finish, or
// leave that choice to the chart.
import { useId, useState } from 'react'
import type { InstanceId } from '../../../../sim/trace.ts'
import { useFrame } from '../../../display/playback/useFrame.ts'
import { Select } from '../../../ui/components/Select.tsx'
import { useTexts } from '../../../ui/i18n/messages.ts'
import { detailTexts } from '../detailTexts.ts'
import {
  changeAt,
  type InstanceChange,
  type InstanceIndex,
  listFinished,
  listUnfinished,
} from '../indexes/instances.ts'
import css from './Statechart.module.css'

/** Of too many unfinished instances, it offers this many of the oldest, and as many of the newest. */
const UNFINISHED_AT_EACH_END = 10
const FINISHED_MAX = 10

interface Props {
  readonly index: InstanceIndex
  readonly shown: InstanceId
  readonly isPicked: boolean
  readonly nameOf: (instance: InstanceId) => string
  readonly describeState: (change: InstanceChange | undefined) => string
  onPick(instance: InstanceId | undefined): void
}

export function InstancePicker({ index, shown, isPicked, nameOf, describeState, onPick }: Props) {
  const details = useTexts(detailTexts)
  const id = useId()
  const frame = useFrame()
  // During playback, the choices would otherwise move under the pointer.
  const [openedAt, setOpenedAt] = useState<number>()
  const t = frame.playing ? (openedAt ?? frame.t) : frame.t
  const offered = listOffered(index, t, shown)
  const choices = offered.map((instance) => ({
    value: String(instance),
    title: `${nameOf(instance)} (${describeState(changeAt(index.changes.get(instance), t))})`,
  }))
  const hold = () => setOpenedAt(frame.t)
  return (
    // biome-ignore lint/a11y/noStaticElementInteractions: these events come from the menu inside
    <div className={css.picker} onPointerDown={hold} onFocus={hold} onBlur={() => setOpenedAt(undefined)}>
      <label htmlFor={id} className="visually-hidden">
        {details.followInstance}
      </label>
      <Select
        id={id}
        value={isPicked ? String(shown) : ''}
        shownTitle={nameOf(shown)}
        choices={[{ value: '', title: details.followAutomatically }, ...choices]}
        onChange={(value) => onPick(offered.find((instance) => String(instance) === value))}
      />
    </div>
  )
}

function listOffered(index: InstanceIndex, t: number, shown: InstanceId): InstanceId[] {
  const unfinished = listUnfinished(index, t)
  const ends = [...unfinished.slice(0, UNFINISHED_AT_EACH_END), ...unfinished.slice(-UNFINISHED_AT_EACH_END)]
  return [...new Set([...ends, ...listFinished(index, t, FINISHED_MAX), shown])]
}
