// A button whose menu exports a design.
import type { Design } from '../../../designer/design.ts'
import { Icon } from '../../../view/icons.tsx'
import { useMessages, useTexts } from '../../ui/i18n/messages.ts'
import type { MenuItem } from '../../ui/menu/Menu.tsx'
import { MenuButton } from '../../ui/menu/MenuButton.tsx'
import { copyMermaid, saveJson, saveMermaid, savePicture } from './exportDesign.ts'
import { exchangeTexts } from './texts.ts'

export function ExportMenu({ design }: { readonly design: Design }) {
  const { language } = useMessages()
  const texts = useTexts(exchangeTexts)
  const items: MenuItem[] = [
    { icon: 'save', title: texts.saveJson, onSelect: () => saveJson(design) },
    { icon: 'save', title: texts.savePicture('SVG'), onSelect: () => void savePicture(design, 'svg', language) },
    { icon: 'save', title: texts.savePicture('PNG'), onSelect: () => void savePicture(design, 'png', language) },
    { icon: 'save', title: texts.saveMermaid, onSelect: () => saveMermaid(design, language) },
    { icon: 'copy', title: texts.copyMermaid, onSelect: () => void copyMermaid(design, language) },
  ]
  return (
    <MenuButton menuTitle={texts.export} items={items}>
      <Icon name="save" size={16} />
      {texts.export}
    </MenuButton>
  )
}
