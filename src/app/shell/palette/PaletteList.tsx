// The palette's grouped list of results. The search field keeps the focus and handles the keyboard.
import { type PointerEvent, type ReactNode, useEffect, useRef } from 'react'
import { stripBackticks } from '../../../text/markup.ts'
import { Icon } from '../../../view/icons.tsx'
import type { Command, CommandGroup } from '../../ui/commands/command.ts'
import controls from '../../ui/components/controls.module.css'
import { useMessages, useText } from '../../ui/i18n/messages.ts'
import { tokenizeQuery } from '../../ui/i18n/tokenize.ts'
import type { Results } from './matching/finder.ts'
import { highlightMatches } from './matching/highlight.ts'
import css from './Palette.module.css'

/** A row of the list. If `command` is null, it is the row that expands its group. */
export interface Option {
  readonly id: string
  readonly group: CommandGroup
  readonly command: Command | null
}

interface Props {
  /** Prefix for DOM ids. */
  readonly baseId: string
  readonly results: Results
  readonly query: string
  readonly active: Option | undefined
  onHover(option: Option): void
  onChoose(option: Option): void
}

/** Escapes the option's id, because a command id may contain spaces and a DOM id may not. */
export function optionDomId(baseId: string, optionId: string): string {
  return `${baseId}-option-${encodeURIComponent(optionId)}`
}

export function PaletteList({ baseId, results, query, active, onHover, onChoose }: Props) {
  const m = useMessages()
  const list = useRef<HTMLDivElement>(null)
  const activeId = active && optionDomId(baseId, active.id)
  const firstId = results.sections[0]?.commands[0]?.id

  useEffect(() => {
    const option = activeId === undefined ? null : document.getElementById(activeId)
    // For the first option, scroll all the way to the top so that its group heading is visible too.
    if (firstId !== undefined && activeId === optionDomId(baseId, firstId)) list.current?.scrollTo({ top: 0 })
    else option?.scrollIntoView({ block: 'nearest' })
  }, [activeId, baseId, firstId])

  const queryWords = tokenizeQuery(query)
  const rowPropsOf = (option: Option) => ({
    id: optionDomId(baseId, option.id),
    active: active?.id === option.id,
    queryWords,
    onHover: () => onHover(option),
    onChoose: () => onChoose(option),
  })
  return (
    <div ref={list} id={`${baseId}-list`} className={css.list} role="listbox" aria-label={m.palette.results}>
      {results.sections.map(({ group, commands, hiddenCount }) => (
        // biome-ignore lint/a11y/useSemanticElements: a listbox contains groups, not fieldsets
        <div key={group} role="group" aria-labelledby={`${baseId}-${group}`}>
          <div id={`${baseId}-${group}`} role="presentation" className={css.group}>
            {m.palette.groups[group]}
          </div>
          {commands.map((command) => (
            <OptionRow key={command.id} {...rowPropsOf({ id: command.id, group, command })} command={command} />
          ))}
          {hiddenCount > 0 && (
            <OptionRow
              {...rowPropsOf({ id: `more.${group}`, group, command: null })}
              command={null}
              moreLabel={m.palette.more(hiddenCount)}
            />
          )}
        </div>
      ))}
    </div>
  )
}

interface OptionRowProps {
  readonly id: string
  readonly active: boolean
  readonly command: Command | null
  readonly queryWords: readonly string[]
  readonly moreLabel?: string
  onHover(): void
  onChoose(): void
}

function OptionRow({ id, active, command, queryWords, moreLabel, onHover, onChoose }: OptionRowProps) {
  // Ignore events without movement, which fire when the list scrolls under a stationary pointer.
  const onPointerMove = ({ pointerType, movementX, movementY }: PointerEvent) => {
    if (pointerType === 'mouse' && (movementX !== 0 || movementY !== 0) && !active) onHover()
  }
  const disabled = command !== null && !command.run && !command.completion
  return (
    // biome-ignore lint/a11y/useKeyWithClickEvents: the search field handles the keyboard
    <div
      id={id}
      className={css.option}
      role="option"
      aria-selected={active}
      aria-disabled={disabled || undefined}
      tabIndex={-1}
      onPointerMove={onPointerMove}
      onClick={onChoose}
    >
      {command ? (
        <CommandLabel command={command} queryWords={queryWords} />
      ) : (
        <span className={css.more}>{moreLabel}</span>
      )}
    </div>
  )
}

const TWO_LINE_GROUPS: ReadonlySet<CommandGroup> = new Set([
  'pattern',
  'symptom',
  'term',
  'situation',
  'lesson',
  'textbook',
  'line',
])

function highlight(text: string, queryWords: readonly string[]): ReactNode {
  return highlightMatches(text, queryWords).map((segment, index) =>
    segment.isMatch ? <mark key={index}>{segment.text}</mark> : <span key={index}>{segment.text}</span>,
  )
}

function CommandLabel({ command, queryWords }: { readonly command: Command; readonly queryWords: readonly string[] }) {
  const text = useText()
  const { group, icon, title, category, detail, badge, shortcut } = command
  const description = [category, detail].flatMap((part) => (part ? [stripBackticks(text(part))] : [])).join(' · ')
  return (
    <>
      <span className={css.icon}>
        <Icon name={icon} size={18} />
      </span>
      <span className={css.label} data-group={group} data-two-line={TWO_LINE_GROUPS.has(group)}>
        <span className={css.title}>{highlight(text(title), group === 'line' ? [] : queryWords)}</span>
        {(category || detail) && (
          <span className={css.detail}>{highlight(description, group === 'lesson' ? queryWords : [])}</span>
        )}
      </span>
      {badge && <span className={css.badge}>{text(badge)}</span>}
      {shortcut && (
        <span className={css.shortcut}>
          {text(shortcut)
            .split(' ')
            .map((key) => (
              <kbd translate="no" key={key} className={controls.key}>
                {key}
              </kbd>
            ))}
        </span>
      )}
    </>
  )
}
