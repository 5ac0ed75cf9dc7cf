// A button with a native popover that filters the log by kind of event and by node.
import { type ReactNode, type ToggleEvent, useId, useRef } from 'react'
import { Icon } from '../../../view/icons.tsx'
import { type NarrationContext, namerOf } from '../../display/narration/describeEvent.ts'
import controls from '../../ui/components/controls.module.css'
import { useTexts } from '../../ui/i18n/messages.ts'
import { LOG_KINDS } from './filtering/kinds.ts'
import css from './LogFilters.module.css'
import { countChangedFilters, DEFAULT_FILTER, setLogFilter, useLogStore } from './logStore.ts'
import { KindIcon } from './RowIcon.tsx'
import { logTexts } from './texts.ts'

export function LogFilters({ narrationContext }: { readonly narrationContext: NarrationContext }) {
  const texts = useTexts(logTexts)
  const id = useId()
  const trigger = useRef<HTMLButtonElement>(null)
  const changedCount = useLogStore(countChangedFilters)

  // Place the popover below the button, right-aligned. It is in the top layer, so CSS cannot position it relative to a
  // parent.
  const positionPopover = ({ newState, currentTarget }: ToggleEvent<HTMLDivElement>) => {
    const button = trigger.current?.getBoundingClientRect()
    if (newState !== 'open' || !button) return
    currentTarget.style.setProperty('--top', `${button.bottom + 4}px`)
    currentTarget.style.setProperty('--right', `${Math.max(8, document.documentElement.clientWidth - button.right)}px`)
  }
  return (
    <>
      <button
        ref={trigger}
        type="button"
        className={`${controls.button} ${css.trigger}`}
        data-changed={changedCount > 0}
        popoverTarget={id}
      >
        <Icon name="filter" size={16} />
        <span>{changedCount === 0 ? texts.filters : texts.activeFilters(changedCount)}</span>
      </button>
      <div id={id} className={css.filters} popover="auto" onBeforeToggle={positionPopover}>
        <KindFilter />
        <NodeFilter narrationContext={narrationContext} />
        <button
          type="button"
          className={controls.button}
          disabled={changedCount === 0}
          onClick={() => setLogFilter({ ...DEFAULT_FILTER, text: useLogStore.getState().text })}
        >
          {texts.clear}
        </button>
      </div>
    </>
  )
}

function KindFilter() {
  const texts = useTexts(logTexts)
  const kinds = useLogStore((log) => log.kinds)
  return (
    <FilterGroup legend={texts.kindsLegend}>
      <div className={css.kinds}>
        {LOG_KINDS.map((kind) => (
          <label key={kind} className={css.choice}>
            <input
              type="checkbox"
              checked={kinds.includes(kind)}
              onChange={({ target }) =>
                setLogFilter({
                  kinds: LOG_KINDS.filter((other) => (other === kind ? target.checked : kinds.includes(other))),
                })
              }
            />
            <KindIcon kind={kind} />
            <span>{texts.kinds[kind]}</span>
          </label>
        ))}
      </div>
      <button type="button" className={controls.link} onClick={() => setLogFilter({ kinds: LOG_KINDS })}>
        {texts.allKinds}
      </button>
    </FilterGroup>
  )
}

function NodeFilter({ narrationContext }: { readonly narrationContext: NarrationContext }) {
  const texts = useTexts(logTexts)
  const { topology } = narrationContext
  const nameOf = namerOf(narrationContext)
  const nodes = useLogStore((log) => log.nodes)
  const onlySelected = useLogStore((log) => log.onlySelected)
  const selectedNode = useLogStore((log) => log.selectedNode)
  const toggle = (id: string, isChecked: boolean) => {
    const checkedIds = topology.nodes
      .map((spec) => spec.id)
      .filter((other) => (other === id ? isChecked : nodes?.includes(other)))
    setLogFilter({ nodes: checkedIds.length === 0 ? null : checkedIds })
  }
  return (
    <FilterGroup legend={texts.nodesLegend}>
      <label className={css.choice}>
        <input
          type="checkbox"
          checked={onlySelected}
          onChange={({ target }) => setLogFilter({ onlySelected: target.checked })}
        />
        {texts.onlySelected}
      </label>
      {onlySelected && <p className={css.help}>{selectedNode === null ? texts.selectFirst : nameOf(selectedNode)}</p>}
      <div className={css.nodes}>
        {topology.nodes.map(({ id }) => (
          <label key={id} className={css.chip}>
            <input
              type="checkbox"
              checked={nodes?.includes(id) ?? false}
              disabled={onlySelected}
              onChange={({ target }) => toggle(id, target.checked)}
            />
            <span>{nameOf(id)}</span>
          </label>
        ))}
      </div>
      {!onlySelected && <p className={css.help}>{texts.nodesHelp}</p>}
    </FilterGroup>
  )
}

function FilterGroup({ legend, children }: { readonly legend: string; readonly children: ReactNode }) {
  return (
    <fieldset className={css.group}>
      <legend>{legend}</legend>
      {children}
    </fieldset>
  )
}
