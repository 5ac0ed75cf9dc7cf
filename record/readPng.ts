import { convertIndexedToRgb, decode } from 'fast-png'

/** Four bytes for each pixel, as on a canvas. */
export interface Pixels {
  readonly width: number
  readonly height: number
  readonly data: Uint8Array
}

/** Reads a PNG in colour, with 8 bits for each channel or with a palette. Throws if a checksum is wrong. */
export function readPng(file: Uint8Array): Pixels {
  const png = decode(file, { checkCrc: true })
  const { width, height } = png
  const colours = png.palette ? convertIndexedToRgb(png) : png.data
  const channels = colours.length / (width * height)
  const data = new Uint8Array(4 * width * height).fill(255)
  for (let pixel = 0; pixel < width * height; pixel++)
    for (let channel = 0; channel < channels; channel++)
      data[4 * pixel + channel] = colours[channels * pixel + channel] ?? 0
  return { width, height, data }
}
