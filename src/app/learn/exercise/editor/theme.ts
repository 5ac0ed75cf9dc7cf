// The editor's appearance. It uses the design tokens, so it follows the light and dark themes.
import { HighlightStyle, syntaxHighlighting } from '@codemirror/language'
import { EditorView } from '@codemirror/view'
import { tags } from '@lezer/highlight'

const highlighting = HighlightStyle.define([
  { tag: tags.keyword, color: 'var(--message-command)' },
  { tag: [tags.string, tags.regexp], color: 'var(--tone-good-ink)' },
  { tag: [tags.number, tags.bool, tags.null, tags.typeName], color: 'var(--tone-warning-ink)' },
  { tag: [tags.function(tags.propertyName), tags.function(tags.variableName)], color: 'var(--tone-trying-ink)' },
  { tag: tags.definition(tags.propertyName), color: 'var(--tone-trying-ink)' },
  { tag: tags.comment, color: 'var(--ink-faint)', fontStyle: 'italic' },
])

const underline = (colour: string) => ({
  backgroundImage: 'none',
  // WebKit rejects a style or a colour in the shorthand.
  textDecorationLine: 'underline',
  textDecorationStyle: 'wavy',
  textDecorationColor: colour,
  textDecorationSkipInk: 'none',
  textUnderlineOffset: '3px',
})

/** A completion's help when it has no room beside the list. CodeMirror would lay it over the other options. */
const NARROW_HELP = '.cm-completionInfo[class*=narrow]'

const layout = EditorView.theme({
  '&': { height: '100%', background: 'var(--surface)', fontSize: 'var(--text-s)' },
  '&.cm-focused': { outline: 'none' },
  '&.cm-focused .cm-gutters': { boxShadow: 'inset 2px 0 var(--focus)' },
  '.cm-scroller': { fontFamily: 'var(--font-code)', lineHeight: '1.5' },
  '.cm-content': { padding: 'var(--space-2) 0 var(--space-6)', caretColor: 'var(--ink)' },
  '.cm-gutters': { background: 'var(--surface)', border: 'none', color: 'var(--ink-faint)' },
  '.cm-lineNumbers .cm-gutterElement': { minWidth: '2.5rem', paddingRight: 'var(--space-3)' },
  '.cm-activeLineGutter': { background: 'none' },
  '&.cm-focused .cm-activeLineGutter': { color: 'var(--ink)', fontWeight: '700' },
  '&.cm-focused .cm-matchingBracket': { background: 'var(--accent-wash)', outline: '1px solid var(--line-strong)' },
  '.cm-line': { borderLeft: '3px solid transparent' },
  '.cm-handler': { borderLeftColor: 'var(--accent)' },
  '.cm-call': { background: 'var(--accent-wash)', fontWeight: '700' },
  '.cm-chosen': { outline: '1px solid var(--accent)', outlineOffset: '-1px' },
  '.cm-lintRange-error': underline('var(--danger)'),
  '.cm-lintRange-warning': underline('var(--tone-warning)'),
  '.cm-tooltip, .cm-panels': { background: 'var(--surface-raised)', color: 'var(--ink)' },
  '.cm-tooltip': { border: '1px solid var(--line)', borderRadius: 'var(--radius-s)', boxShadow: 'var(--shadow-2)' },
  '.cm-tooltip code': { color: 'var(--tone-trying-ink)', fontFamily: 'var(--font-code)' },
  '.cm-tooltip.cm-tooltip-autocomplete > ul': { maxHeight: '16em', minWidth: '10rem', fontFamily: 'var(--font-code)' },
  '.cm-tooltip.cm-tooltip-autocomplete > ul > li': { padding: '3px var(--space-2)' },
  '.cm-tooltip-autocomplete ul li[aria-selected]': { background: 'var(--accent)', color: 'var(--accent-ink)' },
  '.cm-tooltip.cm-completionInfo': { padding: '0', whiteSpace: 'normal' },
  [`.cm-tooltip-below > ${NARROW_HELP}`]: { top: '100% !important', bottom: 'auto !important' },
  [`.cm-tooltip-above > ${NARROW_HELP}`]: { top: 'auto !important', bottom: '100% !important' },
  '.cm-help, .cm-diagnostic': { maxWidth: 'min(26rem, 90vw)', padding: 'var(--space-2) var(--space-3)' },
  '.cm-diagnostic-error': { borderLeftColor: 'var(--danger)' },
  '.cm-diagnostic-warning': { borderLeftColor: 'var(--tone-warning)' },
})

export const editorTheme = [layout, syntaxHighlighting(highlighting)]
