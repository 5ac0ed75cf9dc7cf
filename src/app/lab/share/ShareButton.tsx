// Opens the dialog that shares a story or a figure, whose code is loaded on demand.
import { type ComponentProps, useState } from 'react'
import { IconButton } from '../../ui/components/IconButton.tsx'
import { useTexts } from '../../ui/i18n/messages.ts'
import { lazyComponent } from '../../ui/lazy/lazyComponent.tsx'
import type { Embed } from './embedCode.ts'
import { pageUrl } from './pageUrl.ts'
import { shareTexts } from './texts.ts'

const ShareDialog = lazyComponent(async () => (await import('./ShareDialog.tsx')).ShareDialog, undefined, {
  preload: false,
})

interface Props extends Pick<ComponentProps<typeof ShareDialog>, 'kind' | 'options'> {
  readonly embed: Embed
}

export function ShareButton({ kind, embed, options }: Props) {
  const { share } = useTexts(shareTexts)
  // Each click mounts a new dialog, so a click after a failed download tries again.
  const [attempt, setAttempt] = useState(0)
  const shared = { ...embed, url: pageUrl(embed.hash) }
  return (
    <>
      <IconButton
        icon="share"
        title={share[kind].title}
        aria-haspopup="dialog"
        onClick={() => setAttempt(attempt + 1)}
      />
      {attempt > 0 && (
        <ShareDialog key={attempt} kind={kind} shared={shared} options={options} onClose={() => setAttempt(0)} />
      )}
    </>
  )
}
