// The requests that started just before the playhead, beside the waterfall of the chosen one. Playback waits meanwhile.
import { useMemo, useState } from 'react'
import { listRequests } from '../../../designer/measurements/requestList.ts'
import { WINDOW_US } from '../../../designer/objectives/successWindows.ts'
import { playhead } from '../../../session/playback/playback.ts'
import { openSide, type Side } from '../../../session/side.ts'
import { twin } from '../../../session/twin.ts'
import type { DesignDocument } from '../../../sim/run.ts'
import { useSideNames } from '../../display/narration/useSideNames.ts'
import { LoadedRangeNote } from '../../ui/components/LoadedRangeNote.tsx'
import { Segmented } from '../../ui/components/Segmented.tsx'
import { Dialog } from '../../ui/dialog/Dialog.tsx'
import { useMessages, useTexts } from '../../ui/i18n/messages.ts'
import { closeDialog, useUiStore } from '../../ui/state/uiStore.ts'
import { useDesign } from '../state/currentDesign.ts'
import { eventsBetween } from './eventsBetween.ts'
import { RequestList } from './RequestList.tsx'
import css from './Requests.module.css'
import { RequestWaterfall } from './RequestWaterfall.tsx'
import { filterRequests, hasFailed, REQUEST_FILTERS, type RequestFilter } from './requestFilters.ts'
import { waterfallTexts } from './texts.ts'

export function WaterfallDialog({ document }: { readonly document: DesignDocument }) {
  const t = useTexts(waterfallTexts)
  const { compare } = useMessages()
  const names = useSideNames()
  const request = useUiStore((ui) => ui.waterfallRequest)
  const twinDocument = twin.useStore(({ run }) => run?.design)
  const [side, setSide] = useState('open')
  const sides = [
    { value: 'open', title: names.open },
    { value: 'twin', title: names.twin },
  ]
  return (
    <Dialog title={t.title} width="full" onClose={closeDialog}>
      {twinDocument && (
        <div className={css.sides}>
          <Segmented label={compare.sides} value={side} choices={sides} onChange={setSide} />
        </div>
      )}
      {twinDocument && side === 'twin' ? (
        <Requests key="twin" side={twin} document={twinDocument} initialId={null} />
      ) : (
        <Requests key="open" side={openSide} document={document} initialId={request} />
      )}
    </Dialog>
  )
}

interface Props {
  readonly side: Side
  readonly document: DesignDocument
  readonly initialId: number | null
}

function Requests({ side, document, initialId }: Props) {
  const t = useTexts(waterfallTexts)
  const { playback } = useMessages()
  const design = useDesign(document)
  const [untilUs] = useState(() => Math.max(playhead(), WINDOW_US))
  const fromUs = untilUs - WINDOW_US
  const version = side.useStore((session) => session.recordingVersion)
  const isSimulating = side.useStore(
    ({ done, frontier, resimulating }) => resimulating || (!done && frontier < untilUs),
  )
  // A request that was opened from one of its messages may be older than the list.
  const scanFromUs = initialId === null ? fromUs : 0
  // The recording is mutated in place, and `version` changes with it.
  const known = useMemo(() => listRequests(eventsBetween(side.recording(), scanFromUs)), [side, scanFromUs, version])
  const recent = known.filter(({ invoked }) => invoked.t >= fromUs && invoked.t <= untilUs)

  const [chosenFilter, setFilter] = useState<RequestFilter | null>(initialId === null ? null : 'all')
  const [chosenId, setChosenId] = useState(initialId)
  const filter = chosenFilter ?? (recent.some(hasFailed) ? 'failed' : 'slowest')
  const listed = filterRequests(recent, filter)
  const chosen = chosenId === null ? listed[0] : known.find(({ invoked }) => invoked.id === chosenId)
  const whyMissing = chosenId === null ? t.none : t.notLoaded

  function changeFilter(next: RequestFilter): void {
    setFilter(next)
    setChosenId(null)
  }

  return (
    <div className={css.requests}>
      <div className={css.choice}>
        <Segmented
          label={t.filter}
          value={filter}
          choices={REQUEST_FILTERS.map((value) => ({ value, title: t.filters[value] }))}
          onChange={changeFilter}
        />
        <RequestList
          key={filter}
          design={design}
          title={t.period(listed.length, fromUs === 0, WINDOW_US)}
          requests={listed}
          chosen={chosen}
          onChoose={setChosenId}
        />
        {side === openSide && !chosen?.completed && <LoadedRangeNote className={css.note} />}
      </div>
      {chosen ? (
        <RequestWaterfall design={design} side={side} request={chosen} />
      ) : (
        <p className={css.note}>{isSimulating ? playback.simulating : whyMissing}</p>
      )}
    </div>
  )
}
