// Asks which link the user meant, after a click that was about equally near to several.
import type { Side } from '../../../../session/side.ts'
import type { Point } from '../../../../view/geometry/boxes.ts'
import type { LinkChoice } from '../../../../view/input/hitTest.ts'
import { useMessages } from '../../../ui/i18n/messages.ts'
import { useNodeNames } from '../../../ui/i18n/useNodeNames.ts'
import { Menu, type MenuItem } from '../../../ui/menu/Menu.tsx'

const TITLE = { en: 'Which link?', fr: 'Quel lien\u202f?' }
const ALL = { en: 'All of these links', fr: 'Tous ces liens' }

interface Props {
  readonly choice: LinkChoice
  /** Window coordinates, in px. */
  readonly at: Point
  readonly side: Side
  onClose(): void
}

export function LinkChoiceMenu({ choice, at, side, onClose }: Props) {
  const { language } = useMessages()
  const nameOf = useNodeNames(side)
  const items = choice.links.map(
    (link): MenuItem => ({
      icon: 'topology',
      title: `${nameOf(link.a)} – ${nameOf(link.b)}`,
      onSelect: () => choice.choose(link),
    }),
  )
  const all: MenuItem[][] = choice.chooseAll
    ? [[{ icon: 'topology', title: ALL[language], onSelect: choice.chooseAll }]]
    : []
  return <Menu title={TITLE[language]} note="" groups={[...all, items]} position={at} onClose={onClose} />
}
