import css from './TextWithCode.module.css'

/** Shows the parts of a text that are between backticks as code. */
export function TextWithCode({ text }: { readonly text: string }) {
  return text.split('`').map((part, index) =>
    index % 2 === 0 ? (
      <span key={index}>{part}</span>
    ) : (
      <code translate="no" key={index} className={css.code}>
        {part}
      </code>
    ),
  )
}
