// gifenc ships without types. This declares the exports that gifWriter.ts uses.
declare module 'gifenc' {
  export function nearestColorIndex(palette: number[][], colour: number[]): number
  export function GIFEncoder(): {
    writeFrame(
      indices: Uint8Array,
      width: number,
      height: number,
      options: { palette: number[][]; delay: number },
    ): void
    finish(): void
    bytes(): Uint8Array<ArrayBuffer>
  }
}
