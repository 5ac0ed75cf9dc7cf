// Tabs that follow the ARIA pattern: the list is a single tab stop, and the arrow keys move between tabs and activate
// them. `Tabs` puts the list above its panel. `TabList` and `TabPanel` can be placed apart, and are linked by their `id`.
import { type KeyboardEvent, type ReactNode, useId, useRef } from 'react'
import css from './Tabs.module.css'

interface Tab<Id extends string> {
  readonly id: Id
  readonly title: string
  /** A count or an icon shown next to the title. */
  readonly badge?: ReactNode
}

interface ListProps<Id extends string> {
  readonly id: string
  readonly label: string
  readonly tabs: readonly Tab<Id>[]
  readonly active: Id
  readonly className?: string | undefined
  /** The element that the tabs control, if it is not a `TabPanel`. */
  readonly panelId?: string
  readonly isPanelShown?: boolean
  onChange(id: Id): void
}

interface PanelProps {
  readonly id: string
  readonly active: string
  /** If true, the content fills the panel and handles its own scrolling. Otherwise the panel scrolls. */
  readonly contentScrolls?: boolean
  readonly children: ReactNode
}

type Props<Id extends string> = Omit<ListProps<Id> & PanelProps, 'id'>

export function Tabs<Id extends string>({ contentScrolls = false, children, ...listProps }: Props<Id>) {
  const id = useId()
  return (
    <div className={css.tabs}>
      <TabList id={id} {...listProps} />
      <TabPanel id={id} active={listProps.active} contentScrolls={contentScrolls}>
        {children}
      </TabPanel>
    </div>
  )
}

const STEP_BY_KEY: Readonly<Record<string, number>> = { ArrowRight: 1, ArrowLeft: -1 }

export function TabList<Id extends string>(props: ListProps<Id>) {
  const { id, label, tabs, active, className = '', panelId = `${id}-panel`, isPanelShown = true, onChange } = props
  const list = useRef<HTMLDivElement>(null)
  const handleKeyDown = (event: KeyboardEvent) => {
    const activeIndex = tabs.findIndex((tab) => tab.id === active)
    const lastIndex = tabs.length - 1
    // Any other key gives NaN, which matches no tab, so the event is left alone.
    const nextIndex =
      event.key === 'Home' ? 0 : event.key === 'End' ? lastIndex : activeIndex + (STEP_BY_KEY[event.key] ?? Number.NaN)
    const tab = tabs[(nextIndex + tabs.length) % tabs.length]
    if (!tab) return
    event.preventDefault()
    event.stopPropagation()
    onChange(tab.id)
    list.current?.querySelector<HTMLElement>(`[data-tab="${tab.id}"]`)?.focus()
  }
  return (
    <div ref={list} className={`${css.list} ${className}`} role="tablist" aria-label={label} onKeyDown={handleKeyDown}>
      {tabs.map((tab) => (
        <button
          key={tab.id}
          type="button"
          role="tab"
          id={`${id}-${tab.id}`}
          data-tab={tab.id}
          className={css.tab}
          aria-selected={isPanelShown && tab.id === active}
          aria-controls={isPanelShown ? panelId : undefined}
          tabIndex={tab.id === active ? 0 : -1}
          onClick={() => onChange(tab.id)}
        >
          <span>{tab.title}</span>
          {tab.badge}
        </button>
      ))}
    </div>
  )
}

export function TabPanel({ id, active, contentScrolls = false, children }: PanelProps) {
  return (
    <div
      // Remounts the panel when the tab changes, which resets its scroll position.
      key={active}
      className={contentScrolls ? css.fillingPanel : css.panel}
      role="tabpanel"
      id={`${id}-panel`}
      aria-labelledby={`${id}-${active}`}
      // Makes the panel focusable when it scrolls, so that it can be scrolled with the keyboard.
      tabIndex={contentScrolls ? undefined : 0}
    >
      {children}
    </div>
  )
}
