import { showMe, useIsAsking } from '../../display/narration/handOver.ts'
import { narrationTexts } from '../../display/narration/texts.ts'
import controls from '../../ui/components/controls.module.css'
import { IconButton } from '../../ui/components/IconButton.tsx'
import { useMessages, useTexts } from '../../ui/i18n/messages.ts'
import { showLeftTab } from '../../ui/state/panels.ts'
import { useScreenHas } from '../../ui/state/screenMode.ts'
import css from './Strip.module.css'
import { usePrompt } from './usePrompt.ts'

/** The strip's content while the run has no card. */
export function Prompt({ idleText }: { readonly idleText: string | undefined }) {
  const prompt = usePrompt(idleText)
  const narration = useTexts(narrationTexts)
  const { parameters } = useMessages()
  const isAsking = useIsAsking()
  const hasPanels = useScreenHas('panels')
  if (!prompt) return null
  return (
    <div className={css.prompt} data-suggests={!prompt.isConfirmation}>
      <p>{prompt.says}</p>
      {hasPanels && prompt.showMe && !prompt.showMe.interventions && (
        <IconButton icon="settings" size={18} title={parameters.protocol} onClick={showSettings} />
      )}
      {prompt.showMe && (
        <button type="button" className={isAsking ? controls.primary : controls.button} onClick={showMe}>
          {narration.showMe}
        </button>
      )}
    </div>
  )
}

function showSettings(): void {
  showLeftTab('lab')
  requestAnimationFrame(() => document.querySelector('[data-run-settings]')?.scrollIntoView({ block: 'nearest' }))
}
