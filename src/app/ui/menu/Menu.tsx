// A context menu that follows the ARIA menu pattern: arrow keys, typeahead, Escape, and focus restored on close. A
// backdrop covers the page, so the click that dismisses the menu has no other effect. A menu with a shortlist opens as
// a small bar, whose last item leads to the others.
// It is our own because the shortlist and the placement beside a drawn node would need more glue than a library saves.
import { Fragment, type KeyboardEvent, useEffect, useId, useLayoutEffect, useRef, useState } from 'react'
import { Icon, type IconName } from '../../../view/icons.tsx'
import type { MenuAnchor } from '../../../view/input/elements.ts'
import controls from '../components/controls.module.css'
import { useMessages } from '../i18n/messages.ts'
import css from './Menu.module.css'
import { indexAfterKey, positionBar, positionMenu } from './navigation.ts'

export interface MenuItem {
  readonly icon: IconName
  readonly title: string
  /** A fuller label for screen readers, which should make sense without the menu's title. Starts with `title`. */
  readonly ariaLabel?: string
  readonly shortcut?: string
  /** If set, the item is disabled and shows this explanation. */
  readonly disabledReason?: string | undefined
  onSelect(): void
}

interface Props {
  readonly title: string
  /** Secondary text next to the title. */
  readonly note: string
  readonly groups: readonly (readonly MenuItem[])[]
  /** The items that are shown first. `groups` has the others. */
  readonly shortlist?: readonly MenuItem[]
  readonly position: MenuAnchor
  onClose(): void
}

const TYPEAHEAD_TIMEOUT_MS = 700
const MORE = { en: 'More…', fr: 'Plus…' }

export function Menu({ title, note, groups, shortlist = [], position, onClose }: Props) {
  const { language } = useMessages()
  const [isBar, setBar] = useState(shortlist.length > 0)
  const baseId = useId()
  const backdropRef = useRef<HTMLDivElement>(null)
  const menuRef = useRef<HTMLDivElement>(null)
  const typeahead = useRef({ prefix: '', expiresAt: 0 })
  /**
   * Pointer clicks are ignored until this is true, because releasing the press that opened the menu can fire a click on
   * the menu. So is the `contextmenu` event that Android fires during that press.
   */
  const hasPressedSinceOpening = useRef(false)
  const more: MenuItem = { icon: 'more', title: MORE[language], onSelect: () => setBar(false) }
  const shownGroups = isBar ? [groups.length > 0 ? [...shortlist, more] : shortlist] : groups
  const items = shownGroups.flat()

  useLayoutEffect(() => {
    const previousFocus = document.activeElement
    const backdrop = backdropRef.current
    backdrop?.showPopover()
    return () => {
      backdrop?.hidePopover()
      if (previousFocus instanceof HTMLElement || previousFocus instanceof SVGElement) previousFocus.focus()
    }
  }, [])

  useLayoutEffect(() => {
    const element = menuRef.current
    if (!element) return
    const place = isBar ? positionBar : positionMenu
    const { left, top } = place(position, element.getBoundingClientRect(), { width: innerWidth, height: innerHeight })
    Object.assign(element.style, { left: `${left}px`, top: `${top}px` })
    element.querySelector<HTMLElement>('[role=menuitem]')?.focus()
  }, [position, isBar])

  useEffect(() => {
    // A phone changes the window's height by itself, as its address bar comes and goes.
    const width = innerWidth
    const onResize = () => innerWidth !== width && onClose()
    addEventListener('resize', onResize)
    return () => removeEventListener('resize', onResize)
  }, [onClose])

  const getButtons = () => [...(menuRef.current?.querySelectorAll<HTMLElement>('[role=menuitem]') ?? [])]

  function onKeyDown(event: KeyboardEvent): void {
    // Keep the page's keyboard shortcuts from firing while the menu is open.
    event.stopPropagation()
    if (event.key === 'Escape' || event.key === 'Tab') {
      event.preventDefault()
      return onClose()
    }
    const isTyping = event.timeStamp < typeahead.current.expiresAt
    // Space selects the item, unless it is part of a typeahead prefix.
    const isPrintable = event.key.length === 1 && (event.key !== ' ' || isTyping)
    const isTypeaheadKey = isPrintable && !event.ctrlKey && !event.metaKey && !event.altKey
    const prefix = isTypeaheadKey ? (isTyping ? typeahead.current.prefix : '') + event.key.toLowerCase() : ''
    if (isTypeaheadKey) typeahead.current = { prefix, expiresAt: event.timeStamp + TYPEAHEAD_TIMEOUT_MS }
    const buttons = getButtons()
    const focusedIndex = buttons.indexOf(document.activeElement as HTMLElement)
    const nextIndex = indexAfterKey(
      event.key,
      focusedIndex,
      items.map((item) => item.title),
      prefix,
    )
    if (nextIndex === null && !isTypeaheadKey) return
    event.preventDefault()
    if (nextIndex !== null) buttons[nextIndex]?.focus()
  }

  const selectItem = (item: MenuItem, byPointer: boolean) => {
    if (item.disabledReason !== undefined || (byPointer && !hasPressedSinceOpening.current)) return
    item.onSelect()
    if (item !== more) onClose()
  }
  return (
    // biome-ignore lint/a11y: the backdrop is for pointers; keyboard users press Escape
    <div
      ref={backdropRef}
      className={css.backdrop}
      popover="manual"
      onPointerDown={() => {
        hasPressedSinceOpening.current = true
      }}
      // A button pressed while another is held fires pointermove, not pointerdown, so detect presses here too. This
      // matters in WebKit, which may think that the right button is still held after a context menu opens.
      onPointerMove={({ button }) => {
        if (button >= 0) hasPressedSinceOpening.current = true
      }}
      onClick={(event) => event.target === event.currentTarget && hasPressedSinceOpening.current && onClose()}
      onContextMenu={(event) => {
        event.preventDefault()
        if (event.target === event.currentTarget && hasPressedSinceOpening.current) onClose()
      }}
    >
      <div
        ref={menuRef}
        className={css.menu}
        role="menu"
        aria-orientation={isBar ? 'horizontal' : 'vertical'}
        aria-labelledby={`${baseId}-title`}
        tabIndex={-1}
        onKeyDown={onKeyDown}
        // A button is clicked when Space is released. Prevent that if the space was part of a typeahead prefix.
        onKeyUp={(event) => event.key === ' ' && typeahead.current.prefix.endsWith(' ') && event.preventDefault()}
      >
        <p id={`${baseId}-title`} className={css.title} role="presentation">
          <b>{title}</b>
          <span>{note}</span>
        </p>
        {shownGroups.map((group, groupIndex) => (
          <Fragment key={group[0]?.title}>
            {groupIndex > 0 && <hr className={css.separator} />}
            {group.map((item) => {
              const reasonId = `${baseId}-${items.indexOf(item)}`
              return (
                <button
                  key={item.title}
                  type="button"
                  role="menuitem"
                  tabIndex={-1}
                  className={css.item}
                  aria-label={item.ariaLabel}
                  aria-haspopup={item === more ? 'menu' : undefined}
                  aria-disabled={item.disabledReason !== undefined}
                  aria-describedby={item.disabledReason === undefined ? undefined : reasonId}
                  onPointerMove={(event) => event.currentTarget.focus()}
                  // `detail` is the click count, which is 0 when the keyboard triggers the click.
                  onClick={(event) => selectItem(item, event.detail > 0)}
                >
                  <Icon name={item.icon} size={18} />
                  <span className={css.label}>
                    <span>{item.title}</span>
                    {item.disabledReason !== undefined && (
                      <span id={reasonId} className={css.disabledReason}>
                        {item.disabledReason}
                      </span>
                    )}
                  </span>
                  {item.shortcut !== undefined && (
                    <span className={`${controls.key} ${css.key}`} aria-hidden="true">
                      {item.shortcut}
                    </span>
                  )}
                </button>
              )
            })}
          </Fragment>
        ))}
      </div>
    </div>
  )
}
