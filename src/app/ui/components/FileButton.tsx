// A button that opens the browser's file chooser, for JSON and text files.
import { Icon } from '../../../view/icons.tsx'
import controls from './controls.module.css'
import css from './FileButton.module.css'

interface Props {
  readonly label: string
  /** More types of file to offer, such as `.yml`. */
  readonly extensions?: readonly string[]
  onChoose(file: File): void
}

export function FileButton({ label, extensions = [], onChoose }: Props) {
  return (
    <label className={`${controls.button} ${css.file}`}>
      <Icon name="open" size={16} />
      <span>{label}</span>
      <input
        type="file"
        accept={['.json', '.txt', 'application/json', 'text/plain', ...extensions].join()}
        className={css.input}
        onChange={(event) => {
          const [file] = event.target.files ?? []
          // Reset the input, so that choosing the same file again fires another change event.
          event.target.value = ''
          if (file) onChoose(file)
        }}
      />
    </label>
  )
}
