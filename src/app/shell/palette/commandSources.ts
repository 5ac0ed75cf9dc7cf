// Every source of palette commands. Their order breaks ties between equally good matches. To add commands for a
// feature, write a `CommandSource` and list it here.
import { designerCommands } from '../../design/home/designerCommands.ts'
import { branchCommands } from '../../lab/branches/branchCommands.ts'
import { compareCommands } from '../../lab/compare/compareCommands.ts'
import { exportCommands } from '../../lab/exports/exportCommands.ts'
import { faultCommands } from '../../lab/faults/faultCommands.ts'
import { noteCommands } from '../../lab/notes/noteCommands.ts'
import { parameterCommands } from '../../lab/parameters/parameterCommands.ts'
import { runCommands } from '../../lab/parameters/runCommands.ts'
import { playbackCommands } from '../../lab/playbackBar/playbackCommands.ts'
import { searchCommands } from '../../lab/search/searchCommands.ts'
import { situationCommands } from '../../lab/situations/situationCommands.ts'
import { toolCommands } from '../../lab/stage/commands/toolCommands.ts'
import { topologyCommands } from '../../lab/stage/commands/topologyCommands.ts'
import { viewCommands } from '../../lab/stage/commands/viewCommands.ts'
import { whyCommands } from '../../lab/why/whyCommands.ts'
import { challengeCommands } from '../../learn/challenges/challengeCommands.ts'
import { exerciseCommands } from '../../learn/exercise/exerciseCommands.ts'
import { glossaryCommands } from '../../learn/glossary/glossaryCommands.ts'
import { guideCommands } from '../../learn/guides/guideCommands.ts'
import { practiceCommands } from '../../learn/practice/practiceCommands.ts'
import type { Command, CommandContext, CommandSource } from '../../ui/commands/command.ts'
import { panelCommands } from '../panels/panelCommands.ts'
import { pageCommands } from './pageCommands.ts'
import { patternCommands } from './patternCommands.ts'

const SOURCES: readonly CommandSource[] = [
  patternCommands,
  situationCommands,
  playbackCommands,
  runCommands,
  branchCommands,
  compareCommands,
  faultCommands,
  whyCommands,
  searchCommands,
  noteCommands,
  toolCommands,
  topologyCommands,
  viewCommands,
  panelCommands,
  pageCommands,
  glossaryCommands,
  exportCommands,
  parameterCommands,
  challengeCommands,
  exerciseCommands,
  designerCommands,
  guideCommands,
  practiceCommands,
]

export function collectCommands(context: CommandContext): readonly Command[] {
  return SOURCES.flatMap((source) => source(context))
}
