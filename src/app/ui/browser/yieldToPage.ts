/** Lets the page handle input and paint. It uses a message, because a hidden tab's timers fire at most once a second. */
export function yieldToPage(): Promise<void> {
  const { port1, port2 } = new MessageChannel()
  return new Promise<void>((resolve) => {
    port1.onmessage = () => resolve()
    port2.postMessage(null)
  }).finally(() => port1.close())
}
