// Converts between bytes and base64. Our oldest browsers have no `Uint8Array.toBase64`.

/** Well below the number of arguments that a call can take. */
const BLOCK_BYTES = 8192

export function toBase64(bytes: Uint8Array): string {
  let binary = ''
  for (let start = 0; start < bytes.length; start += BLOCK_BYTES)
    binary += String.fromCharCode(...bytes.subarray(start, start + BLOCK_BYTES))
  return btoa(binary)
}

/** Also reads base64url, with or without padding. Throws if the text is neither. */
export function fromBase64(text: string): Uint8Array<ArrayBuffer> {
  const binary = atob(text.replaceAll('-', '+').replaceAll('_', '/'))
  return new Uint8Array(binary.length).map((_, index) => binary.charCodeAt(index))
}
