// Replaces the page's clock with one that moves only when it is told to. Playwright's clock is not used, because it
// leaves CSS and Web Animations running, and cannot tell whether anything was drawn.

export interface ClockWindow {
  /** Moves time on, and runs one animation frame. Resolves to false if the page is sure to look the same. */
  tick(ms: number): Promise<boolean>
}

/** Runs in the page, before its scripts. It must not refer to anything outside itself. */
function installClock(): void {
  let nowMs = 0
  let lastId = 0
  let hasChanged = true
  const timers = new Map<number, { readonly atMs: number; run(): void }>()
  const frameCallbacks = new Map<number, FrameRequestCallback>()
  const animationStarts = new WeakMap<Animation, number>()
  const realTimeout = setTimeout.bind(window)
  new MutationObserver((records) => {
    // Preloading code changes only the head.
    hasChanged ||= records.some(({ target }) => !document.head?.contains(target))
  }).observe(document, { subtree: true, childList: true, attributes: true, characterData: true })

  function runTimers(): void {
    for (const [id, { atMs, run }] of [...timers].sort(([, a], [, b]) => a.atMs - b.atMs))
      if (atMs <= nowMs && timers.delete(id)) run()
  }

  function runFrameCallbacks(): void {
    // A callback may paint a canvas, which no observer reports.
    hasChanged ||= frameCallbacks.size > 0
    for (const [id, callback] of [...frameCallbacks]) if (frameCallbacks.delete(id)) callback(nowMs)
  }

  function seekAnimations(): void {
    for (const animation of document.getAnimations()) {
      if (animationStarts.has(animation) && animation.playState === 'finished') continue
      const startMs = animationStarts.get(animation) ?? nowMs
      animationStarts.set(animation, startMs)
      animation.pause()
      if (nowMs - startMs < Number(animation.effect?.getComputedTiming().endTime))
        animation.currentTime = nowMs - startMs
      else animation.finish()
      hasChanged = true
    }
  }

  performance.now = () => nowMs
  Object.assign(window, {
    setTimeout(run: () => void, delayMs = 0) {
      timers.set(++lastId, { atMs: nowMs + delayMs, run })
      return lastId
    },
    clearTimeout: (id: number) => timers.delete(id),
    requestAnimationFrame(callback: FrameRequestCallback) {
      frameCallbacks.set(++lastId, callback)
      return lastId
    },
    cancelAnimationFrame: (id: number) => frameCallbacks.delete(id),
    // The worker's watchdog would take a busy machine for a stuck simulation. Nothing else on a slide uses an interval.
    setInterval: () => 0,
    async tick(ms: number) {
      nowMs += ms
      runTimers()
      runFrameCallbacks()
      // React renders in a task of its own.
      await new Promise((resolve) => realTimeout(resolve))
      seekAnimations()
      const result = hasChanged
      hasChanged = false
      return result
    },
  })
}

export const CLOCK_SCRIPT = `(${installClock})()`
