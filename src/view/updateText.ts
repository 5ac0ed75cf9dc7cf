/** What was last written. The page may hold its translation instead, which must not be undone on every frame. */
const written = new WeakMap<Element, string>()

/** Sets an element's text, and returns true if it changed. */
export function updateText(element: Element, text: string): boolean {
  if (written.get(element) === text) return false
  written.set(element, text)
  // Reuse the text node, because a new node would need a new layout object.
  if (element.firstChild instanceof Text && element.childNodes.length === 1) element.firstChild.data = text
  else element.textContent = text
  return true
}
