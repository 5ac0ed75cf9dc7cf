// A stand-in for a 2D canvas context that records drawing calls as SVG. It implements only the methods needed to draw
// the messages on the stage.

import { element, formatCoordinate } from '../../../../text/xmlMarkup.ts'
import type { VectorContext } from '../../../../view/stage/messages/paintOptions.ts'
import { fontAttributes, paintAttributes } from './svgAttributes.ts'

/** Creates the context, which exposes `canvas` but never draws on it. `toSvg` returns everything drawn so far. */
export function createSvgContext(canvas: HTMLCanvasElement): VectorContext & { toSvg(): string } {
  // Measures text with a separate context, because the canvas's own context has `textBaseline` set, which would shift
  // the font metrics.
  const measureContext = document.createElement('canvas').getContext('2d') as CanvasRenderingContext2D
  const elements: string[] = []
  let path = ''
  const addCommand = (command: string, ...numbers: number[]) => {
    path += `${command}${numbers.map(formatCoordinate).join(' ')}`
  }
  return {
    canvas,
    fillStyle: '#000',
    strokeStyle: '#000',
    lineWidth: 1,
    lineCap: 'butt',
    globalAlpha: 1,
    font: '',
    textAlign: 'start',
    textBaseline: 'alphabetic',
    beginPath() {
      path = ''
    },
    moveTo: (x, y) => addCommand('M', x, y),
    lineTo: (x, y) => addCommand('L', x, y),
    closePath: () => addCommand('Z'),
    // Supports only full circles. It draws two halves, because an SVG arc cannot end where it starts.
    arc(x, y, r, _from, _until, isCounterclockwise = false) {
      const sweepFlag = isCounterclockwise ? 0 : 1
      addCommand('M', x + r, y)
      addCommand('A', r, r, 0, 1, sweepFlag, x - r, y)
      addCommand('A', r, r, 0, 1, sweepFlag, x + r, y)
    },
    roundRect(x, y, width, height, corner = 0) {
      const r = Math.min(Number(corner), width / 2, height / 2)
      addCommand('M', x + r, y)
      addCommand('H', x + width - r)
      addCommand('A', r, r, 0, 0, 1, x + width, y + r)
      addCommand('V', y + height - r)
      addCommand('A', r, r, 0, 0, 1, x + width - r, y + height)
      addCommand('H', x + r)
      addCommand('A', r, r, 0, 0, 1, x, y + height - r)
      addCommand('V', y + r)
      addCommand('A', r, r, 0, 0, 1, x + r, y)
      addCommand('Z')
    },
    fill() {
      if (path === '') return
      elements.push(element('path', { d: path, ...paintAttributes('fill', String(this.fillStyle), this.globalAlpha) }))
    },
    stroke() {
      if (path === '') return
      const { strokeStyle, lineWidth, lineCap, globalAlpha } = this
      const line = { 'stroke-width': lineWidth, 'stroke-linecap': lineCap === 'butt' ? undefined : lineCap }
      elements.push(
        element('path', {
          d: path,
          fill: 'none',
          ...paintAttributes('stroke', String(strokeStyle), globalAlpha),
          ...line,
        }),
      )
    },
    drawShape({ path: d, fill, stroke, strokeWidth }, { x, y }, radius) {
      const transform = `translate(${formatCoordinate(x)} ${formatCoordinate(y)}) scale(${radius})`
      const outline = strokeWidth > 0 && {
        ...paintAttributes('stroke', stroke, this.globalAlpha),
        'stroke-width': strokeWidth,
      }
      elements.push(element('path', { d, transform, ...paintAttributes('fill', fill, this.globalAlpha), ...outline }))
    },
    measureText(text) {
      measureContext.font = this.font
      return measureContext.measureText(text)
    },
    // Always centres the text on (x, y), which is the only alignment that the stage uses.
    fillText(text, x, y) {
      const { fontBoundingBoxAscent: ascent, fontBoundingBoxDescent: descent } = this.measureText(text)
      const [fontWeight = '', fontSize = '', ...family] = this.font.split(' ')
      const font = fontAttributes({ fontWeight, fontSize, fontFamily: family.join(' ') })
      const position = { x, y: y + (ascent - descent) / 2, 'text-anchor': 'middle' }
      elements.push(
        element(
          'text',
          { ...position, ...font, ...paintAttributes('fill', String(this.fillStyle), this.globalAlpha) },
          text,
        ),
      )
    },
    toSvg: () => elements.join(''),
  }
}
