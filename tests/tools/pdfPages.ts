// Reads the pages of a PDF with Poppler, as its recipient sees them. A browser's print emulation does not paginate.
import { execFileSync } from 'node:child_process'
import { mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { type Pixels, readPng } from '../../record/readPng.ts'
import { installFromDebian, runQuietly } from './debian.ts'

const isPresent = () => runQuietly('pdftoppm', ['-v'], 60)

/** Throws if Poppler is missing and cannot be installed. */
function requirePoppler(): void {
  if (!isPresent() && !(installFromDebian('poppler-utils') && isPresent()))
    throw new Error(
      'The tests of printouts need Poppler. Install it with `sudo apt-get install poppler-utils` or `brew install poppler`.',
    )
}

/** Lists the links that can be clicked. Pages are numbered from 1. */
export function readPdfLinks(pdf: Buffer): { page: number; url: string }[] {
  requirePoppler()
  const table = execFileSync('pdfinfo', ['-url', '-'], { input: pdf, encoding: 'utf8' })
  return [...table.matchAll(/^ *(\d+) +Annotation +(\S+)$/gm)].map(([, page, url = '']) => ({
    page: Number(page),
    url,
  }))
}

export function drawPdfPages(pdf: Buffer, pixelsPerInch: number): Pixels[] {
  requirePoppler()
  const folder = mkdtempSync(join(tmpdir(), 'faultline-pdf-'))
  try {
    execFileSync('pdftoppm', ['-q', '-png', '-r', String(pixelsPerInch), '-', join(folder, 'page')], { input: pdf })
    return readdirSync(folder)
      .sort()
      .map((name) => readPng(readFileSync(join(folder, name))))
  } finally {
    rmSync(folder, { recursive: true })
  }
}
