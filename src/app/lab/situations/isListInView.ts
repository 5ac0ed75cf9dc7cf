/** True if “What you did” can be seen, with its Undo. The panel can scroll it away, or behind the status above it. */
export function isListInView(): boolean {
  const list = document.querySelector('[data-what-you-did]')
  if (!list) return false
  const { top, bottom } = list.getBoundingClientRect()
  const coveredTo = Math.max(0, list.previousElementSibling?.getBoundingClientRect().bottom ?? 0)
  return top >= coveredTo && top < bottom && bottom <= innerHeight
}
