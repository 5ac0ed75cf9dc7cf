// Fields for the run's seed and length.
import { useId } from 'react'
import { useSession } from '../../../session/store.ts'
import type { Run } from '../../../sim/run.ts'
import { US_PER_S } from '../../../sim/time.ts'
import controls from '../../ui/components/controls.module.css'
import { useMessages } from '../../ui/i18n/messages.ts'
import { reportProblems } from '../../ui/notices/reportProblems.ts'
import { NumberField } from './NumberField.tsx'
import css from './Parameters.module.css'
import { Row } from './Row.tsx'
import { LENGTH_RANGE_S, randomSeed, SEED_RANGE } from './runRanges.ts'

export function RunFields({ run }: { readonly run: Run }) {
  const m = useMessages()
  const { setSeed, setUntil } = useSession.getState()
  const id = useId()
  return (
    <>
      <Row
        id={`${id}-seed`}
        kind="number"
        title={m.parameters.seed}
        help={m.parameters.seedHelp}
        control={
          <NumberField
            id={`${id}-seed`}
            describedBy={`${id}-seed-help`}
            value={run.seed}
            range={SEED_RANGE}
            onChange={(seed) => reportProblems(setSeed(seed))}
          />
        }
      >
        <button
          type="button"
          className={`${controls.link} ${css.link}`}
          onClick={() => reportProblems(setSeed(randomSeed()))}
        >
          {m.parameters.anotherSeed}
        </button>
      </Row>
      <Row
        id={`${id}-length`}
        kind="number"
        title={m.parameters.length}
        help={m.parameters.lengthHelp}
        control={
          <NumberField
            id={`${id}-length`}
            describedBy={`${id}-length-help`}
            value={run.until / US_PER_S}
            range={LENGTH_RANGE_S}
            unit={m.parameters.units.s}
            onChange={(seconds) => reportProblems(setUntil(Math.round(seconds * US_PER_S)))}
          />
        }
      />
    </>
  )
}
