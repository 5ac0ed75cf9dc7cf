// Shows the traffic at the playhead, and changes it from there on. The menu of the whole system shares its place.
import { bisectCenter } from 'd3-array'
import { useState } from 'react'
import { useSession } from '../../../session/store.ts'
import type { Run } from '../../../sim/run.ts'
import { numberFormatOf } from '../../../text/numbers.ts'
import { useAtPlayhead } from '../../display/playback/useFrame.ts'
import { Slider } from '../../ui/components/Slider.tsx'
import { useMessages, useTexts } from '../../ui/i18n/messages.ts'
import { reportProblems } from '../../ui/notices/reportProblems.ts'
import { interventionTime } from '../faults/activeFaults.ts'
import { setTraffic, trafficAt } from '../faults/traffic.ts'
import { OperationsMenu } from './menu/OperationsMenu.tsx'
import css from './ToolBand.module.css'

const FACTORS = [0.25, 0.5, 0.75, 1, 1.25, 1.5, 2, 2.5, 3, 4, 5, 7, 10]

const sliderTexts = {
  en: { traffic: 'Traffic', times: (factor: string) => `${factor} times the normal rate` },
  fr: { traffic: 'Trafic', times: (factor: string) => `${factor} fois le débit normal` },
}

export function TrafficSlider({ run }: { readonly run: Run }) {
  const { language } = useMessages()
  const texts = useTexts(sliderTexts)
  const [dragged, setDragged] = useState<number>()
  // The hook's own frame lags a little, which would make the thumb jump back after an edit.
  const current = useAtPlayhead(() => trafficAt(run, interventionTime()))
  const factor = dragged ?? current
  const shown = numberFormatOf(language, 0, factor < 0.1 ? 3 : 2).format(factor)
  const commit = (position: number) => {
    const timeUs = interventionTime()
    setDragged(undefined)
    reportProblems(useSession.getState().applyEdit(setTraffic(FACTORS[position] ?? 1, timeUs), timeUs))
  }
  return (
    <div className={css.traffic}>
      <span aria-hidden>{texts.traffic}</span>
      <Slider
        name={texts.traffic}
        value={bisectCenter(FACTORS, factor)}
        valueText={texts.times(shown)}
        range={{ min: 0, max: FACTORS.length - 1, step: 1 }}
        // A drag that ends where it began commits nothing, so it must leave nothing to clear.
        onDrag={(position) => setDragged(position === bisectCenter(FACTORS, current) ? undefined : FACTORS[position])}
        onCommit={commit}
      />
      <b aria-hidden>{`×${shown}`}</b>
      {run.design && <OperationsMenu document={run.design} />}
    </div>
  )
}
