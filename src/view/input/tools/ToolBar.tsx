// The bar of fault tools. Less common tools are in an overflow menu. The arrow keys move the focus between all buttons.
import { type FocusEvent, type KeyboardEvent, useRef, useState } from 'react'
import { Icon } from '../../icons.tsx'
import type { InputTexts } from '../texts.ts'
import type { Dispatcher, StageControls } from './dispatcher.ts'
import { menuToolsFor } from './menuTools.ts'
import styles from './ToolBar.module.css'
import { isToolOffered, SELECT_TOOL, TOOLS, type Tool, type ToolKind } from './toolset.ts'

interface ToolsProps extends Pick<StageControls, 'tool' | 'toolset' | 'onTool'> {
  readonly texts: InputTexts
  readonly dispatcher: Dispatcher
  /** Returns the reason why a tool is disabled, if it is. `onTool` is still called for it, to show that reason. */
  whyDisabled(tool: Tool): string | undefined
}

interface ToolBarProps extends ToolsProps {
  /** Available width in px. The narrower it is, the more tools move to the menu. */
  readonly width: number
  /** Called with the tool that is under the pointer or has the keyboard focus. */
  onHover(kind: ToolKind | null): void
}

export function ToolBar(props: ToolBarProps) {
  const { width, tool, texts, onHover, whyDisabled } = props
  const barRef = useRef<HTMLDivElement>(null)
  const [isOpen, setOpen] = useState(false)
  const tools = offeredTools(props)
  const menuTools = menuToolsFor(tools, width, (kind) => whyDisabled({ kind }) === undefined)
  const isInMenu = (kind: ToolKind) => menuTools.includes(kind)

  function selectTool(kind: ToolKind): void {
    chooseTool(kind, props)
    if (!isInMenu(kind)) return
    // Closing the menu removes the focused button, so move the focus to the menu's own button.
    setOpen(false)
    barRef.current?.querySelector<HTMLElement>('[aria-expanded]')?.focus()
  }

  const buttonProps = { texts, activeTool: tool.kind, onSelect: selectTool, onHover, whyDisabled }
  return (
    <div
      className={styles.bar}
      role="toolbar"
      aria-label={texts.tools}
      ref={barRef}
      onKeyDown={(event) => {
        if (event.key === 'Escape' && isOpen) {
          event.stopPropagation()
          setOpen(false)
          barRef.current?.querySelector<HTMLElement>('[aria-expanded]')?.focus()
        } else moveFocus(event, barRef.current)
      }}
      onBlur={(event: FocusEvent<HTMLElement>) => {
        if (!event.currentTarget.contains(event.relatedTarget)) setOpen(false)
      }}
      onPointerLeave={(event) => event.pointerType === 'mouse' && onHover(null)}
    >
      {tools
        .filter((kind) => !isInMenu(kind))
        .map((kind) => (
          <ToolButton key={kind} kind={kind} {...buttonProps} />
        ))}
      <MoreTools kinds={menuTools} isOpen={isOpen} onOpen={setOpen} {...buttonProps} />
    </div>
  )
}

/** Every tool at once, for a menu that takes the place of the bar. */
export function ToolGrid(props: ToolsProps) {
  const { tool, texts, whyDisabled } = props
  const buttonProps = { texts, activeTool: tool.kind, whyDisabled }
  return (
    <div
      className={styles.grid}
      role="toolbar"
      aria-label={texts.tools}
      onKeyDown={(event) => moveFocus(event, event.currentTarget)}
    >
      {offeredTools(props).map((kind) => (
        <ToolButton key={kind} kind={kind} onSelect={() => chooseTool(kind, props)} {...buttonProps} />
      ))}
    </div>
  )
}

function offeredTools({ toolset }: ToolsProps): ToolKind[] {
  return TOOLS.filter((kind) => isToolOffered({ kind }, toolset))
}

function chooseTool(kind: ToolKind, { tool, dispatcher, onTool }: ToolsProps): void {
  if (kind === 'heal') dispatcher.applyGlobal({ kind })
  // Healing, or clicking the active tool again, returns to the select tool.
  onTool?.(kind === 'heal' || kind === tool.kind ? SELECT_TOOL : { kind })
}

interface ToolButtonProps extends Pick<ToolsProps, 'whyDisabled'> {
  readonly kind: ToolKind
  readonly texts: InputTexts
  readonly activeTool: ToolKind
  onSelect(kind: ToolKind): void
  onHover?(kind: ToolKind | null): void
}

function ToolButton({ kind, texts, activeTool, onSelect, onHover, whyDisabled }: ToolButtonProps) {
  const disabledReason = whyDisabled({ kind })
  return (
    <button
      type="button"
      className={styles.tool}
      data-kind={kind}
      aria-disabled={disabledReason !== undefined}
      title={disabledReason}
      aria-pressed={kind === 'heal' ? undefined : kind === activeTool}
      tabIndex={kind === activeTool ? 0 : -1}
      onClick={() => {
        onSelect(kind)
        onHover?.(null)
      }}
      onPointerEnter={(event) => event.pointerType === 'mouse' && onHover?.(kind)}
      onFocus={(event) => event.currentTarget.matches(':focus-visible') && onHover?.(kind)}
      onBlur={() => onHover?.(null)}
    >
      <Icon name={kind} size={18} />
      {texts.tool[kind].name}
    </button>
  )
}

interface MoreToolsProps extends Omit<ToolButtonProps, 'kind'> {
  readonly kinds: readonly ToolKind[]
  readonly isOpen: boolean
  onOpen(isOpen: boolean): void
}

/** The overflow menu. Its button shows the active tool if that tool is in the menu. */
function MoreTools({ kinds, isOpen, onOpen, ...buttonProps }: MoreToolsProps) {
  const { texts, activeTool } = buttonProps
  const activeMenuTool = kinds.find((kind) => kind === activeTool)
  const name = activeMenuTool ? texts.tool[activeMenuTool].name : texts.more
  return (
    <div className={styles.more}>
      <button
        type="button"
        className={styles.tool}
        data-active={activeMenuTool !== undefined}
        aria-expanded={isOpen}
        aria-label={activeMenuTool ? texts.moreWithTool(name) : texts.more}
        tabIndex={activeMenuTool ? 0 : -1}
        onClick={() => onOpen(!isOpen)}
      >
        <span>{name}</span>
        <Icon name="chevronUp" size={14} />
      </button>
      {isOpen && (
        <div className={styles.menu}>
          {kinds.map((kind) => (
            <ToolButton key={kind} kind={kind} {...buttonProps} />
          ))}
        </div>
      )}
    </div>
  )
}

function moveFocus(event: KeyboardEvent, bar: HTMLElement | null): void {
  const step = ARROW_STEPS[event.key]
  if (!step) return
  event.preventDefault()
  event.stopPropagation()
  const buttons = [...(bar?.querySelectorAll('button') ?? [])]
  const index = buttons.indexOf(document.activeElement as HTMLButtonElement)
  buttons[(index + step + buttons.length) % buttons.length]?.focus()
}

const ARROW_STEPS: Readonly<Record<string, 1 | -1>> = { ArrowRight: 1, ArrowDown: 1, ArrowLeft: -1, ArrowUp: -1 }
