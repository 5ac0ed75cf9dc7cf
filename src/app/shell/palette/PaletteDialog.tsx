// The command palette: a search field over a grouped list of commands. Follows the ARIA combobox pattern.
// It is our own because most of its code is the bilingual search, which a combobox library would not replace.
import { type KeyboardEvent, useEffect, useId, useMemo, useRef, useState } from 'react'
import { Icon } from '../../../view/icons.tsx'
import type { CommandGroup } from '../../ui/commands/command.ts'
import { Dialog } from '../../ui/dialog/Dialog.tsx'
import { useMessages } from '../../ui/i18n/messages.ts'
import { closeDialog, useUiStore } from '../../ui/state/uiStore.ts'
import { indexAfterKey } from './listNavigation.ts'
import type { Results } from './matching/finder.ts'
import css from './Palette.module.css'
import { type Option, optionDomId, PaletteList } from './PaletteList.tsx'
import { PaletteStatus } from './PaletteStatus.tsx'
import { loadRecentCommands, rememberCommand } from './recentCommands.ts'
import { ENTER_MARKER } from './typeAhead.ts'
import { useFinder } from './useFinder.ts'

export function PaletteDialog() {
  const m = useMessages()
  const baseId = useId()
  const [recent] = useState(loadRecentCommands)
  const [typedAhead] = useState(() => useUiStore.getState().paletteTypeAhead)
  const [{ query, expandedGroup, activeIndex }, setState] = useState<State>({
    ...INITIAL_STATE,
    query: typedAhead.replace(ENTER_MARKER, ''),
  })
  const { finder, isLoading, hasFailedLoads } = useFinder(query.trim() !== '')
  const results = useMemo(() => finder.find(query, expandedGroup, recent), [finder, query, expandedGroup, recent])
  const options = useMemo(() => optionsOf(results), [results])
  const active = options[Math.min(activeIndex, options.length - 1)]

  const setQuery = (text: string) => setState({ ...INITIAL_STATE, query: text })
  const choose = (option: Option) => {
    if (option.command === null) return setState({ query, activeIndex, expandedGroup: option.group })
    const { id, completion, run } = option.command
    if (completion) return setQuery(completion[m.language])
    if (!run) return
    rememberCommand(id)
    closeDialog()
    run(results.correctedQuery ?? query)
  }
  // If the user pressed Enter while the palette's code was still loading, choose the first result after mounting.
  const isEnterPending = useRef(typedAhead.endsWith(ENTER_MARKER))
  useEffect(() => {
    if (isEnterPending.current && active) choose(active)
    isEnterPending.current = false
  })
  const onKeyDown = (event: KeyboardEvent) => {
    if (event.nativeEvent.isComposing) return
    const { key, shiftKey, altKey } = event
    const hasCtrlOrMeta = event.ctrlKey || event.metaKey
    const nextIndex =
      shiftKey || altKey || hasCtrlOrMeta
        ? undefined
        : indexAfterKey(key, active ? options.indexOf(active) : 0, options.length)
    if (nextIndex !== undefined) setState({ query, expandedGroup, activeIndex: nextIndex })
    // Enter must reach the preventDefault below. Otherwise the same key press would also click the button that regains
    // the focus when the palette closes.
    else if (key === 'Enter') active && choose(active)
    else if (hasCtrlOrMeta && key === 'k') closeDialog()
    else return
    event.preventDefault()
  }
  return (
    <Dialog
      title={m.palette.title}
      onClose={closeDialog}
      header={
        <label className={css.field}>
          <Icon name="search" size={20} />
          <input
            type="text"
            role="combobox"
            aria-label={m.palette.placeholder}
            aria-expanded={options.length > 0}
            aria-controls={`${baseId}-list`}
            aria-activedescendant={active && optionDomId(baseId, active.id)}
            aria-autocomplete="list"
            placeholder={m.palette.placeholder}
            autoComplete="off"
            autoCapitalize="off"
            enterKeyHint="go"
            spellCheck={false}
            data-first-focus
            value={query}
            onChange={(event) => setQuery(event.target.value)}
            onKeyDown={onKeyDown}
          />
        </label>
      }
    >
      <PaletteStatus results={results} query={query.trim()} isLoading={isLoading} hasFailedLoads={hasFailedLoads}>
        <PaletteList
          baseId={baseId}
          results={results}
          query={results.correctedQuery ?? query}
          active={active}
          onHover={(option) =>
            setState({ query, expandedGroup, activeIndex: options.findIndex(({ id }) => id === option.id) })
          }
          onChoose={choose}
        />
      </PaletteStatus>
    </Dialog>
  )
}

interface State {
  readonly query: string
  /** The group that shows all of its results. */
  readonly expandedGroup: CommandGroup | null
  /** Index of the highlighted option. */
  readonly activeIndex: number
}

const INITIAL_STATE: State = { query: '', expandedGroup: null, activeIndex: 0 }

/** Flattens the results into rows, in display order. The ids must match those that `PaletteList` renders. */
function optionsOf({ sections }: Results): readonly Option[] {
  return sections.flatMap(({ group, commands, hiddenCount }) => [
    ...commands.map((command): Option => ({ id: command.id, group, command })),
    ...(hiddenCount > 0 ? [{ id: `more.${group}`, group, command: null }] : []),
  ])
}
