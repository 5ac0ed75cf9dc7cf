// The list of keyboard shortcuts shown in the help dialog. They are implemented in useShortcuts.ts and in the stage.

import { stageActionTexts } from '../../lab/stage/menu/texts.ts'
import type { Messages } from '../../ui/i18n/allTexts.ts'
import { shortcutTexts } from './shortcutTexts.ts'

interface ShortcutGroup {
  readonly title: string
  /** Each row is a description followed by its key combinations. Spaces separate the keys within a combination. */
  readonly rows: readonly (readonly [string, ...string[]])[]
}

export function listShortcuts({
  language,
  help,
  branches,
  compare,
  stageViews,
  notes,
  speaker,
}: Messages): readonly ShortcutGroup[] {
  const stageActions = stageActionTexts({ language })
  const { keys } = help
  const texts = shortcutTexts[language]
  return [
    {
      title: texts.playback,
      rows: [
        [texts.playPause, keys.space],
        [texts.stepEvent, '←', '→'],
        [texts.stepSecond, `${keys.shift} ←`, `${keys.shift} →`],
        [texts.startEnd, keys.home, keys.end],
        [texts.speed, '[', ']'],
        [texts.autoSpeed, 'T'],
      ],
    },
    {
      title: texts.navigation,
      rows: [
        [texts.nextArea, keys.tab],
        [texts.nodes, '← ↑ ↓ →'],
        [stageActions.keys.message, '.', ','],
        [texts.inspect, keys.enter],
        [texts.clearTool, keys.escape],
        [stageActions.keys.menu, 'A', `${keys.shift} F10`, stageActions.keys.menuKey],
        [compare.shortcut, 'V', keys.escape],
        [stageViews.next, 'S'],
        [texts.projector, `${keys.shift} P`],
        [texts.projectWalkthrough, 'P'],
        [texts.whatIf, 'W'],
        [speaker.shortcut, 'S'],
        [texts.openPalette, 'Ctrl K', '⌘ K', '/'],
        [texts.help, '?'],
      ],
    },
    {
      title: texts.editing,
      rows: [
        [help.faults, 'F'],
        [texts.undo, 'Z', `${keys.shift} Z`],
        [texts.browserHistory, 'Alt ←', 'Alt →'],
        [branches.title, 'B'],
        [notes.add, 'N'],
        [branches.moveMarker, `${keys.shift} ←`, `${keys.shift} →`],
        [texts.crash, 'C'],
        [texts.restart, 'R'],
        [texts.pause, 'P'],
        [texts.cut, 'X'],
        [stageActions.keys.drop, 'D'],
        [stageActions.keys.delay, 'L'],
        [texts.mark, 'M'],
        [texts.isolate, 'I'],
        [texts.remove, keys.delete],
      ],
    },
  ]
}
