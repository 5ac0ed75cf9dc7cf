// Emulates a browser's translation: each text node is replaced by two nested <font> elements, with the text in capitals.
import type { BrowserContext } from '@playwright/test'

/** In every page of the context, it reports on the console a text that has gone stale, or whose translation is undone. */
export async function emulateTranslation(context: BrowserContext): Promise<void> {
  await context.addInitScript(translatePage)
}

function translatePage(): void {
  const SKIPPED = 'svg, script, style, title, font, textarea, option, [translate=no]'
  /** A text may be set again by chance, but only a loop does it this often in a row. */
  const REPEATS_MAX = 10
  const repeats = new WeakMap<Element, { readonly text: string; readonly count: number }>()
  const replaced = new MutationObserver((changes) => {
    for (const { target, oldValue } of changes) console.error(`“${oldValue}” is stale: it is now “${target.nodeValue}”`)
  })

  function translate(node: Text): void {
    const { data: text, parentElement: parent } = node
    if (!parent || !/[\p{L}\d]/u.test(text) || parent.closest(SKIPPED)) return
    const last = repeats.get(parent)
    const count = last?.text === text ? last.count + 1 : 1
    repeats.set(parent, { text, count })
    if (count === REPEATS_MAX) console.error(`The translation of “${text}” keeps being undone`)
    const outer = document.createElement('font')
    outer.appendChild(document.createElement('font')).textContent = text.toUpperCase()
    node.replaceWith(outer)
    replaced.observe(node, { characterData: true, characterDataOldValue: true })
  }

  function translateUnder(root: Node): void {
    const walker = document.createTreeWalker(root, NodeFilter.SHOW_TEXT)
    const texts = root instanceof Text ? [root] : []
    while (walker.nextNode()) texts.push(walker.currentNode as Text)
    texts.forEach(translate)
  }

  new MutationObserver((changes) => {
    for (const { addedNodes } of changes) addedNodes.forEach(translateUnder)
  }).observe(document, { childList: true, subtree: true })
}
