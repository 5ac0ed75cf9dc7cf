// Exits with advice if this version of Node is older than package.json requires, since the errors that would follow are
// obscure. This file must run on old versions too.
import { readFileSync } from 'node:fs'

const { engines } = JSON.parse(readFileSync(new URL('../package.json', import.meta.url), 'utf8'))
const required = Number(engines.node.replace('>=', ''))

if (Number.parseInt(process.versions.node, 10) < required) {
  console.error(
    `Faultline needs Node.js ${required} or newer, but you are running ${process.versions.node}. ` +
      'Install it from https://nodejs.org, then try again.',
  )
  process.exit(1)
}
