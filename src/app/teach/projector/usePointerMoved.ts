// Tracks whether the pointer moved recently. The projector hides its buttons and the cursor while the pointer is idle.
import { useEffect, useState } from 'react'

const IDLE_TIMEOUT_MS = 3000

export function usePointerMoved(): boolean {
  const [moved, setMoved] = useState(false)
  useEffect(() => {
    let idleTimer: ReturnType<typeof setTimeout> | undefined
    const onMove = () => {
      clearTimeout(idleTimer)
      idleTimer = setTimeout(() => setMoved(false), IDLE_TIMEOUT_MS)
      setMoved(true)
    }
    addEventListener('pointermove', onMove)
    // A tap on a touch screen or an interactive whiteboard moves nothing.
    addEventListener('pointerdown', onMove)
    return () => {
      clearTimeout(idleTimer)
      removeEventListener('pointermove', onMove)
      removeEventListener('pointerdown', onMove)
    }
  }, [])
  return moved
}
