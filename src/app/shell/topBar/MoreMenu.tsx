// The top bar's overflow menu, as a native popover. On a small screen it holds all of the bar's actions,
// and on a phone held sideways also the controls that are otherwise around the stage.

import { type MouseEvent, type ReactNode, useId, useRef } from 'react'
import { useSession } from '../../../session/store.ts'
import { Icon } from '../../../view/icons.tsx'
import { toggleComparison } from '../../display/comparison/comparisonActions.ts'
import { REPOSITORY_ADDRESS } from '../../ui/browser/addresses.ts'
import { useCompact } from '../../ui/browser/useMedia.ts'
import controls from '../../ui/components/controls.module.css'
import { LanguageSwitch } from '../../ui/components/LanguageSwitch.tsx'
import { useMessages } from '../../ui/i18n/messages.ts'
import { choosePanels, closeRightPanel, isRightPanelShown } from '../../ui/state/panels.ts'
import { type DialogName, openDialog, useUiStore } from '../../ui/state/uiStore.ts'
import css from './MoreMenu.module.css'
import { ProjectItems } from './ProjectItems.tsx'
import { ThemeSwitch } from './ThemeSwitch.tsx'

type PanelSide = 'left' | 'right'

const PALETTE_SHORTCUT = /Mac|iPhone|iPad/.test(navigator.userAgent) ? '⌘K' : 'Ctrl+K'

interface Props {
  /** The side panels that the screen has, which the menu shows and hides. */
  readonly panels: readonly PanelSide[]
  /** The controls that are folded into the menu. Choosing one closes it. */
  readonly children?: ReactNode
}

export function MoreMenu({ panels, children }: Props) {
  const m = useMessages()
  const id = useId()
  const compact = useCompact()
  const hasRun = useSession((session) => session.run !== null)
  const comparing = useSession((session) => session.comparison !== null)
  const popover = useRef<HTMLDivElement>(null)
  const close = () => popover.current?.hidePopover()
  const open = (dialog: DialogName) => {
    close()
    openDialog(dialog)
  }
  const compare = () => {
    close()
    toggleComparison()
  }
  const closeAfterChoice = ({ target }: MouseEvent) => {
    if (target instanceof Element && target.closest('a, button:not([aria-haspopup=menu])')) close()
  }
  return (
    <>
      <button
        type="button"
        className={controls.icon}
        aria-label={m.topBar.more}
        title={m.topBar.more}
        popoverTarget={id}
      >
        <Icon name="menu" size={18} />
      </button>
      <div ref={popover} id={id} className={css.menu} popover="auto">
        {children && (
          // biome-ignore lint/a11y: it only hears the events of the controls inside it
          <div
            className={css.folded}
            onClick={closeAfterChoice}
            onChange={({ target }) => target instanceof HTMLSelectElement && close()}
          >
            {children}
          </div>
        )}
        <div className={css.items}>
          <button
            type="button"
            className={controls.quiet}
            aria-keyshortcuts="Control+K Meta+K"
            onClick={() => open('palette')}
          >
            <Icon name="search" size={18} />
            {m.topBar.openPalette}
            {!compact && (
              <kbd translate="no" aria-hidden>
                {PALETTE_SHORTCUT}
              </kbd>
            )}
          </button>
          {panels.map((side) => (
            <PanelToggle key={side} side={side} onToggle={close} />
          ))}
          {compact && (
            <>
              <button
                type="button"
                className={controls.quiet}
                disabled={!hasRun}
                aria-pressed={comparing}
                onClick={compare}
              >
                <Icon name="compare" size={18} />
                {m.compare.compare}
              </button>
              <button type="button" className={controls.quiet} disabled={!hasRun} onClick={() => open('share')}>
                <Icon name="share" size={18} />
                {m.topBar.share}
              </button>
            </>
          )}
          <button type="button" className={controls.quiet} onClick={() => open('open')}>
            <Icon name="open" size={18} />
            {m.topBar.open}
          </button>
          <button type="button" className={controls.quiet} onClick={() => open('help')}>
            <Icon name="help" size={18} />
            {m.topBar.help}
          </button>
          {REPOSITORY_ADDRESS && <ProjectItems repository={REPOSITORY_ADDRESS} onChoose={close} />}
          <div className={css.row}>
            <LanguageSwitch />
            <ThemeSwitch />
          </div>
        </div>
      </div>
    </>
  )
}

function PanelToggle({ side, onToggle }: { readonly side: PanelSide; onToggle(): void }) {
  const { panels } = useMessages()
  const isLeft = side === 'left'
  const isOpen = useUiStore((ui) => (isLeft ? ui.leftOpen : isRightPanelShown(ui)))
  const name = isLeft ? panels.pattern : panels.details
  function toggle(): void {
    onToggle()
    if (isLeft) choosePanels({ leftOpen: !isOpen })
    else if (isOpen) closeRightPanel()
    else choosePanels({ rightOpen: true })
  }
  return (
    <button type="button" className={controls.quiet} onClick={toggle}>
      <Icon name={isLeft ? 'leftPanel' : 'rightPanel'} size={18} />
      <span>{isOpen ? panels.collapse(name) : panels.expand(name)}</span>
    </button>
  )
}
