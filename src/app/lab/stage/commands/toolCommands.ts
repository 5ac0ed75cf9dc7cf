// Palette commands that select a stage tool, or apply it immediately if it needs no target.
import { frames } from '../../../../session/playback/playback.ts'
import { type Faults, isFullyConnected } from '../../../../sim/interventions/activeFaults.ts'
import { inputTexts } from '../../../../view/input/texts.ts'
import { applyGlobalTool, TOOL_CHOICES, TOOLS, type ToolKind } from '../../../../view/input/tools/tools.ts'
import { type Command, type CommandContext, runUnless } from '../../../ui/commands/command.ts'
import { toLocalizedText } from '../../../ui/i18n/messages.ts'
import { findToolRestriction } from '../../faults/restrictions.ts'
import { performAction } from '../performAction.ts'
import { selectTool } from '../selectTool.ts'

/** Extra search terms for each tool, in English and French. */
const KEYWORDS: Readonly<Record<ToolKind, string>> = {
  select: 'pointer none mouse pointeur aucun souris',
  crash: 'kill stop shut down tuer arrêter tomber',
  pause: 'stop freeze gc suspendre figer geler arrêter',
  slow: 'lag cpu lent ralentissement',
  cut: 'link break sever lien rompre',
  partition: 'split network brain scinder séparer réseau coupure scission',
  heal: 'network mend repair fix join end partition réparer rétablir fin réseau',
  drop: 'lose loss message packet perte paquet',
  delay: 'latency late reorder lag retard latence désordre',
  duplicate: 'twice double copy deux fois doublon',
  skew: 'clock drift time horloge dérive décalage heure',
  disk: 'storage corrupt full lose stockage altérer plein',
  fail: 'error service failure erreur échec',
  traffic: 'load spike rise ramp requests charge pic montée requêtes',
}

export function toolCommands({ open, ui, frame }: CommandContext): readonly Command[] {
  if (!open) return []
  return TOOLS.flatMap((kind) => {
    const hint = toLocalizedText(({ language }) => inputTexts[language].tool[kind].hint)
    const name = toLocalizedText(({ language }) => inputTexts[language].tool[kind].name)
    if (kind === 'heal') return [healCommand(frame.faults)]
    if (kind === 'traffic') return trafficCommands()
    return [
      {
        id: `tool.${kind}`,
        group: 'action',
        title: toLocalizedText(({ palette, language }) => palette.tool(name[language])),
        keywords: KEYWORDS[kind],
        detail: hint,
        icon: kind,
        ...(ui.tool.kind === kind && { badge: toLocalizedText(({ palette }) => palette.activeTool) }),
        ...runUnless(findToolRestriction({ kind }), () => selectTool({ kind })),
      },
    ]
  })
}

function healCommand(faults: Faults): Command {
  return {
    id: 'tool.heal',
    group: 'action',
    title: toLocalizedText(({ language }) => inputTexts[language].tool.heal.name),
    keywords: KEYWORDS.heal,
    detail: toLocalizedText(({ language }) => inputTexts[language].tool.heal.hint),
    icon: 'heal',
    suggested: !isFullyConnected(faults),
    run: () => performAction(applyGlobalTool({ kind: 'heal' }, frames.current())),
  }
}

function trafficCommands(): readonly Command[] {
  return TOOL_CHOICES.traffic.map((choice) => ({
    id: `tool.traffic.${choice}`,
    group: 'action',
    title: toLocalizedText(
      ({ language }) => `${inputTexts[language].tool.traffic.name} ${inputTexts[language].choice.traffic[choice]}`,
    ),
    keywords: KEYWORDS.traffic,
    detail: toLocalizedText(({ palette }) => (choice === 'rise' ? palette.tenSeconds : palette.twoSeconds)),
    icon: 'traffic',
    ...runUnless(findToolRestriction({ kind: 'traffic' }), () =>
      performAction(applyGlobalTool({ kind: 'traffic', choice }, frames.current())),
    ),
  }))
}
