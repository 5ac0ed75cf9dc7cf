// The start page's simulation, with its caption and its buttons. The visitor crashes a server, and the system recovers.

import { type RefObject, useCallback, useMemo, useState, useSyncExternalStore } from 'react'
import type { Picture } from '../../../../drawing/picture.ts'
import loadBalancing from '../../../../patterns/load-balancing/pattern.ts'
import { picture } from '../../../../patterns/load-balancing/picture/picture.tsx'
import { US_PER_MS } from '../../../../sim/time.ts'
import { Icon } from '../../../../view/icons.tsx'
import { PartButtons } from '../../../display/picture/PartButtons.tsx'
import { SidePicture } from '../../../display/picture/SidePicture.tsx'
import { useClipPlayer } from '../../../learn/figure/useClipPlayer.ts'
import controls from '../../../ui/components/controls.module.css'
import { IconButton } from '../../../ui/components/IconButton.tsx'
import { useMessages, useTexts } from '../../../ui/i18n/messages.ts'
import { DEMO_STILL } from '../../../ui/lazy/firstStill.ts'
import { LoadingMessage } from '../../../ui/lazy/LoadingMessage.tsx'
import css from './Demo.module.css'
import { AFTER_CRASH_MS, type Crash, demoClip, HIDDEN_PARTS, phaseOf, SERVERS } from './demoRun.ts'
import { demoTexts } from './texts.ts'

const DEFAULT_VICTIM = SERVERS[1]

export function Demo({ frame }: { readonly frame: RefObject<HTMLElement | null> }) {
  const m = useMessages()
  const texts = useTexts(demoTexts)
  const [crashes, setCrashes] = useState<readonly Crash[]>([])
  const clip = useMemo(() => demoClip(loadBalancing, crashes), [crashes])
  const { player, reducesMotion, hasFailed } = useClipPlayer(clip, frame)
  const { loaded, isPaused } = player.useStore()
  const frames = loaded?.side.frames
  const lastCrash = crashes.at(-1)
  const subscribe = useCallback((listener: () => void) => frames?.subscribe(listener) ?? (() => {}), [frames])
  const phase = useSyncExternalStore(subscribe, () => {
    if (frames && loaded?.clip === clip) return phaseOf(frames.current().snapshot, lastCrash)
    return lastCrash ? 'crashed' : 'healthy'
  })
  if (hasFailed) return <p className={css.failed}>{m.loading.failed}</p>
  if (!loaded) return <LoadingMessage still={DEMO_STILL} />
  const { side } = loaded
  const isBroken = phase !== 'healthy' && phase !== 'recovered'
  const victim = lastCrash?.server ?? DEFAULT_VICTIM
  const crash = (server: string | undefined) => {
    if (!server || side.frames.current().snapshot.nodes[server]?.status === 'crashed') return
    player.wait()
    setCrashes([...crashes, { server, atMs: Math.ceil(side.frames.current().t / US_PER_MS) }])
    if (reducesMotion && isPaused) player.seek('still')
    else player.play()
  }
  const skipToRecovery = () => player.seek(clip.fromUs + AFTER_CRASH_MS.recovered * US_PER_MS)
  return (
    <>
      <div className={css.picture}>
        <SidePicture
          side={side}
          picture={picture as Picture<unknown>}
          highlighted={[]}
          hidden={HIDDEN_PARTS}
          selectedPart={undefined}
        >
          {({ marks }) => (
            <PartButtons
              marks={marks}
              parts={SERVERS.map((id) => ({ id, label: texts.crashServer(id.slice(1)) }))}
              selected={isBroken ? victim : undefined}
              onSelect={crash}
            />
          )}
        </SidePicture>
      </div>
      <div className={css.bar}>
        <p role="status">{texts.phases[phase](victim.slice(1))}</p>
        <button
          type="button"
          className={`${controls.button} ${css.action}`}
          data-breaks={!isBroken}
          onClick={isBroken ? skipToRecovery : () => crash(DEFAULT_VICTIM)}
        >
          <Icon name={isBroken ? 'toEnd' : 'crash'} size={18} />
          <span>{isBroken ? texts.skip : texts.crash}</span>
        </button>
        <IconButton
          icon={isPaused ? 'play' : 'pause'}
          title={isPaused ? texts.play : texts.pause}
          data-plays
          onClick={isPaused ? player.play : player.pause}
        />
      </div>
    </>
  )
}
