import { decodeQR } from 'qr/decode.js'
import { expect, test } from 'vitest'
import { encodeQr, MAX_QR_LENGTH, type QrSymbol } from './encodeQr.ts'

const LINK = 'https://example.org/#/leader-election?engine=3&variant=raft&seed=42&until=30s&do=crash+n5+at+5s&end'

test.each([
  ['a link', LINK],
  ['a link of the maximum length', LINK.padEnd(MAX_QR_LENGTH, 'aB1%')],
])('encodes %s so that it can be decoded', { tags: 'long' }, (_, text) => {
  expect(decodeQR(rasterize(encodeQr(text) as QrSymbol))).toBe(text)
})

test('returns null for a link longer than MAX_QR_LENGTH', () => {
  expect(encodeQr('a'.repeat(MAX_QR_LENGTH + 1))).toBeNull()
})

/** Renders the SVG path to an RGBA bitmap with the even-odd fill rule. */
function rasterize({ size, path, margin }: QrSymbol, scale = 4) {
  const edges = verticalEdges(path)
  const isDark = (x: number, y: number) =>
    edges.filter((edge) => edge.x <= x && edge.from <= y && y < edge.to).length % 2 === 1
  const modules = Array.from({ length: size ** 2 }, (_, index) =>
    isDark((index % size) - margin, Math.floor(index / size) - margin),
  )
  const sidePx = size * scale
  const data = new Uint8Array(4 * sidePx ** 2).fill(255)
  for (let index = 0; index < sidePx ** 2; index++) {
    const x = Math.floor((index % sidePx) / scale)
    const y = Math.floor(index / sidePx / scale)
    // Set RGB to black and leave the alpha channel opaque.
    if (modules[y * size + x]) data.fill(0, 4 * index, 4 * index + 3)
  }
  return { width: sidePx, height: sidePx, data }
}

/** Returns the vertical edges of a path made of closed polygons: `M x y L x y … Z`. */
function verticalEdges(path: string) {
  return path.split('M').flatMap((outline) => {
    const corners = [...outline.matchAll(/(\d+) (\d+)/g)].map(([, x, y]) => ({ x: Number(x), y: Number(y) }))
    return corners.flatMap((corner, index) => {
      const next = corners[(index + 1) % corners.length] as typeof corner
      return corner.x === next.x
        ? [{ x: corner.x, from: Math.min(corner.y, next.y), to: Math.max(corner.y, next.y) }]
        : []
    })
  })
}
