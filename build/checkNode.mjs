// Exits with advice unless this version of Node is in the range of package.json, which is that of Vite. Outside it, npm
// skips the bundler's native binding, and the build fails with an obscure error. This file must run on old versions too.
import { readFileSync } from 'node:fs'

const { engines } = JSON.parse(readFileSync(new URL('../package.json', import.meta.url), 'utf8'))
const [major, minor] = process.versions.node.split('.').map(Number)

// Each alternative is ^MAJOR.MINOR.0 or >=MAJOR.MINOR.0.
const alternatives = engines.node.split('||').map((range) => {
  const [minMajor, minMinor] = range.match(/\d+/g).map(Number)
  const hasLaterMajors = range.includes('>=')
  return {
    isMet: major === minMajor ? minor >= minMinor : hasLaterMajors && major > minMajor,
    text: `${minMajor}.${minMinor} or ${hasLaterMajors ? 'newer' : `a later ${minMajor}.x`}`,
  }
})

if (!alternatives.some(({ isMet }) => isMet)) {
  console.error(
    `Faultline needs Node.js ${alternatives.map(({ text }) => text).join(', or ')}, but you are running ${process.versions.node}. ` +
      'Install the current long-term support (LTS) release from https://nodejs.org, then run `npm ci` again.',
  )
  process.exit(1)
}
