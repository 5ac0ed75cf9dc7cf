// Explains the active fault tool or the hovered tool, and offers its options. While nodes are marked, it offers the actions for those
// nodes instead.
import { useSyncExternalStore } from 'react'
import { nodeNamer, sentenceNamer } from '../../../text/nodeNames.ts'
import { keepUnitsWithNumbers } from '../../../text/wrapText.ts'
import { Icon, type IconName } from '../../icons.tsx'
import { hintOf, type InputTexts } from '../texts.ts'
import { actionTexts } from './actionTexts.ts'
import { type Dispatcher, type StageControls, toolContextOf } from './dispatcher.ts'
import styles from './ToolHint.module.css'
import { applyToolToNodes } from './tools.ts'
import { choiceOf, choicesOf, type Tool, type ToolKind } from './toolset.ts'

interface Props extends StageControls {
  readonly texts: InputTexts
  readonly dispatcher: Dispatcher
  readonly hoveredTool: ToolKind | null
  /** Returns the reason why a tool or one of its options is disabled, if it is. */
  whyDisabled(tool: Tool): string | undefined
}

export function ToolHint(props: Props) {
  const { tool, hoveredTool, texts, markedNodes, whyDisabled } = props
  const shownTool = hoveredTool ?? tool.kind
  const isIdle = hoveredTool === null && tool.kind === 'select'
  const { name } = texts.tool[shownTool]
  const isMixed = shownTool === tool.kind && choicesInUse(props).size > 1
  const hint = isMixed ? texts.mixedSlowHint : hintOf(texts, shownTool, props.toolset)
  return (
    <>
      {markedNodes.length > 0 && <MarkedNodeActions {...props} />}
      <div className={styles.panel} data-hint="true" hidden={isIdle}>
        <p className={styles.hint}>
          <b>{name}</b>
          <span>{whyDisabled({ kind: shownTool }) ?? hint}</span>
        </p>
        {shownTool === tool.kind && <Choices {...props} />}
        {shownTool === tool.kind && shownTool === 'partition' && <HealButton {...props} />}
      </div>
    </>
  )
}

function MarkedNodeActions(props: Props) {
  const { topology, texts, markedNodes, frames, lang, dispatcher, onMarkedNodes, whyDisabled } = props
  // Joined into a string, because `useSyncExternalStore` compares by identity and a new array would always differ.
  const statuses = useSyncExternalStore(frames.subscribe, () =>
    markedNodes.map((id) => frames.current().snapshot.nodes[id]?.status).join(),
  )
  const names = markedNodes.map(nodeNamer(topology, lang))
  const isolateName = actionTexts[lang].isolate(markedNodes.map(sentenceNamer(topology, lang)))
  const allDown = /^((crashed|away),?)+$/.test(statuses)
  const buttons: readonly [icon: IconName, title: string, accessibleName: string, onClick: () => void][] = [
    ['isolate', texts.isolateMarked, isolateName, () => dispatcher.isolate(markedNodes)],
    // The crash tool restarts nodes that are down, so both buttons apply it.
    allDown
      ? ['restart', texts.restartMarked, texts.restartMarked, () => dispatcher.applyToMarked({ kind: 'crash' })]
      : ['crash', texts.tool.crash.name, texts.tool.crash.name, () => dispatcher.applyToMarked({ kind: 'crash' })],
    ['pause', texts.tool.pause.name, texts.tool.pause.name, () => dispatcher.applyToMarked({ kind: 'pause' })],
    ['close', texts.unmark, texts.unmark, () => onMarkedNodes([])],
  ]
  const disabledReasons: Partial<Record<IconName, string | undefined>> = {
    isolate: whyDisabled({ kind: 'partition' }),
    crash: whyDisabled({ kind: 'crash' }),
    pause: whyDisabled({ kind: 'pause' }),
  }
  return (
    <fieldset className={styles.choices} data-tool-options aria-label={texts.markedNodes(names)}>
      <output className={styles.count} title={names.join(', ')}>
        {texts.marked(markedNodes.length)}
      </output>
      {buttons.map(([icon, title, name, onClick]) => (
        <button
          key={icon}
          type="button"
          className={styles.choice}
          data-kind={icon}
          aria-label={name}
          title={disabledReasons[icon] ?? title}
          aria-disabled={disabledReasons[icon] !== undefined}
          disabled={icon === 'pause' && applyToolToNodes({ kind: 'pause' }, markedNodes, toolContextOf(props)) === null}
          onClick={onClick}
        >
          <Icon name={icon} size={16} />
          <span className={styles.title}>{title}</span>
        </button>
      ))}
    </fieldset>
  )
}

/**
 * Returns the options that the tool would apply. Until the user chooses an option, Slow gives each node the one that
 * suits it. None is then shown as chosen.
 */
function choicesInUse({ tool, toolset, topology }: Props): ReadonlySet<string> {
  return new Set(topology.nodes.map(({ id }) => choiceOf(tool, toolset, id)))
}

function Choices(props: Props) {
  const { tool, toolset, texts, dispatcher, onTool, whyDisabled } = props
  const choices = choicesOf(tool.kind, toolset)
  if (choices.length === 0) return null
  const names = (texts.choice as Readonly<Record<string, Readonly<Record<string, string>>>>)[tool.kind] ?? {}
  const inUse = choicesInUse(props)
  function choose(choice: string): void {
    onTool?.({ ...tool, choice })
    // Traffic needs no target.
    if (tool.kind === 'traffic') dispatcher.applyGlobal({ ...tool, choice })
  }
  return (
    <fieldset className={styles.choices} data-tool-options aria-label={texts.choices(texts.tool[tool.kind].name)}>
      {choices.map((choice) => (
        <button
          key={choice}
          type="button"
          className={styles.choice}
          aria-disabled={whyDisabled({ ...tool, choice }) !== undefined}
          title={whyDisabled({ ...tool, choice })}
          aria-pressed={inUse.size === 1 && inUse.has(choice)}
          onClick={() => choose(choice)}
        >
          {keepUnitsWithNumbers(names[choice] ?? '')}
        </button>
      ))}
    </fieldset>
  )
}

/** Healing is in the overflow menu too. It is repeated here because it usually follows a partition. */
function HealButton({ texts, dispatcher }: Props) {
  return (
    <button
      type="button"
      className={styles.choice}
      aria-label={texts.tool.heal.name}
      title={texts.tool.heal.hint}
      onClick={() => dispatcher.applyGlobal({ kind: 'heal' })}
    >
      <Icon name="heal" size={16} />
      <span className={styles.title}>{texts.tool.heal.name}</span>
    </button>
  )
}
